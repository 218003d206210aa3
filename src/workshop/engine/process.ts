/** A running program. One input goes in, its promise callbacks run, and everything that it wrote comes out. */
import type { Problem } from "../../sim/program.ts";
import type { Micros } from "../../sim/time.ts";
import type { Compiled } from "./compile.ts";
import { describeFailure } from "./failure.ts";
import { LIMITS } from "./limits.ts";
import type { Line } from "./line.ts";
import { QuickJs, Thrown } from "./quickjs.ts";
import type { Snapshot } from "./snapshot.ts";

/** Everything that a program learns in one step. The times are its node's clocks, in local µs. */
export interface Input {
  /** `start` runs the main file, `receive` delivers a line of standard input, and `fire` fires the earliest timer. */
  readonly type: "start" | "receive" | "fire";
  /** The line, or for `start`, the JSON of the disk. It's null for `fire`. */
  readonly line: Line | null;
  /** The seed of the program's random stream, which only `start` has. */
  readonly seed?: number;
  readonly now: Micros;
  readonly monotonic: Micros;
}

/** What a program did in one step. A program can tamper with its runtime, so none of the texts can be trusted. */
export interface Output {
  /** When its earliest timer is due on the monotonic clock, null if it has no timers, or undefined if that hasn't changed. */
  readonly wake: Micros | null | undefined;
  /** The JSON of the last call to `show`, or an empty string if that didn't change. */
  readonly shown: string;
  /** The JSON of the writes to the disk, or an empty string if there were none. */
  readonly writes: string;
  /** The JSON of a stack trace for each line of `stdout`, if they were requested. */
  readonly stacks: string;
  /** Complete lines only. */
  readonly stdout: string;
  readonly stderr: string;
  /** The units of work that the step took (see `LIMITS.work`). */
  readonly work: number;
  /** The error that ended the program. The process must then be restored before its next step. */
  readonly problem: Problem | null;
}

const NEWLINE = 10;

export class Process {
  readonly #vm: QuickJs;

  /** Creates a process that must be restored before its first step. */
  constructor(private readonly compiled: Compiled) {
    this.#vm = new QuickJs(compiled.engine);
  }

  snapshot(previous: Snapshot): Snapshot {
    return this.#vm.snapshot(previous);
  }

  restore(snapshot: Snapshot): void {
    this.#vm.restore(snapshot);
  }

  /** Makes the following steps report `stacks`, until the process is restored. */
  traceSends(): void {
    this.#vm.beginStep(0);
    this.#vm.call(this.compiled.entries.traceSends);
  }

  step({ type, line, seed, now, monotonic }: Input): Output {
    const vm = this.#vm;
    const { entries, program } = this.compiled;
    vm.beginStep(now);
    if (seed !== undefined) vm.seed(seed);
    try {
      const entry = type === "start" ? entries.start : entries.step;
      const early = vm.callForText(entry, monotonic, line);
      const hadJobs = vm.runJobs(entries.rescue);
      return hadJobs || early === null ? this.#drain(null) : this.#read(early, null);
    } catch (error) {
      const problem = describeFailure(vm, entries.describe, program, error);
      try {
        // What a program logged before it failed is often the best clue. After a trap, its memory can't be trusted.
        if (error instanceof Thrown) return this.#drain(problem);
      } catch {
        // The output is lost, but the original problem is still the one to report.
      }
      return this.#read("", problem);
    }
  }

  /** Collects everything that the step left behind. */
  #drain(problem: Problem | null): Output {
    const text = this.#vm.takeString(this.#vm.call(this.compiled.entries.drain));
    let start = 0;
    // This is several times faster than `split`.
    const nextField = (): string => {
      const end = text.indexOf("\0", start);
      if (end < 0) return "";
      const field = text.slice(start, end);
      start = end + 1;
      return field;
    };
    const [shown, writes, stacks, stderr] = [nextField(), nextField(), nextField(), nextField()];
    const { wake, stdout, work } = this.#read(text.slice(start), problem);
    return { wake, stdout, shown, writes, stacks, stderr, work, problem };
  }

  /** Reads the lines of standard output, which are followed by the time of the earliest timer if that has changed. */
  #read(text: string, problem: Problem | null): Output {
    let end = text.length;
    while (end > 0 && text.charCodeAt(end - 1) !== NEWLINE) end--;
    const due = end === text.length ? undefined : Number(text.slice(end));
    return {
      wake: due === undefined || Number.isSafeInteger(due) ? due : null,
      stdout: text.slice(0, end),
      shown: "",
      writes: "",
      stacks: "",
      stderr: "",
      work: LIMITS.work - this.#vm.fuel,
      problem,
    };
  }
}
