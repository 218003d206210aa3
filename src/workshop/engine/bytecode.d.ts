/** See `tools/vite/runtime-bytecode.ts`. */
declare module "*?bytecode" {
  const hexadecimal: string;
  export default hexadecimal;
}
