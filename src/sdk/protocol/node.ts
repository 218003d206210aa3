/**
 * The `node` object that every action receives. It offers everything that a protocol can read or do while handling an
 * event.
 */
import type { Message, NodeId, Operation, ReturnParams } from "../../sim/behavior.ts";
import type { RandomValue } from "../../sim/random.ts";
import type { Micros } from "../../sim/time.ts";
import type { LogDataOf, LogEvents } from "../logs.ts";

/**
 * The arguments that follow the event name in a call to `node.log`. The data argument is optional if the event's text
 * doesn't use any data.
 */
export type LogData<T> = unknown extends LogDataOf<T> ? [data?: object] : [data: LogDataOf<T>];

/** Optional settings for {@link ProtocolNode.setTimer}. */
export interface TimerOptions {
  /** Distinguishes timers that share a name, such as one timeout per request. Defaults to the name. */
  readonly id?: string;
  /** Extra fields for the event that the timer delivers. */
  readonly data?: object;
}

/**
 * A node, as seen by one of its actions. Calls take effect in the order you make them, except that
 * durable fields reach the disk first. The object is only valid until the action returns.
 *
 * To share code between actions, write ordinary functions that take the node:
 *
 *     type Server = ProtocolNode<Message, typeof logs, ServerContext>;
 *
 *     function stepDown(node: Server, term: number): void {
 *       node.assign({ term, votedFor: null });
 *       node.log("stepped-down", { term });
 *     }
 *
 * @typeParam M - The messages that the node can send.
 * @typeParam L - The table of events that it can log.
 * @typeParam C - Its context.
 * @typeParam Delay - The names of its `delays`.
 */
export interface ProtocolNode<
  M extends Message,
  L extends LogEvents,
  C,
  Delay extends string = string,
> {
  /**
   * The node's state, including every `assign` so far. It is an immutable snapshot, so read
   * `node.context` again after an `assign` to see the new values.
   */
  readonly context: C;

  /** The node's wall clock, in simulated µs. It can be wrong and can jump, so use it only for timestamps. */
  readonly now: Micros;

  /** The node's monotonic clock, in simulated µs. It never jumps, so use it for timeouts and leases. */
  readonly monotonic: Micros;

  /**
   * A random 32-bit value, determined by the run's seed. It stays the same for the whole event.
   * Pass it to a function such as `pick`, and derive independent values with `drawAgain`.
   */
  readonly random: RandomValue;

  /**
   * Replaces the given fields of the context. Pass new arrays and objects instead of mutating the
   * old ones: the simulator keeps earlier contexts for rewinding, and detects changes by identity.
   *
   * Changes to durable fields are written to disk automatically. Pass `{ persist: false }` for a change
   * that a crash is allowed to undo. It stays in memory until the next time its field is written.
   */
  assign(changes: Partial<C>, options?: { readonly persist: boolean }): void;

  /** Sends a message to one node, or the same message to each node in a list. */
  send(to: NodeId | readonly NodeId[], message: M): void;

  /**
   * Sends a message to the sender of the message that is being handled.
   * @throws If the current event is not a message.
   */
  reply(message: M): void;

  /** Adds an event to the trace, where the learner, invariants, and metrics can see it. */
  log<K extends keyof L & string>(name: K, ...data: LogData<L[K]>): void;

  /**
   * Starts a timer that delivers the event `{ type: name, ...options.data }` after `delay`
   * simulated µs on the node's clock. It replaces any running timer with the same ID.
   *
   * Prefer the chart's `after` for a timer that belongs to a state. Use this method when the number
   * of timers varies, or when a timer has to outlive a state.
   */
  setTimer(name: string, delay: Micros, options?: TimerOptions): void;

  /** Cancels the timer that `setTimer` started with this ID. Does nothing if there is none. */
  cancelTimer(id: string): void;

  /**
   * Restarts one of the chart's `after` timers without leaving the state. Call it from the timer's
   * own action to make the timer periodic. Does nothing unless the timer is running or has just fired.
   * @param delay - In simulated µs. By default, the function in `delays` is evaluated again.
   */
  restartTimer(name: Delay, delay?: Micros): void;

  /**
   * Records the start of a client operation in the history, the list of all operations in the run. The operation number
   * `op` must be unique for that client.
   */
  call(op: number, operation: Operation): void;

  /**
   * Records how a client operation ended in the history of operations. The node crashes with an error if `result.op` is
   * not in progress.
   */
  return(result: ReturnParams): void;

  /**
   * Writes the given durable fields (by default, all of them) to disk, even if they haven't changed.
   *
   * Correctness never depends on this call, because changed fields are written automatically. Use it
   * to put initial values on disk at boot, or to model a store that rewrites a whole record. The write
   * appears at this point in the trace and holds the values that the fields have when the action ends.
   * @throws If a field is not durable.
   */
  persist(...fields: (keyof C & string)[]): void;
}
