/** One request's path through a design, as plain data. Times are in simulated µs since the run began. */
import type { Micros, NodeId } from "#sdk";
import type { Operation, Reason } from "../parts/contract.ts";

/**
 * Which request to trace.
 *
 * - `typical`, `slow`: The served request with the median or the p99 latency among the latest ones.
 * - `request`: The request with this ID. Its deliveries are followed until at least `until`.
 * - `message`: The request that a recent message belongs to.
 */
export type TraceQuery =
  | { readonly type: "typical" | "slow" }
  | { readonly type: "request"; readonly id: number; readonly until: Micros }
  | { readonly type: "message"; readonly id: number };

/**
 * A stretch of time at the callee.
 *
 * - `queued`: The call waits for a thread, or a message waits in a backlog.
 * - `working`: A thread does the node's own work.
 * - `waiting`: The node waits for its own calls, or a store's node waits for its replicas.
 */
export interface Phase {
  readonly type: "queued" | "working" | "waiting";
  readonly start: Micros;
  readonly end: Micros;
}

/**
 * Something notable about a span.
 *
 * - `hit`, `miss`: What a cache or a CDN found.
 * - `redirected`: The caller moved on to another node of the store. Several redirects in a row share one span.
 * - `delivery`: A queue or a log delivers the request's message.
 * - `call-lost`, `reply-lost`: The network dropped a message.
 * - `abandoned`: The callee kept going after the caller had stopped waiting.
 * - `charged-again`: An external service charged the request a second time.
 */
export type Mark =
  | "hit"
  | "miss"
  | "redirected"
  | "delivery"
  | "call-lost"
  | "reply-lost"
  | "abandoned"
  | "charged-again";

/** The user's request, or one attempt on one hop. It lasts for as long as the caller waits. */
export interface Span {
  /** The callee. For the user's request, it's the users' node. */
  readonly node: NodeId;
  /** The caller, or null for the user's request. */
  readonly from: NodeId | null;
  /** The number of its ancestors. */
  readonly depth: number;
  readonly start: Micros;
  readonly end: Micros;
  /** The callee's time, in order. It can go past `end`. Any other time is spent on the way or without an answer. */
  readonly phases: readonly Phase[];
  /** The number of earlier attempts at the same call. */
  readonly retries: number;
  /** It's `open` if the trace ends first, or if the caller crashed while it waited. */
  readonly outcome: "ok" | "failed" | "open";
  /** Why it failed and at which node, which may be several hops away. */
  readonly failure: { readonly reason: Reason; readonly node: NodeId } | null;
  readonly marks: readonly Mark[];
  /** Whether it ends after its parent, as a delivery does, or a call whose caller's caller has timed out. */
  readonly outlives: boolean;
}

export interface RequestTrace {
  readonly request: number;
  readonly operation: Operation;
  /** Every span is followed by its descendants. The first one is the user's request. */
  readonly spans: readonly Span[];
  /** The number of spans that were left out at the end to bound the size. */
  readonly omitted: number;
}
