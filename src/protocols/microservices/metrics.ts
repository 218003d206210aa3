/** Measures the outcomes of requests and how long the payment service is unreachable. */
import {
  axis,
  defineChecks,
  measuredSeries,
  publishedSeries,
  SECOND,
  percentValue,
  faultSince,
  formatSeconds,
  formulaNote,
  isDisturbance,
  slidingWindow,
  totalsAt,
  trackFault,
  withSample,
  type Card,
  type Illustration,
  type Micros,
  type TableRow,
  type World,
  type LastFault,
  type SlidingWindow,
} from "#sdk";
import { checkoutFault, roundTrip } from "./progress.ts";
import { disciplineOf, SERVICE_TIME } from "./services.ts";
import { rateOf, threadsOf, timeoutOf } from "./settings.ts";
import { inTime } from "./theory.ts";

const { defineMetric } = defineChecks();

const row = (label: string, ...cells: readonly (string | number)[]): TableRow => ({
  label,
  cells: cells.map((cell) => ({ text: String(cell) })),
});

const NONE = { paid: 0, order: 0, recommendations: 0, bestsellers: 0, page: 0 };

/** The percentages cover this much time. */
const RECENT = 10 * SECOND;

interface Outcomes {
  /** Successes by their value, and failures by their operation. */
  readonly counts: typeof NONE;
  /** One sample per order: 1 if it was paid. */
  readonly orders: SlidingWindow;
  /** One sample per page: 1 if it showed the fallback. */
  readonly pages: SlidingWindow;
}

export const outcomes = defineMetric<Outcomes>({
  id: "outcomes",
  start: () => ({ counts: NONE, orders: slidingWindow(RECENT), pages: slidingWindow(RECENT) }),
  on: {
    return({ counts, orders, pages }, { time, data: { value, operation } }) {
      const key = (value ?? operation.f) as keyof typeof NONE;
      const isOrder = operation.f === "order";
      return {
        counts: { ...counts, [key]: counts[key] + 1 },
        orders: isOrder ? withSample(orders, time, Number(key === "paid")) : orders,
        pages: isOrder ? pages : withSample(pages, time, Number(key === "bestsellers")),
      };
    },
  },
  measuredAt: ({ orders, pages }) => Math.max(orders.latest ?? 0, pages.latest ?? 0) || null,
  staleAfter: RECENT,
  read({ orders, pages }, world) {
    const [paid, fallback] = [totalsAt(orders, world.time), totalsAt(pages, world.time)];
    // An order that has waited for a whole window counts as failed, or a long timeout would hide an outage.
    const stuck = world
      .node("shop")
      .calls.filter(
        ({ operation, began }) => operation.f === "order" && world.time - began > RECENT,
      );
    return [
      percentValue("paid", "orders completed", paid.sum, paid.count + stuck.length, {
        kind: "availability",
        tone: (percent) => (percent < 50 ? "bad" : percent > 90 ? "good" : "plain"),
      }),
      percentValue("fallback", "page views with fallback", fallback.sum, fallback.count),
    ];
  },
  figure: ({ counts: { paid, order, recommendations, bestsellers, page } }) => ({
    type: "table",
    title: "What customers got",
    columns: ["served", "fallback", "failed"],
    rows: [row("orders", paid, "–", order), row("page views", recommendations, bestsellers, page)],
  }),
});

/** The orders that end within this many seconds are one point of the curve. */
const SPAN = 20;
/** The table sums up this many spans. */
const LAST = 5;

interface Goodput {
  /** Keyed by the second at which the span ends. */
  readonly spans: Readonly<Record<number, { readonly paid: number; readonly all: number }>>;
  readonly latest: Micros | null;
  readonly fault: LastFault | null;
  /** The inputs of the formula, and when they last changed. */
  readonly inputs: string;
  readonly since: Micros;
}

/** Returns the spans with their times in seconds. The present one is included once it's half over, to limit its noise. */
function spansUntil({ spans }: Goodput, { time }: World) {
  const now = Math.round(time / SECOND);
  return Object.entries(spans)
    .map(([end, counts]) => ({
      ...counts,
      from: Number(end) - SPAN,
      to: Math.min(now, Number(end)),
    }))
    .filter(({ from, to }) => to - from >= SPAN / 2);
}

