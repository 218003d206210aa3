/**
 * Compiles the code that runs inside QuickJS next to a program, so that opening a program doesn't have to parse it.
 * Importing `runtime/loader.js?bytecode` gives a script whose value is the loader, with the folder's other files defined
 * as its modules. The bytecode is in hexadecimal, which gzip compresses better than base64.
 */
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { CompileFlags, QuickJS } from "quickjs-wasi";
import type { Plugin } from "vite";

export function runtimeBytecode(): Plugin {
  return {
    name: "netsplit:runtime-bytecode",
    enforce: "pre",
    load: {
      filter: { id: /\/loader\.js\?bytecode$/ },
      async handler(id) {
        const folder = dirname(id);
        const read = (name: string): string => {
          this.addWatchFile(join(folder, name));
          return readFileSync(join(folder, name), "utf8");
        };
        const modules = readdirSync(folder)
          .filter((name) => name.endsWith(".js") && name !== "loader.js")
          .sort()
          .map(
            (name) => `define("<runtime>/${name}", (exports, require, module) => {${read(name)}});`,
          );
        const script = `{ const loader = ${read("loader.js")} const { define } = loader; ${modules.join("")} loader; }`;
        return `export default "${await compile(script)}";`;
      },
    },
  };
}

async function compile(script: string): Promise<string> {
  const engine = createRequire(import.meta.url).resolve("quickjs-wasi/quickjs.wasm");
  const vm = await QuickJS.create({ wasm: readFileSync(engine) });
  const bytecode = vm.compile(
    script,
    "<runtime>",
    0,
    CompileFlags.STRIP_SOURCE | CompileFlags.STRIP_DEBUG,
  );
  vm.dispose();
  return Buffer.from(bytecode).toString("hex");
}
