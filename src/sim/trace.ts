import type { Message, NodeId, Operation, Outcome } from "./behavior.ts";
import type { Intervention, MessageId } from "./intervention.ts";
import type { CheckResult } from "./monitor.ts";
import type { Micros } from "./time.ts";

/** A trace event's sequential ID, starting at 1. In a `cause` field, 0 means that the event has no cause. */
export type EventId = number;

/** Why a message was lost. */
export type DropReason =
  /** The link dropped the message at random. */
  | "lost"
  /** The link was cut before the message was sent or while it was in flight. */
  | "cut"
  /** The receiver was down. */
  | "crashed"
  /** The user dropped the message. */
  | "hand"
  /** The message waited on a stalled link until its TCP connection timed out. */
  | "timeout"
  /** The sender or receiver crashed while the message waited on a stalled link. */
  | "reset";

/** The data of each type of trace event, in addition to its time, node, and cause. */
export interface TraceData {
  boot: { readonly disk: boolean };
  send: { readonly message: Message; readonly arrives: Micros };
  /** The network or the user duplicated a message. `of` is the ID of the original. */
  duplicate: { readonly message: Message; readonly arrives: Micros; readonly of: MessageId };
  deliver: { readonly message: Message };
  /** A message was dropped. `at` is how far along the link it got, from 0 to 1. */
  drop: { readonly message: Message; readonly reason: DropReason; readonly at: number };
  /** A message reached the end of a held link and is waiting for the user to deliver it. */
  held: { readonly message: Message };
  /**
   * A message is waiting at its sender for a TCP retransmission. `by` gives the reason: its link is stalled, its
   * acknowledgments can't get back, or the next retransmission isn't due yet.
   */
  stalled: { readonly message: Message; readonly by: "link" | "acknowledgements" | "backoff" };
  /**
   * A retransmission wasn't acknowledged. `next` is the delay until the next one, or null if the connection times out
   * first.
   */
  retransmit: { readonly waiting: number; readonly next: Micros | null };
  /** A retransmission succeeded, and a waiting message is now in flight. */
  resent: { readonly message: Message; readonly arrives: Micros; readonly waited: Micros };
  timer: { readonly label: string };
  stateName: { readonly from: string; readonly to: string };
  persist: { readonly keys: readonly string[] };
  crash: null;
  restart: { readonly wiped: boolean };
  pause: null;
  resume: null;
  call: { readonly op: number; readonly operation: Operation };
  return: {
    readonly op: number;
    readonly operation: Operation;
    readonly outcome: Outcome;
    readonly value?: unknown;
    readonly data?: Readonly<Record<string, unknown>>;
    /** The ID of the `call` event that started this operation. */
    readonly call: EventId;
    readonly began: Micros;
  };
  log: { readonly name: string; readonly data?: Readonly<Record<string, unknown>> };
  /**
   * An intervention was applied. `initially` is set if it was an initial condition of the run and not a user action.
   */
  intervention: { readonly what: Intervention; readonly initially?: true };
  /** A monitor's verdict changed. `guaranteed` says whether the settings at that time guarantee the invariant. */
  verdict: { readonly monitor: string; readonly result: CheckResult; readonly guaranteed: boolean };
  /** A metric attached a one-word annotation, such as `stale`, to the node. */
  remark: { readonly word: string; readonly eli5: string; readonly expert: string };
  /** A node's protocol code threw an exception. */
  error: { readonly error: string };
}

export type TraceEventType = keyof TraceData;

interface Common<K extends TraceEventType> {
  readonly id: EventId;
  readonly time: Micros;
  readonly type: K;
  /** The node where the event happened, or the sender for an in-flight message. Null for interventions and verdicts. */
  readonly node: NodeId | null;
  /**
   * The other node involved in a message event. It is the sender for a `deliver` event, and the receiver for events
   * such as `send`, `duplicate`, `held`, and `drop`.
   */
  readonly peer: NodeId | null;
  /** The message ID, or 0 if there is no message. */
  readonly message: MessageId;
  /** The event that caused this one. */
  readonly cause: EventId;
  readonly data: TraceData[K];
}

export type TraceEvent = { [K in TraceEventType]: Common<K> }[TraceEventType];
export type TraceEventOf<K extends TraceEventType> = Common<K>;

/**
 * A trace event. All event types use this one class so that they share a V8 hidden class. Speed matters here because
 * every message creates several events.
 */
export class TraceRecord {
  constructor(
    readonly id: EventId,
    readonly time: Micros,
    readonly type: TraceEventType,
    readonly node: NodeId | null,
    readonly peer: NodeId | null,
    readonly message: MessageId,
    readonly cause: EventId,
    readonly data: unknown,
  ) {}
}

/**
 * The number that stands for each event type in the run hash. An event type can be renamed, but its number must never
 * change.
 */
export const EVENT_TYPE_CODE: Readonly<Record<TraceEventType, number>> = {
  boot: 1,
  send: 2,
  duplicate: 3,
  deliver: 4,
  drop: 5,
  held: 6,
  timer: 7,
  stateName: 8,
  persist: 9,
  crash: 10,
  restart: 11,
  pause: 12,
  resume: 13,
  call: 14,
  return: 15,
  log: 16,
  intervention: 17,
  verdict: 18,
  error: 19,
  remark: 20,
  stalled: 21,
  retransmit: 22,
  resent: 23,
};
