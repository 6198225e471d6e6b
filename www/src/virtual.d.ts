/** The bundled worker; see build/worker.ts. */
declare module "virtual:worker" {
  const text: string;
  export default text;
}
