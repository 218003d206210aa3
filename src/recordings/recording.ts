/** What a real system did, as `docs/recordings.md` describes it. Times are µs since the recording began. */
import type { NodeId, Operation, Outcome } from "../sim/behavior.ts";
import type { Intervention } from "../sim/intervention.ts";
import type { RecordingInfo } from "../sdk/recorded.ts";
import type { Micros } from "../sim/time.ts";

/** How a mode is drawn. */
export const ROLES = ["leader", "follower", "candidate", "plain"] as const;
export type Role = (typeof ROLES)[number];

export interface Header extends RecordingInfo {
  readonly nodes: readonly NodeId[];
  /** Each client with the nodes that it asks. */
  readonly clients: ReadonlyMap<NodeId, readonly NodeId[]>;
  readonly roles: ReadonlyMap<string, Role>;
  /** What a register held at first; undefined where nothing is said. */
  readonly initial: unknown;
}

interface Line {
  readonly time: Micros;
  /** Its line in the file, from 1. */
  readonly line: number;
  /** The line of what caused it; 0 where that is not known. */
  readonly cause: number;
}

export interface RecordedMessage extends Line {
  readonly kind: "message";
  readonly from: NodeId;
  readonly to: NodeId;
  /** Null: it never arrived. */
  readonly took: Micros | null;
  /** Its name, or its size in bytes where only that is known. */
  readonly type: string | number;
  readonly term: number | null;
}

export interface RecordedMode extends Line {
  readonly kind: "mode";
  readonly node: NodeId;
  readonly mode: string;
  readonly term: number | null;
  readonly detail: string;
}

export interface RecordedNote extends Line {
  readonly kind: "note";
  readonly node: NodeId;
  readonly text: string;
}

export interface RecordedOperation extends Line {
  readonly kind: "operation";
  readonly client: NodeId;
  readonly operation: Operation;
  /** Null: it was never answered. */
  readonly took: Micros | null;
  readonly outcome: Outcome;
  readonly answer: unknown;
  readonly error: string;
}

export interface RecordedIntervention extends Line {
  readonly kind: "intervention";
  readonly what: Intervention;
}

export type Entry =
  | RecordedMessage
  | RecordedMode
  | RecordedNote
  | RecordedOperation
  | RecordedIntervention;

export interface Recording {
  readonly header: Header;
  /** In the order of time, then of their lines. */
  readonly entries: readonly Entry[];
  /** When it ends: not before the last thing in it. */
  readonly duration: Micros;
}

/** What is wrong with a file, in one sentence. `line` is 1-based; 0 when it is not about one. */
export class RecordingError extends Error {
  override readonly name = "RecordingError";
  constructor(
    readonly line: number,
    readonly what: string,
  ) {
    super(line > 0 ? `line ${line}: ${what}` : what);
  }
}