const inputsOf = (world: World): string =>
  JSON.stringify([
    rateOf(world.settings, "orders"),
    threadsOf(world.settings),
    timeoutOf(world.settings),
    disciplineOf(world.settings),
    roundTrip(world, "stock"),
    roundTrip(world, "pay"),
  ]);

function inTimeAt(service: "stock" | "pay", world: World): number | null {
  const { settings } = world;
  const mean = SERVICE_TIME[service];
  const timeout = Math.max(0, timeoutOf(settings) - roundTrip(world, service));
  return inTime(
    (rateOf(settings, "orders") * mean) / SECOND,
    timeout / mean,
    disciplineOf(settings),
  );
}

/** The formula is about pay alone, so at least this fraction of the orders has to get past stock. */
const PAST_STOCK = 0.995;

/** Returns the percentage of orders that theory expects in time from `from` on, or the assumption that fails. */
function expected({ fault, since }: Goodput, from: Micros, world: World): number | string {
  const clause = faultSince(fault, from);
  if (clause !== null) return clause;
  if (threadsOf(world.settings) < Infinity)
    return "the thread limit keeps some orders from reaching the payment service";
  if (since > from) return `the settings or the network changed at ${formatSeconds(since)}`;
  const part = inTimeAt("pay", world);
  if (part === null)
    return "it doesn’t cover dropping expired requests, or a limit on a newest-first queue";
  return inTimeAt("stock", world)! < PAST_STOCK
    ? "some orders already fail the inventory check"
    : Math.round(100 * part);
}

export const goodput = defineMetric<Goodput>({
  id: "goodput",
  start: (world) => ({ spans: {}, latest: null, fault: null, inputs: inputsOf(world), since: 0 }),
  on: {
    return(state, { time, data: { operation, outcome } }) {
      if (operation.f !== "order") return state;
      const end = SPAN * Math.ceil(time / SECOND / SPAN);
      const { paid, all } = state.spans[end] ?? { paid: 0, all: 0 };
      const span = { paid: paid + (outcome === "ok" ? 1 : 0), all: all + 1 };
      return { ...state, spans: { ...state.spans, [end]: span }, latest: time };
    },
  },
  step(state, step, world) {
    const fault = trackFault(state.fault, step, world, checkoutFault);
    const inputs = step.events.some(isDisturbance) ? inputsOf(world) : state.inputs;
    if (inputs !== state.inputs) return { ...state, fault, inputs, since: world.time };
    return fault === state.fault ? state : { ...state, fault };
  },
  measuredAt: ({ latest }) => latest,
  staleAfter: SPAN * SECOND,
  read: () => [],
  figure(state, world) {
    const spans = spansUntil(state, world);
    if (spans.length === 0) return null;
    const { to, from: lastBegan } = spans.at(-1)!;
    const from = Math.max(0, lastBegan - (LAST - 1) * SPAN);
    const last = spans.filter((span) => span.from >= from);
    const sum = (what: "paid" | "all") => last.reduce((total, span) => total + span[what], 0);
    const computed = expected(state, from * SECOND, world);
    const percent = Math.round((100 * sum("paid")) / sum("all"));
    const rows = [row(`measured, last ${to - from} s`, `${percent}%`)];
    const table = { type: "table", title: "Success rate", rows } as const;
    if (typeof computed === "string") return { ...table, note: formulaNote(computed) };
    return { ...table, rows: [...rows, row("computed, long run", `${computed}%`)] };
  },
  plots(state, world) {
    const spans = spansUntil(state, world);
    const points = spans.map(({ to, paid, all }) => [to, Math.round((100 * paid) / all)] as const);
    // The computed line covers only the spans that began after the last fault or change.
    const from = Math.max(state.since, state.fault?.ended ?? 0);
    const computed = expected(state, from, world);
    const series = [measuredSeries("run", "this run", "line", points)];
    const x = axis("seconds", { from: 0 });
    const y = axis("orders", { unit: "%", from: 0, to: 100 });
    const plot = { id: "in-time", title: "Orders completed in time", x, y, series };
    if (typeof computed === "string") return [{ ...plot, note: formulaNote(computed) }];
    const level = spans
      .filter((span) => span.from * SECOND >= from)
      .map(({ to }) => [to, computed] as const);
    return [{ ...plot, series: [...series, publishedSeries("theory", "computed", "line", level)] }];
  },
});

