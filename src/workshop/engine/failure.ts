/** Turns whatever stopped a program into a sentence and a line. */
import type { Problem, Program, SourceLine } from "../../sim/program.ts";
import { LIBRARY } from "../library-api.ts";
import { endlessLoopIn } from "./endless-loop.ts";
import type { Handle } from "./exports.ts";
import { EXCEEDED } from "./limits.ts";
import { Stopped, Thrown, type QuickJs } from "./quickjs.ts";

const MAX_MESSAGE = 400;
/** QuickJS's error for a file that ends in the middle of a block. */
const END_OF_FILE = "SyntaxError: unexpected token in expression: ''";

/** Returns the lines of a stack trace that belong to the program, innermost first. */
export function linesIn(stack: string, { files }: Program): SourceLine[] {
  const frames = stack.slice(0, 8_000).matchAll(/(?:\(|at )([\w./-]{1,100}):(\d{1,7})/g);
  return [...frames].flatMap(([, file = "", line]) => {
    if (!Object.hasOwn(files, file)) return [];
    // QuickJS reports a missing closing brace past the end of the file.
    return { file, line: Math.max(1, Math.min(Number(line), files[file]!.split("\n").length)) };
  });
}

/**
 * Describes an error that came out of QuickJS. The instance must be restored before it runs another step.
 * @param describe - The runtime's function that returns a thrown value's text and stack trace.
 */
export function describeFailure(
  vm: QuickJs,
  describe: Handle,
  program: Program,
  error: unknown,
): Problem {
  const wasInterrupted = vm.fuel < 0;
  if (error instanceof Stopped) return { message: EXCEEDED[error.limit], at: null };
  // The host's own stack overflows first if the recursion is in QuickJS's C code. Firefox calls that an InternalError.
  if (error instanceof RangeError || (error as Error).name === "InternalError")
    return { message: EXCEEDED.stack, at: null };
  if (!(error instanceof Thrown))
    return { message: `The JavaScript engine stopped: ${String(error)}`, at: null };
  let [text, stack] = ["The program threw a value that can’t be printed", ""];
  try {
    vm.relaxLimits();
    [text = "", stack = ""] = vm.takeString(vm.call(describe, error.value)).split("\0");
  } catch {
    // The thrown value's own code failed, so the default text applies.
  }
  const lines = linesIn(stack, program);
  if (wasInterrupted) return { message: EXCEEDED.work, at: endlessLoopIn(lines, program) };
  const at = lines[0] ?? null;
  // QuickJS throws null if it doesn't even have the memory for an error.
  if (/^(?:null|InternalError: (?:out of memory|string too long))$/.test(text))
    return { message: EXCEEDED.memory, at };
  if (text === "RangeError: Maximum call stack size exceeded")
    return { message: EXCEEDED.stack, at };
  if (text === END_OF_FILE)
    return {
      message: "SyntaxError: The file ends too early. Look for a bracket that’s never closed",
      at,
    };
  const message = text.slice(0, MAX_MESSAGE) + adviceFor(text);
  return { message: error.isRejection ? `Uncaught (in promise) ${message}` : message, at };
}

/** Returns a sentence to append to an error that beginners often get, or else an empty string. */
function adviceFor(error: string): string {
  if (error.startsWith("RpcError: "))
    return ". To handle that, use “await rpc(…)” inside try and catch";
  const missing = LIBRARY.find(({ name }) => error === `ReferenceError: ${name} is not defined`);
  return missing ? `. To use the library’s, add import { ${missing.name} } from "netsplit"` : "";
}
