/** Building blocks shared by `defineClient` and by clients that have their own statechart. */
import type { Boot, Command, Operation, Outcome, NodeEvent } from "../../sim/behavior.ts";
import { between, type RandomValue } from "../../sim/random.ts";
import type { Micros } from "../../sim/time.ts";
import type { ManualRequest } from "../protocol/machine.ts";
import type { Action } from "../protocol/chart.ts";

/** The shortest and longest pause that a client takes between automatic requests, in simulated µs on its clock. */
export interface ThinkTime {
  readonly thinkLow: Micros;
  readonly thinkHigh: Micros;
}

/** Multipliers for a client's pause between requests, keyed by the value of the `workload` setting. */
const PAUSE_FACTORS: Readonly<Record<string, number>> = { light: 3, busy: 0.25 };

/**
 * Scales a pause between two requests by the `workload` setting. `pause` and the result are in µs on the client's
 * clock.
 */
export function scaleByWorkload(pause: Micros, workload = "on"): Micros {
  return Math.round(pause * (PAUSE_FACTORS[workload] ?? 1));
}

/**
 * Returns how long a client pauses before its next request, for use as a statechart delay. The pause is drawn uniformly
 * from the configured range and then scaled by the `workload` setting.
 */
export function thinkTime(
  {
    config,
    parameters,
  }: { readonly config: ThinkTime; readonly parameters?: Readonly<Record<string, string>> },
  random: RandomValue,
): Micros {
  return scaleByWorkload(
    between(random, config.thinkLow, config.thinkHigh),
    parameters?.["workload"],
  );
}

/** The result of a finished operation. */
export interface CompletedOperation<V = unknown> {
  readonly operation: Operation;
  readonly outcome: Outcome;
  /** The value that was read or the reason for the failure. Null if no server responded. */
  readonly value: V;
}

/**
 * The context of a client that runs one operation at a time (a closed loop). `L` is the type of the `last` field, which
 * describes the last finished operation.
 */
export interface ClosedLoop<L = CompletedOperation> {
  /** The number of the current or most recent operation, or 0 before the first. */
  readonly op: number;
  readonly operation: Operation | null;
  /** Operations that the user requested while the client was busy, oldest first. */
  readonly queue: readonly Command[];
  readonly last: L | null;
}

/**
 * Returns the last operation number that a client saved to disk, so that it can continue counting after a reboot. If
 * the disk is empty, returns the monotonic clock's value, which keeps the client from reusing a number.
 */
export function lastOpNumber({ disk, monotonic }: Pick<Boot, "disk" | "monotonic">): number {
  return (disk["op"] as number | undefined) ?? monotonic;
}

/** The maximum number of user-requested operations that a client queues. */
export const MAX_QUEUED_OPERATIONS = 8;

/**
 * Adds an operation that the user requested to a busy client's queue, and returns the context update. The operation is
 * dropped if the queue is full.
 */
export function enqueue({ queue }: Pick<ClosedLoop, "queue">, { operation }: ManualRequest) {
  return { queue: [...queue, operation].slice(0, MAX_QUEUED_OPERATIONS) };
}

/**
 * Returns the outcome of an operation that timed out: `fail` for a read, and `unknown` for anything that may have
 * taken effect.
 */
export function timeoutOutcome({ operation }: ClosedLoop): Outcome {
  return operation?.f === "read" ? "fail" : "unknown";
}

/** Picks the next operation from the client's context and the current event. */
export type NextOperation<C, E = NodeEvent> = (client: C, event: E) => Command;

/**
 * Builds the `idle` state of a client's statechart. An idle client starts an operation when one is queued, when the
 * user requests one, or when the `thinkTime` delay expires. `think` picks the operation to start after that delay.
 * Starting an operation moves the client to the state `target` and runs the action that `begin` returns. `action` is
 * the function that `protocol()` returned for this client.
 *
 * The protocol must define two guards: "has something to ask" (an operation is queued) and "working" (automatic
 * requests are on).
 */
export function idleState<C extends ClosedLoop>(
  action: (
    body: (node: { readonly context: C; assign(changes: Pick<ClosedLoop, "queue">): void }) => void,
  ) => Action<unknown>,
  target: string,
  begin: <E extends NodeEvent>(next: NextOperation<C, E>) => Action<E>,
  think: NextOperation<C>,
) {
  const dequeue = action((node) => node.assign({ queue: node.context.queue.slice(1) }));
  const beginQueued = [begin(({ queue }) => queue[0]!), dequeue];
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
