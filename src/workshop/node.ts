/** Opens a program in Node, for the CLI, the tests, and the benchmarks. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { setFlagsFromString } from "node:v8";
import type { Program } from "../sim/program.ts";
import { workshopScenario, type WorkshopScenario } from "./scenario.ts";

/**
 * How much of its own code a WebAssembly function runs before V8 optimizes it. With the default, which is a tenth of
 * this, a short test pays for optimizing over a hundred functions that it has nearly finished with, such as the parser.
 */
const TIERING_BUDGET = 18_000_000;

let engine: Promise<WebAssembly.Module> | undefined;

function compileEngine(): Promise<WebAssembly.Module> {
  setFlagsFromString(`--wasm-tiering-budget=${TIERING_BUDGET}`);
  const path = createRequire(import.meta.url).resolve("quickjs-wasi/quickjs.wasm");
  return WebAssembly.compile(readFileSync(path));
}

/** @throws ScriptError if the program has a syntax error. */
export async function openWorkshop(program: Program): Promise<WorkshopScenario> {
  engine ??= compileEngine();
  return workshopScenario(await engine, program);
}
