/**
 * Ships QuickJS compressed with LZMA, which makes it 48 kB smaller than a static host's gzip does. `workshop/browser.ts`
 * unpacks it. The dev server sends the original file.
 */
import { readFileSync } from "node:fs";
import { compress } from "lzma1";
import type { Plugin } from "vite";

export function packedEngine(): Plugin {
  return {
    name: "netsplit:packed-engine",
    apply: "build",
    enforce: "pre",
    load: {
      filter: { id: /\/quickjs\.wasm\?url$/ },
      handler(id) {
        const source = compress(readFileSync(id.replace(/\?url$/, "")));
        const file = this.emitFile({ type: "asset", name: "quickjs.wasm.lzma", source });
        return `export default import.meta.ROLLUP_FILE_URL_${file};`;
      },
    },
  };
}
