/**
 * Asks V8 to compile all of the page's and the canvas's functions in the background as it loads them. The first render
 * and the first drawing call many of them, and would otherwise stop to compile each one. See https://v8.dev/blog/explicit-compile-hints.
 */
import type { Plugin, Rolldown } from "vite";
import { chunkWith } from "./bundle-graph.ts";

export function compileHints(): Plugin {
  return {
    name: "netsplit:compile-hints",
    apply: "build",
    generateBundle: {
      // The hint must come first, and Vite puts its list of imports above a banner.
      order: "post",
      handler(_, bundle) {
        for (const module of ["ui/app/App.tsx", "ui/app/scenes/SceneCanvas.tsx"]) {
          const chunk = bundle[chunkWith(bundle, module)] as Rolldown.OutputChunk;
          chunk.code = `//# allFunctionsCalledOnLoad\n${chunk.code}`;
        }
      },
    },
  };
}
