/** The compressed module of `whyreplace/diff` as text. The build writes it to dist/js/wasm/. */
declare const text: string;
export default text;
