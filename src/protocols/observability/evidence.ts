/** Collects the facts for the picture of the shop. The evidence on its board is only what the services have reported. */
import {
  contextOf,
  figureMetric,
  maxLatency,
  MILLISECOND,
  nodeSelectors,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { finishedTraces, spansInFlight } from "./close-ups.ts";
import { burnRate, latestLines, total, type Collector, type Trace } from "./collector.ts";
import { latestTrace, panel } from "./dashboard.ts";
import type { Service } from "./service.ts";
import { CALLS, EMBLEMS, FRONT, SERVICES } from "./shop.ts";
import { formatId, isBad, rateIn, traceInk } from "./telemetry.ts";
import { logTexts } from "./text.ts";

/** An interval, in milliseconds since the trace's start. */
type Interval = readonly [from: number, to: number];

/** One service's spans in a trace. */
export interface Track {
  readonly service: NodeId;
  /** The last two digits of the first span's ID, and of its parent's. */
  readonly spanId: string;
  readonly parentId: string | null;
  readonly spans: readonly Interval[];
  /** The parts of those spans that a child span covers. */
  readonly waits: readonly Interval[];
  readonly ms: number;
  readonly selfMs: number;
  readonly failed: boolean;
}

export interface Timeline {
  readonly kind: "good" | "bad";
  /** The trace's ID, or null if the collector has no such trace. */
  readonly id: string | null;
  readonly tracks: readonly Track[];
  /** Whether this trace took the place of a less complete one on the board. */
  readonly isReplacement?: boolean;
}

export type Outcome = "good" | "slow" | "failed";

/** The number of recent orders, how many of them were bad, and how many of the bad ones failed. */
export type Tally = Readonly<Record<"orders" | "bad" | "failed", number>>;

/** A trace's ID, and the value that decides its color. */
export interface Tag {
  readonly id: string;
  readonly ink: string;
}

export type Evidence = Readonly<
  | { type: "none"; reason: string }
  | { type: "notes"; tracks: readonly Track[]; hasTags: boolean; tag: Tag | null }
  | { type: "timelines"; timelines: readonly Timeline[]; showsSelfTime: boolean }
  | (Tally & { type: "budget"; rate: number; showsRate: boolean })
  | (Tally & { type: "sampled"; kept: number })
  | { type: "counts"; counter: "calls" | "errors"; counts: readonly number[] }
  | { type: "logs"; lines: readonly (Tag & { service: NodeId; text: string; isCause: boolean })[] }
>;

/** The way from a caller to the service that it calls. */
export interface Road {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly latency: Micros;
}

/** What a service is doing for its latest request. */
export type Activity = "working" | "waiting";

export interface Shop {
  readonly services: readonly {
    readonly id: NodeId;
    readonly emblem: string;
    readonly calls: readonly NodeId[];
  }[];
  readonly evidence: Evidence;
  readonly isLab: boolean;
  /** Whether the customers keep ordering, as opposed to placing one scripted order. */
  readonly hasTraffic: boolean;
  /** The service that really has the bug. The picture reveals it only after an accusation. */
  readonly buggy: NodeId | null;
  readonly rolledBack: NodeId | null;
  /** The sampling rate and the roads, if the learner can change them. */
  readonly rate?: number;
  readonly roads?: readonly Road[];
  /** What each busy service is doing, if the picture follows a single order. */
  readonly activities?: Readonly<Record<NodeId, Activity>>;
}

/** How the collector sorted the latest spans into traces. */
export interface Pieces {
  readonly services: Shop["services"];
  readonly evidence: {
    readonly traces: readonly (Tag & { tracks: readonly Track[] })[];
    /** The spans that are still on their way. */
    readonly incoming: readonly (Tag & { service: NodeId })[];
  };
}

/** The lengths of the two spans that Web waits for, in milliseconds. */
export type Calls = Readonly<Record<"cart" | "pay", number>>;

export const toMs = (time: Micros) => Math.round(time / MILLISECOND);
const lengthOf = (intervals: readonly Interval[]) =>
  intervals.reduce((sum, [from, to]) => sum + to - from, 0);

const shorten = (id: number) => formatId(id).slice(-2);

export function tracksOf(trace: Trace): Track[] {
  const origin = Math.min(...trace.map(({ start }) => start));
  return SERVICES.flatMap((service) => {
    const own = trace.filter((span) => span.service === service);
    if (own.length === 0) return [];
    const spans = own.map(({ start, duration }): Interval => [
      toMs(start - origin),
      toMs(start - origin) + toMs(duration),
    ]);
    const waits = own.flatMap(({ span, start, duration }) => {
      // A child can outlast a parent that timed out.
      const within = (time: Micros) =>
        toMs(Math.min(start + duration, Math.max(start, time)) - origin);
      return trace
        .filter(({ parent }) => parent === span)
        .map((child): Interval => [within(child.start), within(child.start + child.duration)]);
    });
    const ms = lengthOf(spans);
    const first = own[0]!;
    return {
      service,
      spanId: shorten(first.span),
      parentId: first.parent === null ? null : shorten(first.parent),
      spans,
      waits,
      ms,
      selfMs: ms - lengthOf(waits),
      failed: own.some(({ failed }) => failed),
    };
  });
}

export const services = SERVICES.map((id) => ({ id, emblem: EMBLEMS[id]!, calls: CALLS[id]! }));

const caseIn = (world: World) => ({
  services,
  hasTraffic: world.settings.parameters["workload"] !== "off",
  buggy: SERVICES.find((id) => world.node(id).spec.config) ?? null,
  rolledBack: SERVICES.find((id) => id === world.settings.parameters["culprit"]) ?? null,
});

const shopWith = (
  id: string,
  title: string,
  evidenceOf: (ops: Collector, world: World) => Evidence,
  settingsOf?: (world: World) => Pick<Shop, "rate" | "roads" | "activities">,
) =>
  panel(id, (ops, world): Illustration<Shop> => ({
    type: "illustration",
    name: "observability/shop",
    title,
    facts: {
      ...caseIn(world),
      evidence: evidenceOf(ops, world),
      isLab: false,
      ...settingsOf?.(world),
    },
  }));

const timelineOf = (kind: Timeline["kind"], trace: Trace | undefined): Timeline => ({
  kind,
  id: trace ? formatId(trace[0]!.trace) : null,
  tracks: tracksOf(trace ?? []),
});

const timelinesOf =
  (kinds: readonly Timeline["kind"][], showsSelfTime = false) =>
  (ops: Collector): Evidence => ({
    type: "timelines",
    showsSelfTime,
    timelines: kinds.map((kind) => timelineOf(kind, latestTrace(ops, kind))),
  });

/** Returns the oldest bad trace, so that the evidence holds still during a case. Only a trace with more spans replaces it. */
function pinnedTraceOf({ traces }: Collector): Evidence {
  const bad = traces.filter((trace) => trace.some((span) => span.service === FRONT && isBad(span)));
  const [pinned] = bad.toSorted((a, b) => b.length - a.length);
  return {
    type: "timelines",
    showsSelfTime: false,
    timelines: [{ ...timelineOf("bad", pinned), isReplacement: pinned !== bad[0] }],
  };
}

export const tallyOf = (ops: Collector): Tally => ({
  orders: total(ops, FRONT, "calls"),
  bad: total(ops, FRONT, "bad"),
  failed: total(ops, FRONT, "errors"),
});

const budgetOf =
  (topic: "slo" | "burn") =>
  (ops: Collector): Evidence => ({
    type: "budget",
    ...tallyOf(ops),
    rate: burnRate(ops) ?? 0,
    showsRate: topic === "burn",
  });

const countsOf =
  (counter: "calls" | "errors") =>
  (ops: Collector): Evidence => ({
    type: "counts",
    counter,
    counts: SERVICES.map((id) => total(ops, id, counter)),
  });

export const tagOf = (trace: number): Tag => ({ id: formatId(trace), ink: traceInk(trace) });

const piecesOf = (ops: Collector, world: World): Pieces["evidence"] => ({
  incoming: spansInFlight(world)
    .slice(0, SERVICES.length)
    .map(({ trace, service }) => ({ ...tagOf(trace), service })),
  traces: finishedTraces(ops, world).map((trace) => ({
    ...tagOf(trace[0]!.trace),
    tracks: tracksOf(trace),
  })),
});

/** Returns the latest reports. The first scene comes before trace IDs, and only a note about a span shows one. */
const notesOf =
  (topic: "reports" | "tags" | "spans") =>
  ({ traces }: Collector): Evidence => {
    const spans = traces.slice(-SERVICES.length).flat();
    const tag = topic === "spans" && spans[0] ? tagOf(spans[0].trace) : null;
    return { type: "notes", tracks: tracksOf(spans), hasTags: topic !== "reports", tag };
  };

const withRate = ({ settings }: World) => ({ rate: rateIn(settings) });

function withActivities(world: World) {
  const activities: Record<NodeId, Activity> = {};
  for (const id of SERVICES) {
    const job = contextOf<Service>(world.node(id))?.jobs.at(-1);
    // Until its first call, a job awaits the timer that is named after its own span.
    if (job) activities[id] = job.awaits === job.context.span ? "working" : "waiting";
  }
  return { activities };
}

function withRoads(world: World) {
  const roadsTo = (from: NodeId, to: NodeId): Road[] => {
    const { conditions } = world.network.link(world.node(from).index, world.node(to).index)!;
    const road = { from, to, latency: maxLatency(conditions.latency) };
    return [road, ...CALLS[to]!.flatMap((next) => roadsTo(to, next))];
  };
  return { roads: roadsTo("c1", FRONT) };
}

const collectors = nodeSelectors<Collector>("collector");

/** Returns the latest bad trace while orders are going wrong, and otherwise the latest good one. */
function currentEvidence(world: World): Evidence {
  const ops = collectors.getContext(collectors.one(world));
  if (!ops) return { type: "none", reason: "No one is reading the reports." };
  if (total(ops, FRONT, "calls") === 0)
    return { type: "none", reason: `No orders reported by ${FRONT} in the last 10 seconds.` };
  return timelinesOf([total(ops, FRONT, "bad") > 0 ? "bad" : "good"])(ops);
}

function callsOf(ops: Collector): Calls {
  const tracks = tracksOf(latestTrace(ops, "good") ?? []);
  const msOf = (id: NodeId) => tracks.find(({ service }) => service === id)?.ms ?? 0;
  return { cart: msOf("cart"), pay: msOf("pay") };
}

export const pictures = [
  panel("parallel", (ops): Illustration<Calls> => ({
    type: "illustration",
    name: "observability/parallel",
    title: "What if this order’s calls ran in parallel?",
    facts: callsOf(ops),
  })),
  figureMetric("targets", (): Illustration<null> => ({
    type: "illustration",
    name: "observability/targets",
    title: "Worth waking up? Set a target for good orders",
    facts: null,
  })),
  figureMetric("labels", (): Illustration<null> => ({
    type: "illustration",
    name: "observability/labels",
    title: "Which orders does the bug hit?",
    facts: null,
  })),
  figureMetric("pager", (): Illustration<null> => ({
    type: "illustration",
    name: "observability/pager",
    title: "Worth waking up? A month’s bugs, by burn rate",
    facts: null,
  })),
  figureMetric("free-play", (world): Illustration<Shop> => ({
    type: "illustration",
    name: "observability/shop",
    title: "What do the reports say?",
    facts: { ...caseIn(world), evidence: currentEvidence(world), isLab: true },
  })),
  shopWith("reports", "Follow the order", notesOf("reports"), withActivities),
  shopWith("notes", "Follow the order", notesOf("tags"), withActivities),
  shopWith("spans", "Follow the order", notesOf("spans"), withActivities),
  shopWith("slo", "Worth waking up? The 99% target allows 1% bad", budgetOf("slo")),
  shopWith("budget", "Worth waking up? See how long the budget lasts", budgetOf("burn")),
  shopWith("sampled", "Which orders leave a trace?", (ops) => ({
    type: "sampled",
    ...tallyOf(ops),
    kept: ops.traces.filter((trace) => trace.some(isBad)).length,
  })),
  shopWith("good-trace", "One order’s timeline", timelinesOf(["good"])),
  shopWith("bad-trace", "Who did it?", pinnedTraceOf),
  shopWith("both", "A good order and a bad one", timelinesOf(["good", "bad"])),
  shopWith("self-time", "Working or waiting?", timelinesOf(["bad"], true)),
  shopWith("errors", "Errors in the last 10 seconds", countsOf("errors")),
  shopWith("calls", "Calls in the last 10 seconds", countsOf("calls")),
  shopWith("log-lines", "Where do the logs lead?", (ops) => ({
    type: "logs",
    lines: latestLines(ops)
      .toSorted((a, b) => a.at - b.at)
      .map(({ trace, node, text }) => ({
        ...tagOf(trace),
        service: node,
        text,
        isCause: text === logTexts.bug,
      })),
  })),
  panel("pieces", (ops, world): Illustration<Pieces> => ({
    type: "illustration",
    name: "observability/pieces",
    title: "Spans in the latest traces",
    facts: { services, evidence: piecesOf(ops, world) },
  })),
  shopWith("last-case", "Who did it?", pinnedTraceOf, withRate),
  shopWith("roads", "How long does each call travel?", timelinesOf(["bad"], true), withRoads),
];
