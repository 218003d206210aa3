/** Compiles a program once. Every node then starts as a copy of the resulting snapshot. */
import { formatProblem, type Program } from "../../sim/program.ts";
import { ScriptError } from "../../sim/script.ts";
import { toCommonJs } from "./common-js.ts";
import type { Handle } from "./exports.ts";
import { describeFailure } from "./failure.ts";
import { LIMITS } from "./limits.ts";
import { QuickJs, Thrown } from "./quickjs.ts";
import RUNTIME from "./runtime/loader.js?bytecode";
import type { Snapshot } from "./snapshot.ts";

/** The functions that `runtime/host.js` exports. */
const ENTRIES = ["start", "step", "drain", "traceSends", "describe", "rescue"] as const;

/** The free heap that a node starts with, in bytes. It's enough for most runs. */
const HEADROOM = 256 << 10;

export interface Compiled {
  readonly engine: WebAssembly.Module;
  readonly program: Program;
  /** The state of a node whose program hasn't started. */
  readonly snapshot: Snapshot;
  readonly entries: Readonly<Record<(typeof ENTRIES)[number], Handle>>;
}

/** @throws ScriptError if a file has a syntax error. The message ends with the file and line. */
export async function compile(engine: WebAssembly.Module, program: Program): Promise<Compiled> {
  const vm = new QuickJs(engine);
  vm.initialize();
  const loader = vm.load(RUNTIME);
  const define = vm.property(loader, "define");
  const host = vm.call(
    vm.property(loader, "install"),
    vm.string(JSON.stringify(LIMITS)),
    vm.hostFunction("random"),
    vm.hostFunction("stringify"),
    vm.hostFunction("spend"),
  );
  const entries = Object.fromEntries(
    ENTRIES.map((name) => [name, vm.property(host, name)]),
  ) as Compiled["entries"];
  // The loader treats the first of the program's files as the main one.
  for (const path of new Set([program.main, ...Object.keys(program.files).sort()])) {
    const code = await toCommonJs(path, program.files[path]!);
    try {
      vm.beginStep(0);
      vm.call(define, vm.string(path), compileFile(vm, path, code, path === program.main));
    } catch (error) {
      throw new ScriptError(
        0,
        formatProblem(describeFailure(vm, entries.describe, program, error)),
      );
    }
  }
  vm.reserve(HEADROOM);
  return { engine, program, entries, snapshot: vm.snapshot(null) };
}

function compileFile(vm: QuickJs, path: string, code: string, isMain: boolean): Handle {
  let error: unknown;
  // The main file can use `await` at its top level.
  for (const prefix of isMain ? (["", "async "] as const) : ([""] as const)) {
    try {
      return vm.evaluate(asFunction(code, prefix), path);
    } catch (thrown) {
      if (!(thrown instanceof Thrown)) throw thrown;
      error = thrown;
    }
  }
  // A stray bracket pairs up with one of the wrapper's, so the bare code gives a more accurate error.
  vm.parse(code, path);
  throw error;
}

/** Wraps a module's code without moving its lines. The inner function lets it declare its own `__dirname`. */
function asFunction(code: string, prefix: "" | "async "): string {
  return `(function (exports, require, module, __filename, __dirname, __importMeta) { return (${prefix}function () {${code}\n}).call(exports); })`;
}
