import type { StoreApi } from "zustand/vanilla";
import type { OutputLine } from "../../../worker/messages/index.ts";
import {
  problemIn,
  type Problem,
  type Program,
  type SourceLine,
} from "../../../worker/messages/program.ts";
import type { TestFailure, TestResult } from "../../../workshop/options/results.ts";
import type { Moment } from "./moments.ts";
import type { ProgramHome, SavedProgram } from "./saved-programs.ts";
import type { PoolProgress } from "./test-pool.ts";

/** The outcome of “Run the tests” so far. */
export interface TestReport {
  /** The code that was tested. */
  readonly program: Program;
  /** The results of the tests that have finished, in order. */
  readonly results: readonly TestResult[];
  /** The progress of the next test, or null once the tests have ended. */
  readonly progress: PoolProgress | null;
  /** Why the tests ended without a verdict, or null. */
  readonly interruption: string | null;
}

/** What the Workshop's page shows. `program` is the code in the editor. */
export interface WorkshopState extends ProgramHome, SavedProgram {
  /** The file in the editor. */
  readonly file: string;
  /** The column that a narrow screen shows. */
  readonly view: "task" | "code" | "run";
  /** Whether the code came from a link and the user hasn't agreed to run it yet. */
  readonly awaitsClick: boolean;
  /** The code that was last run. Line numbers in errors and messages refer to it. */
  readonly ran: Program | null;
  /** Why that code couldn't start, or null if it did. */
  readonly refusal: Problem | null;
  /** The failure that the canvas shows, or null if it shows another run. */
  readonly failure: TestFailure | null;
  /** The moments that explain that failure. They mean nothing while `failure` is null. */
  readonly moments: readonly Moment[];
  readonly report: TestReport | null;
  /** What the nodes have logged up to the playhead. */
  readonly output: readonly OutputLine[];
  /** The selected or hovered message, with the calls that sent it, innermost first. */
  readonly sent: { readonly message: number; readonly stack: readonly SourceLine[] } | null;
  /** The line of `ran` that the editor was last asked to scroll to. */
  readonly revealed: SourceLine | null;
}

export type WorkshopStore = StoreApi<WorkshopState>;

/** Returns the error that kept the program from starting, or else the latest one before the playhead. */
export function problemOf(state: Pick<WorkshopState, "refusal" | "output">): Problem | null {
  const error = state.output.findLast(({ isError }) => isError);
  return state.refusal ?? (error ? problemIn(error.text) : null);
}

/** Opens a line's file in the editor and scrolls to it. */
export function reveal(store: WorkshopStore, at: SourceLine): void {
  if (Object.hasOwn(store.getState().program.files, at.file))
    store.setState({ file: at.file, revealed: { ...at } });
}
