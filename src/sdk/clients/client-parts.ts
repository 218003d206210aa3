/** The parts that all clients are made of: `defineClient`, and those that have a statechart of their own. */
import type { Boot, Command, Operation, Outcome, NodeEvent } from "../../sim/behavior.ts";
import { between, type RandomValue } from "../../sim/random.ts";
import type { Micros } from "../../sim/time.ts";
import type { ManualRequest } from "../protocol/list-protocol.ts";
import type { Action } from "../protocol/chart.ts";

/** The pause between two operations of the workload, in local µs. */
export interface ThinkTime {
  readonly thinkLow: Micros;
  readonly thinkHigh: Micros;
}

/** How the `workload` setting scales a client's pauses. */
const PAUSE_FACTORS: Readonly<Record<string, number>> = { light: 3, busy: 0.25 };

/** Scales a pause between two requests by the `workload` setting. Both times are in local µs. */
export function atWorkload(pause: Micros, workload = "on"): Micros {
  return Math.round(pause * (PAUSE_FACTORS[workload] ?? 1));
}

/** A delay: the pause before a client's next request, drawn uniformly and scaled by the `workload` setting. */
export function thinkTime(
  {
    config,
    parameters,
  }: { readonly config: ThinkTime; readonly parameters?: Readonly<Record<string, string>> },
  random: RandomValue,
): Micros {
  return atWorkload(between(random, config.thinkLow, config.thinkHigh), parameters?.["workload"]);
}

/** What became of an operation. */
export interface Completed<V = unknown> {
  readonly operation: Operation;
  readonly outcome: Outcome;
  /** What was read, or why it was not done; null when nobody has answered. */
  readonly value: V;
}

/** The memory of a client that asks one operation at a time. `L`: what it keeps of the last one. */
export interface ClosedLoop<L = Completed> {
  /** The operation under way or last asked; 0 before the first. */
  readonly op: number;
  readonly operation: Operation | null;
  /** Operations asked by hand that wait their turn. */
  readonly queue: readonly Command[];
  readonly last: L | null;
}

/** The number of a starting client's last operation. Without its disk it uses none twice either: the clock has gone on. */
export function lastOp({ disk, monotonic }: Pick<Boot, "disk" | "monotonic">): number {
  return (disk["op"] as number | undefined) ?? monotonic;
}

/** How many operations asked by hand may wait. */
export const MAX_WAITING = 8;

/** A change: what a hand asks of a busy client waits its turn. */
export function enqueue({ queue }: Pick<ClosedLoop, "queue">, { operation }: ManualRequest) {
  return { queue: [...queue, operation].slice(0, MAX_WAITING) };
}

/** The outcome of an operation that got no answer: a read had no effect, anything else may have. */
export function timeoutOutcome({ operation }: ClosedLoop): Outcome {
  return operation?.f === "read" ? "fail" : "unknown";
}

/** Picks the next operation, from the client's memory and the event of this step. */
export type NextOperation<C, E = NodeEvent> = (client: C, event: E) => Command;

/**
 * The state `idle`. It is left for `target` by the actions of `begin`: with an operation that waits, with one that a hand asks for,
 * or after the delay `thinkTime` with one of the workload. The program needs the guards "has something to ask" and "working".
 */
export function idleState<C extends ClosedLoop, A>(
  kit: { readonly assign: (f: (client: ClosedLoop) => Pick<ClosedLoop, "queue">) => A },
  target: string,
  begin: <E extends NodeEvent>(next: NextOperation<C, E>) => readonly Action<E>[],
  think: NextOperation<C>,
) {
  const dequeue = kit.assign(({ queue }) => ({ queue: queue.slice(1) }));
  const beginQueued = [...begin(({ queue }) => queue[0]!), dequeue];
  return {
    always: { guard: "has something to ask", target, actions: beginQueued },
    on: { command: { target, actions: begin((_, { operation }: ManualRequest) => operation) } },
    after: {
      thinkTime: [
        { guard: "working", target, actions: begin(think) },
        { target: "idle", reenter: true },
      ],
    },
  } as const;
}
