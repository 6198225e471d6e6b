/** The compressed module as text. The build writes it to dist/js/wasm/. */
declare const text: string;
export default text;
