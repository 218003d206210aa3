/** Follows one request through a replay, and turns what it sees into spans. */
import { logEventMatcher, type Micros, type NodeId, type TraceEvent } from "#sdk";
import { MISS } from "../components/cache.ts";
import type { RequestData } from "../components/users.ts";
import { isBroker, type Kind } from "../design/kinds.ts";
import type { Attempt } from "../parts/attempt.ts";
import type { Incoming, Operation, Result, SandboxMessage } from "../parts/contract.ts";
import type { Probe } from "../parts/probe.ts";
import { REASONS, type LOGS } from "../text.ts";
import type { Mark, Phase, RequestTrace, Span } from "./spans.ts";

const MAX_SPANS = 120;

const logged = logEventMatcher<typeof LOGS>();

/** A span that is being recorded. A moment is undefined until it happens. */
interface Hop {
  readonly node: NodeId;
  readonly from: NodeId | null;
  readonly kind: Kind;
  readonly retries: number;
  readonly start: Micros;
  readonly children: Hop[];
  readonly marks: Set<Mark>;
  /** When a delivery left the backlog. */
  delivered?: Micros;
  arrived?: Micros;
  started?: Micros;
  worked?: Micros;
  replied?: Micros;
  crashed?: Micros;
  end?: Micros;
  outcome: Span["outcome"];
  failure: Span["failure"];
}

export class Recorder implements Probe {
  private root: Hop | null = null;
  private operation: Operation | null = null;
  private readonly hops: Hop[] = [];
  /** The latest hop of each call, by {@link keyOf}. */
  private readonly byCall = new Map<string, Hop>();
  /** The latest hop of each attempt that its caller is still waiting for. */
  private readonly open = new Map<Attempt, Hop>();
  /** The hop that stored each message, by the message's ID. */
  private readonly stored = new Map<number, Hop>();
  /** The hop that a node has most recently finished working on. */
  private lastWorked: Hop | undefined;
  /** The hops that begin in the step that creates the request, before its `call` event is seen. */
  private readonly first: Hop[] = [];

  /** @param now - Returns the replay's time. */
  constructor(
    private readonly request: number,
    private readonly now: () => Micros,
  ) {}

  /** Whether the user or any other caller is still waiting, or the request has yet to begin. */
  get isAwaited(): boolean {
    return this.root?.end === undefined || this.open.size > 0;
  }

  /** When the user got the answer. */
  get answeredAt(): Micros | undefined {
    return this.root?.end;
  }

  /** Whether nothing more can happen: every call has been answered, and no message was left with a queue or a log. */
  get isOver(): boolean {
    return (
      !this.isAwaited &&
      this.hops.every(
        ({ kind, marks, replied, worked, started, crashed, failure }) =>
          !isBroker(kind) &&
          (marks.has("call-lost") ||
            failure?.reason === "breaker-open" ||
            crashed !== undefined ||
            (replied !== undefined && (started === undefined || worked !== undefined))),
      )
    );
  }

  sent(from: NodeId, attempt: Attempt, to: NodeId): void {
    const { call, envelope } = attempt.requester;
    if (call.request !== this.request) return;
    const previous = this.open.get(attempt);
    if (previous) {
      previous.marks.add("redirected");
      previous.end = this.now();
    }
    const { kind } = (attempt.target ?? attempt.route.targets.find(({ id }) => id === to)!).channel
      .config;
    const parent = envelope
      ? this.storer(from, envelope.message.id)
      : this.byCall.get(keyOf(call.from, call.id, from));
    // A delivery's span includes the wait since the message was stored, or since the group's previous delivery.
    const earlier = parent?.children.findLast(
      ({ node }) => envelope?.group === null || node.startsWith(`${envelope?.group}.`),
    );
    const start = envelope ? (earlier?.end ?? parent?.arrived ?? this.now()) : this.now();
    const hop = newHop(to, from, kind, attempt.retries, start);
    if (envelope) {
      hop.marks.add("delivery");
      hop.delivered = this.now();
    }
    (parent?.children ?? this.first).push(hop);
    this.hops.push(hop);
    this.byCall.set(keyOf(from, attempt.id, to), hop);
    this.open.set(attempt, hop);
  }

  ended(attempt: Attempt, result: Result): void {
    const hop = this.open.get(attempt);
    if (hop === undefined) return;
    this.open.delete(attempt);
    this.conclude(hop, result);
    if (result.outcome !== "ok" || attempt.operation.f !== "read") return;
    if (hop.kind === "cache") hop.marks.add(result === MISS ? "miss" : "hit");
    if (hop.kind === "cdn") hop.marks.add(hop.children.length > 0 ? "miss" : "hit");
  }

  started(at: NodeId, call: Incoming): void {
    const hop = this.hopOf(call.from, call, at);
    if (hop) hop.started ??= this.now();
  }

  worked(at: NodeId, call: Incoming): void {
    const hop = this.hopOf(call.from, call, at);
    if (hop === undefined) return;
    hop.worked ??= this.now();
    this.lastWorked = hop;
  }

  /** Receives every trace event of the replay. */
  readonly observe = (event: TraceEvent): void => {
    const { type, time, node } = event;
    if (type === "send" || type === "deliver" || type === "drop") this.observeMessage(event);
    else if (type === "crash") this.crash(node!);
    else if (type === "call" && event.data.op === this.request) {
      this.root = { ...newHop(node!, null, "users", 0, time), children: this.first, arrived: time };
      this.operation = event.data.operation as Operation;
    } else if (type === "return" && event.data.op === this.request && this.root) {
      const { reason, failedAt } = event.data.data as RequestData;
      // When the users' own node crashes, the simulator ends their requests with a reason of its own.
      const known = reason !== null && Object.hasOwn(REASONS, reason) ? reason : "reset";
      this.conclude(this.root, { outcome: event.data.outcome, reason: known, failedAt });
      this.root.replied = time;
    } else if (logged(event, "charged-again")?.data.request === this.request)
      this.lastWorked?.marks.add("charged-again");
  };

