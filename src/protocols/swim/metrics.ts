/**
 * Measures how quickly failures are detected and disseminated, and how often live members are accused. Published
 * values appear next to the measurements.
 */
import {
  axis,
  defineChecks,
  errorCount,
  measuredSeries,
  MILLISECOND,
  publishedSeries,
  durationValue,
  computedValue,
  currentMetric,
  metricValue,
  faultInStep,
  formulaNote,
  ruleOn,
  type ObservedEvent,
  type Micros,
  type NodeId,
  type Plot,
  type Series,
  type World,
  type TraceEvent,
} from "#sdk";
import { getContext } from "./selectors.ts";
import { faultAmong } from "./faults.ts";
import type { Status, SwimMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { probeOrder, protocolPeriod, SUSPICION, suspicionPeriods } from "./parameters.ts";
import * as formulas from "./published.ts";

const { defineMetric } = defineChecks<typeof logEvents, SwimMessage>();

// ── The first ping ────────────────────────────────────────────────────────────────────────────────────────────

/** The curve's longest wait, in periods. */
const MAX_PERIODS = 8;

interface FirstPings {
  /** The settings that the measurements depend on. Changing them restarts the measurement. */
  readonly setting: string;
  /** The time from which samples count, once every member is up and probing. */
  readonly since: Micros;
  /** When each member last received a direct ping. */
  readonly pinged: Readonly<Record<NodeId, Micros>>;
  /**
   * Finished waits that aren't counted yet, because others from the same moment might still be running. Each has its
   * start time and its length in periods.
   */
  readonly fresh: readonly (readonly [at: Micros, periods: number])[];
  /** Entry i is the number of waits that took i + 1 periods. */
  readonly waits: readonly number[];
  /** When the latest ping was counted, or null if none was. */
  readonly latest: Micros | null;
  /** The first fault during the measurement, or null. A fault can change whom the members ping, and when. */
  readonly fault: string | null;
}

/** A wait is counted this many periods after it began. Counting sooner would leave out the long ones. */
const ENDED = 10;

function settingOf({ settings: { parameters } }: World): string {
  return [parameters["period"], parameters["order"]].join(" ");
}

/**
 * Measures how long a member would wait for its next ping if it crashed right now. Every member is sampled once per
 * period while all of them are up, so no real crash is needed.
 */
export const firstPings = defineMetric<FirstPings>({
  id: "first-ping",
  start: measureFromNow,
  on: {
    intervention(before, event, world) {
      const state = settingOf(world) === before.setting ? before : measureFromNow(world);
      const fault =
        state.fault ?? faultInStep([event], world, () => faultAmong(world, world.nodes));
      return fault === state.fault ? state : { ...state, fault };
    },
    crash: restartSampling,
    pause: restartSampling,
    restart: restartSampling,
    resume: restartSampling,
    send: {
      Ping: (state, ping, { peer, time }, world) =>
        ping.for === null ? pingTo(state, peer, time, world) : state,
    },
  },
  measuredAt: ({ latest }) => latest,
  read({ waits, fault }, world) {
    const n = world.nodes.length;
    const count = sumOf(waits);
    const sum = sumOf(waits.map((count, i) => (i + 1) * count));
    const expected =
      probeOrder(world.settings) === "random"
        ? formulas.expectedFirstDetection(n)
        : formulas.expectedRoundRobin(n);
    const wait = (periods: number) =>
      count === 0 ? null : periods * protocolPeriod(world.settings);
    return [
      durationValue("first-ping", "wait for next ping", wait(sum / count)),
      computedValue(
        "first-ping-published",
        "published",
        count === 0 ? null : ms(wait(expected)!),
        fault,
        { unit: "ms" },
      ),
    ];
  },
  plots: ({ waits, fault }, world) => [checkedPlot(distribution(waits, world), fault)],
});

/** Replaces a plot's published curves with a note if one of their assumptions fails. */
function checkedPlot(plot: Plot, fault: string | null): Plot {
  if (fault === null) return plot;
  const series = plot.series.filter(({ kind }) => kind === "measured");
  return { ...plot, series, note: formulaNote(fault) };
}

function sumOf(counts: readonly number[]): number {
  return counts.reduce((sum, count) => sum + count, 0);
}

function measureFromNow(world: World): FirstPings {
  // A member that boots now starts probing within one period.
  const since = world.time + protocolPeriod(world.settings);
  return {
    setting: settingOf(world),
    since,
    pinged: {},
    fresh: [],
    waits: [],
    latest: null,
    fault: null,
  };
}

/** Restarts the sampling after a member stops or returns, but keeps the earlier measurements. */
function restartSampling(
  { waits, latest, fault }: FirstPings,
  _: unknown,
  world: World,
): FirstPings {
  return { ...measureFromNow(world), waits, latest, fault };
}

/** Ends the wait for every sample taken since the last ping to this member. */
function pingTo(state: FirstPings, to: NodeId, time: Micros, world: World): FirstPings {
  const period = protocolPeriod(world.settings);
  if (time < state.since || world.nodes.some(({ status }) => status !== "up")) return state;
  const from = Math.max(state.since - 1, state.pinged[to] ?? 0);
  const fresh = [...state.fresh];
  for (let at = Math.floor(from / period) * period + period; at < time; at += period)
    fresh.push([at, Math.ceil((time - at) / period)]);
  const isOver = ([at]: FirstPings["fresh"][number]): boolean => at < time - ENDED * period;
  const waits = [...state.waits];
  for (const [, periods] of fresh.filter(isOver)) {
    while (waits.length < periods) waits.push(0);
    waits[periods - 1]!++;
  }
  return {
    ...state,
    latest: time,
    pinged: { ...state.pinged, [to]: time },
    fresh: fresh.filter((entry) => !isOver(entry)),
    waits,
  };
}

function distribution(waits: readonly number[], world: World): Plot {
  const n = world.nodes.length;
  const count = sumOf(waits);
  const shares = (share: (period: number) => number): Series["points"] =>
    Array.from({ length: MAX_PERIODS }, (_, i) => [i + 1, hundredths(100 * share(i + 1))]);
  return {
    id: "first-ping",
    title: "Periods until a member is pinged",
    x: axis("periods"),
    y: axis("samples", { unit: "%", from: 0 }),
    series: [
      measuredSeries(
        "measured",
        "measured",
        "bars",
        count === 0 ? [] : shares((period) => (waits[period - 1] ?? 0) / count),
      ),
      publishedSeries(
        "random",
        "random: geometric (§3.1)",
        "points",
        shares((period) => formulas.geometricShare(n, period)),
      ),
      publishedSeries(
        "round-robin",
        "round robin (§4.3)",
        "line",
        shares((period) => formulas.roundRobinShare(n, period)),
      ),
    ],
  };
}

function hundredths(value: number): number {
  return Math.round(100 * value) / 100;
}

// ── Detecting a crash ─────────────────────────────────────────────────────────────────────────────────────────

/** When each member found out, in µs after the crash and in chronological order. */
type Times = ReadonlyMap<NodeId, Micros>;

interface Failure {
  readonly member: NodeId;
  readonly at: Micros;
  readonly suspected: Times;
  readonly confirmed: Times;
  /** The first other fault or change of settings since the crash, or null. The published curves assume none. */
  readonly fault: string | null;
}

interface Failures {
  /** The last crash. */
  readonly last: Failure | null;
  /** Suspicions of members that hadn't crashed, counted only at the member that started them. */
  readonly falseSuspicions: number;
  /** Each member and life that was declared failed without a crash. Several members can declare the same one. */
  readonly evicted: ReadonlySet<string>;
}

/**
 * Returns a handler that records a suspicion or confirmation. If its subject is alive and `counts` is set, it
 * records a mistake.
 */
const knows =
  (what: "suspected" | "confirmed", counts = false) =>
  (
    state: Failures,
    { member }: { readonly member: NodeId },
    { node, time }: ObservedEvent<"log">,
    world: World,
  ): Failures => {
    const { last } = state;
    if (world.node(member).status !== "crashed") {
      if (!counts) return state;
      if (what === "suspected") return { ...state, falseSuspicions: state.falseSuspicions + 1 };
      const life = getContext(world.node(node))?.members[member]?.life;
      return { ...state, evicted: new Set(state.evicted).add(`${member}.${life}`) };
    }
    if (last?.member !== member || last[what].has(node)) return state;
    const times = new Map(last[what]).set(node, time - last.at);
    return { ...state, last: { ...last, [what]: times } };
  };

/** Measures when the last crash was first suspected and when everyone confirmed it, and counts false accusations. */
export const failures = defineMetric<Failures>({
  id: "failures",
  start: () => ({ last: null, falseSuspicions: 0, evicted: new Set() }),
  on: {
    crash: (state, { node, time }) => ({
      ...state,
      last: { member: node, at: time, suspected: new Map(), confirmed: new Map(), fault: null },
    }),
    log: {
      suspects: knows("suspected", true),
      "hears-suspicion": knows("suspected"),
      confirms: knows("confirmed", true),
      "hears-failure": knows("confirmed"),
    },
  },
  step(state, { events }, world) {
    const { last } = state;
    if (last === null || last.fault !== null) return state;
    const fault = faultSince(last, events, world);
    return fault === null ? state : { ...state, last: { ...last, fault } };
  },
  read({ last, falseSuspicions, evicted }, world) {
    return [
      durationValue("noticed", "crash suspected", timesOf(last?.suspected)[0] ?? null),
      durationValue("confirmed", "declared failed by all", last && confirmedByAll(last, world)),
      errorCount("false-suspicions", "falsely suspected", falseSuspicions),
      errorCount("false-confirmations", "falsely declared failed", evicted.size),
    ];
  },
  plots: ({ last }, world) =>
    [spread(last, world), timeoutPlot(last, world)].map((plot) =>
      checkedPlot(plot, last?.fault ?? null),
    ),
});

function faultSince(
  { member, confirmed }: Failure,
  events: readonly TraceEvent[],
  world: World,
): string | null {
  const isSetting = (event: TraceEvent) =>
    event.type === "intervention" && ["set", "rule"].includes(event.data.what.type);
  if (events.some(isSetting)) return "the settings changed after the crash";
  if (confirmed.size === world.nodes.length - 1) return null;
  return faultInStep(events, world, () => {
    if (!ruleOn(world.settings, SUSPICION)) return "suspicion is off";
    if (world.node(member).status !== "crashed") return `${member} is back`;
    return faultAmong(
      world,
      world.nodes.filter(({ spec }) => spec.id !== member),
    );
  });
}

/** Returns how long it took until every member that isn't down had confirmed the crash, or null if one hasn't. */
function confirmedByAll({ member, confirmed }: Failure, { nodes }: World): Micros | null {
  const isUnaware = nodes.some(
    ({ spec: { id }, status }) => id !== member && status !== "crashed" && !confirmed.has(id),
  );
  return isUnaware ? null : (timesOf(confirmed).at(-1) ?? null);
}

function timesOf(times: Times | undefined): readonly Micros[] {
  return [...(times?.values() ?? [])];
}

/** The number of periods that the infection curve covers. */
const SPREADING = 8;

/** Returns points of (ms since the crash, members that know), or none before the first crash. */
function stepsOf(times: Times | undefined): Series["points"] {
  if (!times) return [];
  return [[0, 0], ...timesOf(times).map((time, i) => [ms(time), i + 1] as const)];
}

const ms = (time: Micros): number => Math.round(time / MILLISECOND);

function spread(last: Failure | null, world: World): Plot {
  const n = world.nodes.length;
  const period = protocolPeriod(world.settings);
  const [first] = timesOf(last?.suspected);
  const model = Array.from({ length: 4 * SPREADING + 1 }, (_, i): readonly [number, number] => {
    return [ms((first ?? 0) + (i / 4) * period), hundredths(formulas.infectedAfter(n - 1, i / 4))];
  });
  return {
    id: "spread",
    title: "How news of the last crash spreads",
    x: axis("time since the crash", { unit: "ms", from: 0 }),
    y: axis("members that have heard", { from: 0, to: n - 1 }),
    series: [
      measuredSeries("suspected", "measured", "steps", stepsOf(last?.suspected)),
      publishedSeries(
        "model",
        "the paper’s infection model (§4.1)",
        "line",
        first === undefined ? [] : model,
      ),
    ],
  };
}

function timeoutPlot(last: Failure | null, world: World): Plot {
  const { settings } = world;
  const n = world.nodes.length;
  const mark = (id: string, label: string, periods: number): Series => {
    const [first = 0] = timesOf(last?.suspected);
    const at = ms(first + periods * protocolPeriod(settings));
    const line = [
      [at, 0],
      [at, n - 1],
    ] as const;
    return publishedSeries(id, label, "line", last === null ? [] : line);
  };
  return {
    id: "patience",
    title: "Time to declare the last crash",
    x: axis("time since the crash", { unit: "ms", from: 0 }),
    y: axis("members that declared it", { from: 0, to: n - 1 }),
    series: [
      measuredSeries("confirmed", "measured", "steps", stepsOf(last?.confirmed)),
      mark("timeout", "first suspicion expires", suspicionPeriods(settings, n)),
      mark("memberlist", "memberlist (multiplier 4)", formulas.memberlistSuspicion(4, n)),
    ],
  };
}

/** Counts the running members that another running member lists as suspected or as failed. */
export const misjudged = currentMetric("misjudged", ({ nodes }) => {
  const running = nodes.flatMap((node) => (node.status === "up" ? (getContext(node) ?? []) : []));
  const listedAs = (status: Status): number =>
    running.filter(({ id }) => running.some(({ members }) => members[id]?.status === status))
      .length;
  return [
    metricValue("live-suspects", "running but suspected", listedAs("suspect")),
    metricValue("live-failed", "running but listed as failed", listedAs("confirm")),
  ];
});