/** The nodes that have been unreachable since `since`, and the downtime before that, in simulated µs. */
interface Downtime extends Readonly<Record<"since" | "pay" | "bus" | "either", Micros>> {
  readonly down: readonly string[];
}

function upTo({ down, since, pay, bus, either }: Downtime, time: Micros): Downtime {
  const lost = (...nodes: readonly string[]) =>
    nodes.some((node) => down.includes(node)) ? time - since : 0;
  return {
    down,
    since: time,
    pay: pay + lost("pay"),
    bus: bus + lost("bus"),
    either: either + lost("pay", "bus"),
  };
}

const percentOf = (up: number): string => `${(100 * up).toFixed(2)}%`;

function availabilityCard(title: string, emblem: string, up: number): Card {
  const hours = (1 - up) * 365 * 24;
  const text = hours < 1 ? `${Math.round(60 * hours)} min` : `${hours.toFixed(1)} h`;
  const tokens = [{ text: `${text} down`, severity: hours < 1 ? "good" : "bad" } as const];
  return {
    title,
    emblem,
    tone: "follower",
    tokens: [{ text: percentOf(up) }, ...tokens],
    tokensPerLine: 1,
  };
}

/** Returns whether a node is crashed or paused, or can't exchange messages with its caller. */
function isUnreachable(world: World, id: string, caller: string): boolean {
  const [node, from] = [world.node(id), world.node(caller)];
  const links = [
    world.network.link(from.index, node.index)!,
    world.network.link(node.index, from.index)!,
  ];
  return (
    node.status !== "up" ||
    links.some(({ cut, held, conditions }) => cut || held || conditions.loss === 1)
  );
}

const hasBus = ({ settings }: World): boolean => settings.parameters["wiring"] === "bus";

/** Outages count as correlated if the product rule is off by more than this fraction of the measured downtime. */
const CORRELATED = 0.1;

export const availability = defineMetric<Downtime>({
  id: "availability",
  current: true,
  start: () => ({ down: [], since: 0, pay: 0, bus: 0, either: 0 }),
  step(before, { events }, world) {
    if (!events.some(isDisturbance)) return before;
    const callers = hasBus(world) ? { pay: "bus", bus: "shop" } : { pay: "shop" };
    const down = Object.entries(callers).filter(([id, caller]) => isUnreachable(world, id, caller));
    return { ...upTo(before, world.time), down: down.map(([id]) => id) };
  },
  read: () => [],
  figure(before, world) {
    const { time } = world;
    const up = (what: "pay" | "bus" | "either") => 1 - upTo(before, time)[what] / Math.max(1, time);
    const cards = [availabilityCard("pay", "credit-card", up("pay"))];
    const figure = {
      type: "cards",
      title: "Availability, and downtime per year",
      rows: [{ cards }],
    } as const;
    if (!hasBus(world)) return figure;
    const product = up("pay") * up("bus");
    const isCorrelated = Math.abs(product - up("either")) > CORRELATED * (1 - up("either"));
    cards.push(
      { ...availabilityCard("bus", "bus", up("bus")), link: { sign: "×" } },
      {
        ...availabilityCard("A call", "shopping-cart", up("either")),
        link: { sign: isCorrelated ? "≠" : "=" },
      },
    );
    return isCorrelated
      ? { ...figure, below: formulaNote("the outages of pay and the bus aren’t independent") }
      : figure;
  },
});

/** The fractions of the time that Payments, the bus, and both of them were up. */
export type Uptime = Readonly<Record<"pay" | "bus" | "both", number>>;

/** Returns a metric that supplies the measured uptimes to a drawing. */
const uptimePicture = (
  id: string,
  drawing: Pick<Illustration, "name" | "title">,
): typeof availability => ({
  ...availability,
  id,
  figure(before, world): Illustration<Uptime> | null {
    if (!hasBus(world)) return null;
    const { pay, bus, either } = upTo(before, world.time);
    const up = (lost: Micros) => 1 - lost / Math.max(1, world.time);
    return {
      type: "illustration",
      ...drawing,
      facts: { pay: up(pay), bus: up(bus), both: up(either) },
    };
  },
});

export const busHours = uptimePicture("hours", {
  name: "microservices/hours",
  title: "1,000 hours in the life of the Bus",
});

export const downtime = uptimePicture("downtime", {
  name: "microservices/downtime",
  title: "Where does the downtime come from?",
});
