/** Opens a program in a Web Worker. Import this file dynamically, so that QuickJS loads only when it's needed. */
import { decompress } from "lzma1";
import engineUrl from "quickjs-wasi/quickjs.wasm?url";
import type { Program } from "../sim/program.ts";
import { workshopScenario, type WorkshopScenario } from "./scenario.ts";
import { readFile } from "../loading/download.ts";

let engine: WebAssembly.Module | undefined;

/** @throws ScriptError if the program has a syntax error, or DownloadError if QuickJS can't be downloaded. */
export async function openWorkshop(program: Program): Promise<WorkshopScenario> {
  if (!engine) {
    // A `blob:` worker can't resolve a relative URL by itself.
    const file = await readFile(new URL(engineUrl, import.meta.url).href);
    // Only the built site has the packed file (see `tools/vite/packed-engine.ts`).
    engine = await WebAssembly.compile(engineUrl.endsWith(".lzma") ? decompress(file) : file);
  }
  return workshopScenario(engine, program);
}
