/**
 * Leaves out the parts of two packages that the Workshop never uses, but that the bundler can't prove unreachable. Each
 * of their exports becomes an empty function.
 */
import type { Plugin } from "vite";

/** Sucrase only has to remove TypeScript's types and rewrite imports, with fixed options and no source map. */
const SUCRASE = [
  "Options",
  "computeSourceMap",
  "parser/plugins/flow",
  "parser/plugins/jsx/index",
  "transformers/(ESMImport|Flow|JestHoist|JSX|NumericSeparator|Optional\\w+|React\\w+)Transformer",
];
const UNUSED = new RegExp(`/(sucrase/dist/esm/(${SUCRASE.join("|")})|lzma1/lib/encoder)\\.js$`);
const EXPORT = /^export\s+(default\s+)?(?:function|class)\s+(\w+)/gm;

export function unusedModules(): Plugin {
  return {
    name: "netsplit:unused-modules",
    apply: "build",
    transform: {
      filter: { id: UNUSED },
      handler: (code) =>
        [...code.matchAll(EXPORT)]
          .map(([, modifier = "", name]) => `export ${modifier}function ${name}() {}`)
          .join("\n"),
    },
  };
}
