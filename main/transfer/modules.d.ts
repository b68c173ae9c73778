/** See packed-plugin.ts. */
declare module "*?brotli" {
  const base64: string;
  export default base64;
}