  /** Returns the trace up to `now`, or null if the request never began. */
  result(now: Micros): RequestTrace | null {
    const { request, root, operation } = this;
    if (root === null || operation === null) return null;
    const spans = spansOf(root, 0, Infinity, now);
    const omitted = Math.max(0, spans.length - MAX_SPANS);
    return { request, operation, spans: spans.slice(0, MAX_SPANS), omitted };
  }

  private observeMessage(event: Extract<TraceEvent, { type: "send" | "deliver" | "drop" }>): void {
    const message = event.data.message as SandboxMessage;
    if (message.type !== "Call" && message.type !== "Reply") return;
    const { type, time, node, peer } = event;
    const isAtCaller = (type === "deliver") === (message.type === "Reply");
    const hop = isAtCaller ? this.hopOf(node!, message, peer!) : this.hopOf(peer!, message, node!);
    if (hop === undefined) return;
    if (type === "deliver" && message.type === "Call") hop.arrived ??= time;
    else if (type === "send" && message.type === "Reply") hop.replied ??= time;
    else if (type === "drop" && event.data.reason !== "crashed")
      hop.marks.add(message.type === "Call" ? "call-lost" : "reply-lost");
  }

  private crash(node: NodeId): void {
    for (const hop of this.hops)
      if (hop.node === node && hop.arrived !== undefined) hop.crashed ??= this.now();
    for (const [attempt, hop] of this.open) {
      if (hop.from !== node) continue;
      hop.end = this.now();
      this.open.delete(attempt);
    }
  }

  private conclude(hop: Hop, result: Pick<Result, "outcome" | "reason" | "failedAt">): void {
    hop.end = this.now();
    hop.outcome = result.outcome === "ok" ? "ok" : "failed";
    if (result.outcome !== "ok")
      hop.failure = { reason: result.reason!, node: result.failedAt ?? hop.node };
  }

  private hopOf(
    caller: NodeId,
    { id, request }: Pick<Incoming, "id" | "request">,
    callee: NodeId,
  ): Hop | undefined {
    return request === this.request ? this.byCall.get(keyOf(caller, id, callee)) : undefined;
  }

  /** Returns the call that stored a message. A retried call can store several, which are first delivered in order. */
  private storer(broker: NodeId, message: number): Hop | undefined {
    const taken = [...this.stored.values()];
    const calls = this.hops.filter(
      ({ node, failure, marks }) =>
        node === broker &&
        !marks.has("call-lost") &&
        (failure === null || failure.reason === "timeout" || failure.reason === "reset"),
    );
    const hop = this.stored.get(message) ?? calls.find((one) => !taken.includes(one)) ?? calls[0];
    if (hop) this.stored.set(message, hop);
    return hop;
  }
}

function keyOf(caller: NodeId, id: number, callee: NodeId): string {
  return `${caller} ${id} ${callee}`;
}

function newHop(
  node: NodeId,
  from: NodeId | null,
  kind: Kind,
  retries: number,
  start: Micros,
): Hop {
  const marks = new Set<Mark>();
  return { node, from, kind, retries, start, children: [], marks, outcome: "open", failure: null };
}

/** Lists a hop's span and its descendants. `limit` is when its parent ends. */
function spansOf(hop: Hop, depth: number, limit: Micros, now: Micros): Span[] {
  const { node, from, start, retries, outcome, failure } = hop;
  const end = hop.end ?? now;
  const phases = phasesOf(hop, now);
  const marks = [...hop.marks];
  if (outcome === "failed" && phases.some((phase) => phase.end > end)) marks.push("abandoned");
  const outlives = end > limit;
  return [
    { node, from, depth, start, end, phases, retries, outcome, failure, marks, outlives },
    ...withoutRepeatedRedirects(hop.children).flatMap((child) =>
      spansOf(child, depth + 1, end, now),
    ),
  ];
}

function phasesOf(hop: Hop, now: Micros): Phase[] {
  const { start, delivered, arrived, started, worked, replied, crashed, children } = hop;
  const phases: Phase[] = [];
  const add = (type: Phase["type"], from: Micros | undefined, to: Micros | undefined) => {
    const end = Math.min(to ?? now, crashed ?? now);
    if (from !== undefined && end > from) phases.push({ type, start: from, end });
  };
  const hasThreads = THREADED.has(hop.kind);
  if (delivered !== undefined) add("queued", start, delivered);
  if (hasThreads) add("queued", arrived, started ?? replied);
  add("working", started, worked);
  if (isBroker(hop.kind) || (hop.kind === "external" && replied === undefined)) return phases;
  // A worker that acknowledges early still makes its calls afterward.
  const isEarly = replied !== undefined && worked !== undefined && replied < worked;
  add(
    "waiting",
    hasThreads ? worked : arrived,
    isEarly ? (children.at(-1)?.end ?? worked) : replied,
  );
  return phases;
}

const THREADED: ReadonlySet<Kind> = new Set([
  "service",
  "worker",
  "cache",
  "external",
  "sql",
  "quorum",
  "raft",
]);

/** Merges each run of redirects into its first hop, because a search for a leader can take dozens. */
function withoutRepeatedRedirects(hops: readonly Hop[]): Hop[] {
  const merged: Hop[] = [];
  for (const hop of hops) {
    const last = merged.at(-1);
    if (last?.marks.has("redirected") && hop.marks.has("redirected") && last.end === hop.start)
      merged[merged.length - 1] = { ...last, end: hop.end! };
    else merged.push(hop);
  }
  return merged;
}
