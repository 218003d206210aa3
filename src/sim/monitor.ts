import type { NodeId } from "./behavior.ts";
import type { Intervention } from "./intervention.ts";
import type { Settings } from "./settings.ts";
import type { Micros } from "./time.ts";
import type { EventId, TraceEvent } from "./trace.ts";
import type { NodeState, World } from "./world.ts";

/** What a monitor says of the run so far, with what proves it. */
export interface CheckResult {
  readonly verdict: "holds" | "violated" | "unknown";
  /** One sentence each, when there is something to say. */
  readonly eli5?: string;
  readonly expert?: string;
  /** Of a violation: whether it broke a promise. A monitor may leave that to what the settings say when it is found. */
  readonly guaranteed?: boolean;
  /** The nodes and trace events that prove it. */
  readonly nodes?: readonly NodeId[];
  readonly events?: readonly EventId[];
}

export const HOLDS: CheckResult = { verdict: "holds" };

/** What one step of the simulation did. Valid only during the call. */
export interface StepView {
  /** The node that reacted, after its step; null when only the network changed. */
  readonly node: NodeState | null;
  /** Its state before the step; undefined when it had none (boot). */
  readonly before: unknown;
  /** The trace events of this step, in order. */
  readonly events: readonly TraceEvent[];
  /** Null within such a replay. */
  readonly replay: Replay | null;
}

/**
 * What would be found of a promise if some of what was done to the run had been done otherwise (`amend` answers how; null: not
 * at all). What a script says of later does not count. It costs a whole run: ask seldom.
 *
 * @param monitor the promise, by its id.
 * @param spare how much longer than now it may take to break, in simulated µs.
 */
export type Replay = (
  monitor: string,
  amend: (what: Intervention) => Intervention | null,
  spare: Micros,
) => CheckResult;

/**
 * A fold over the run, evaluated after every step: an invariant, a consistency check, a meter. The memory is
 * immutable and travels with checkpoints; return the very same one when nothing of interest happened, which
 * is what makes a check incremental and cheap.
 */
export interface Monitor<M = unknown> {
  readonly id: string;
  /** The promise, as the literature names it. */
  readonly title: string;
  /** The promise in one plain sentence. */
  readonly eli5: string;
  readonly source: string;
  /** Whether the system promises this under these settings; when not, a violation is told but does not stop the run. Default: always. */
  guaranteed?(settings: Settings): boolean;
  start(world: World): M;
  observe(state: M, step: StepView, world: World): M;
  check(state: M, world: World): CheckResult;
}

/** Whether a promise is spoken of: for a violation as it was when it was found, else as the settings say now. */
export function isGuaranteed(
  monitor: Pick<Monitor, "guaranteed">,
  result: CheckResult,
  settings: Settings,
): boolean {
  return result.guaranteed ?? monitor.guaranteed?.(settings) ?? true;
}

/** A number worth watching, folded like a monitor but without a verdict. */
export interface Metric<M = unknown> {
  readonly id: string;
  start(world: World): M;
  observe(state: M, step: StepView, world: World): M;
  read(state: M, world: World): readonly MetricValue[];
  /** What the last step made it notice about a node; null when nothing. Asked whenever its memory has changed. */
  annotate?(state: M, before: M): Annotation | null;
}

/**
 * Something about a node that only an onlooker can know, such as that an answer was stale. It becomes a trace event, and
 * the node bears the word until its next operation ends.
 */
export interface Annotation {
  readonly node: NodeId;
  /** One word under the node: `stale`. */
  readonly word: string;
  readonly eli5: string;
  readonly expert: string;
  /** The event that it is about. */
  readonly cause: EventId;
}

/** One number on the stage. `value` null: nothing measured yet. */
export interface MetricValue {
  readonly id: string;
  readonly label: string;
  readonly value: number | null;
  readonly unit: "%" | "ms" | "";
  readonly tone: "good" | "bad" | "plain";
  /** The nodes it speaks of (a side of a partition), if not all. */
  readonly nodes?: readonly NodeId[];
}
