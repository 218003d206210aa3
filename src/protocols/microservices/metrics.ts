/** How orders and pages end, what the threads wait for, and how long pay is out of reach. */
import {
  axis,
  defineChecks,
  measuredSeries,
  publishedSeries,
  SECOND,
  percentValue,
  type Micros,
  type TableRow,
  type World,
} from "#sdk";
import { disciplineOf, SERVICE_TIME } from "./services.ts";
import { threadsOf, timeoutOf } from "./settings.ts";
import { inTime } from "./theory.ts";

const { defineMetric } = defineChecks();

const row = (label: string, ...cells: readonly (string | number)[]): TableRow => ({
  label,
  cells: cells.map((cell) => ({ text: String(cell) })),
});

const NONE = { paid: 0, order: 0, recommendations: 0, bestsellers: 0, page: 0 };

/** Counts successes by their value, and failures by their operation. */
export const outcomes = defineMetric<typeof NONE>({
  id: "outcomes",
  start: () => NONE,
  on: {
    return(counts, { data: { value, operation } }) {
      const key = (value ?? operation.f) as keyof typeof NONE;
      return { ...counts, [key]: counts[key] + 1 };
    },
  },
  read: ({ paid, order, recommendations, bestsellers, page }) => [
    percentValue("paid", "orders completed", paid, paid + order),
    percentValue(
      "fallback",
      "pages with fallback",
      bestsellers,
      recommendations + bestsellers + page,
    ),
  ],
  figure: ({ paid, order, recommendations, bestsellers, page }) => ({
    type: "table",
    title: "What customers got",
    columns: ["done", "fallback", "failed"],
    rows: [row("orders", paid, "–", order), row("pages", recommendations, bestsellers, page)],
  }),
});

/** The orders that end within so many seconds are one point of the curve. */
const SPAN = 20;
/** The table sums up so many spans. */
const LAST = 5;

/** By the second at which the span ends. */
type Spans = Readonly<Record<number, { readonly paid: number; readonly all: number }>>;

const finished = (spans: Spans, { time }: World) =>
  Object.entries(spans).filter(([end]) => Number(end) * SECOND <= time);

/** The percentage of orders that theory expects in time, if every order reaches pay. */
function expected({ settings }: World): number | null {
  if (threadsOf(settings) < Infinity) return null;
  const load = (Number(settings.parameters["orders"]) * SERVICE_TIME.pay) / SECOND;
  const part = inTime(load, timeoutOf(settings) / SERVICE_TIME.pay, disciplineOf(settings));
  return part === null ? null : Math.round(100 * part);
}

export const goodput = defineMetric<Spans>({
  id: "goodput",
  start: () => ({}),
  on: {
    return(spans, { time, data: { operation, outcome } }) {
      if (operation.f !== "order") return spans;
      const end = SPAN * Math.ceil(time / SECOND / SPAN);
      const { paid, all } = spans[end] ?? { paid: 0, all: 0 };
      return { ...spans, [end]: { paid: paid + (outcome === "ok" ? 1 : 0), all: all + 1 } };
    },
  },
  read: () => [],
  figure(spans, world) {
    const last = finished(spans, world).slice(-LAST);
    if (last.length === 0) return null;
    const sum = (what: "paid" | "all") => last.reduce((total, [, span]) => total + span[what], 0);
    const computed = expected(world);
    const percent = Math.round((100 * sum("paid")) / sum("all"));
    const rows = [row(`measured, last ${last.length * SPAN} s`, `${percent} %`)];
    if (computed !== null) rows.push(row("computed, long run", `${computed} %`));
    return { type: "table", title: "Share answered in time", rows };
  },
  plots(spans, world) {
    const points = finished(spans, world).map(
      ([end, { paid, all }]) => [Number(end), Math.round((100 * paid) / all)] as const,
    );
    const computed = expected(world);
    const series = [measuredSeries("run", "this run", "line", points)];
    const level = points.flatMap(([end]) => (computed === null ? [] : [[end, computed] as const]));
    if (computed !== null) series.push(publishedSeries("theory", "computed", "line", level));
    const x = axis("seconds", { from: 0 });
    const y = axis("of the orders", { unit: "%", from: 0, to: 100 });
    return [{ id: "in-time", title: "Orders completed in time", x, y, series }];
  },
});

/** A task on its thread; `to` null while it holds it. */
interface Held {
  readonly op: number;
  readonly page: boolean;
  readonly from: Micros;
  readonly to: Micros | null;
}

/** How far the threads’ time lines reach back. */
const SHOWN = 6 * SECOND;

/** The tasks of each thread. Drawn only for a pool with a limit. */
export const threads = defineMetric<readonly (readonly Held[])[]>({
  id: "threads",
  start: () => [],
  on: {
    call(pool, { time, data: { op, operation } }, { settings }) {
      if (threadsOf(settings) === Infinity) return pool;
      const free = [...pool, []].findIndex((tasks) => tasks.at(-1)?.to !== null);
      const recent = (pool[free] ?? []).filter(({ to }) => to! > time - SHOWN);
      return pool.toSpliced(free, 1, [
        ...recent,
        { op, page: operation.f === "page", from: time, to: null },
      ]);
    },
    return(pool, { time, data: { op } }) {
      const thread = pool.findIndex((tasks) => tasks.at(-1)?.op === op);
      const tasks = pool[thread];
      return tasks ? pool.with(thread, tasks.with(-1, { ...tasks.at(-1)!, to: time })) : pool;
    },
    crash: (pool, { node }) => (node === "shop" ? [] : pool),
  },
  read: () => [],
  figure(pool, { time, settings }) {
    if (threadsOf(settings) === Infinity) return null;
    const start = Math.max(0, time - SHOWN);
    const lines = Array.from({ length: threadsOf(settings) }, (_, i) => ({
      label: String(i + 1),
      spans: (pool[i] ?? [])
        .filter(({ from, to }) => (to ?? Infinity) > Math.max(from, start))
        .map(({ page, from, to }) => ({
          from: Math.max(from, start),
          to,
          tone: page ? ("candidate" as const) : ("client" as const),
        })),
    }));
    const title = "Threads: orders are green, pages purple";
    return { type: "times", title, from: start, to: start + SHOWN, lines };
  },
});

/** Which nodes are down since when, and the downtime before that, in simulated µs. */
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

function availabilityRow(label: string, up: number): TableRow {
  const hours = (1 - up) * 365 * 24;
  return row(
    label,
    `${(100 * up).toFixed(2)} %`,
    hours < 1 ? `${Math.round(60 * hours)} min` : `${hours.toFixed(1)} h`,
  );
}

export const availability = defineMetric<Downtime>({
  id: "availability",
  start: () => ({ down: [], since: 0, pay: 0, bus: 0, either: 0 }),
  on: {
    crash: (before, { node, time }) => ({ ...upTo(before, time), down: [...before.down, node] }),
    restart: (before, { node, time }) => ({
      ...upTo(before, time),
      down: before.down.filter((id) => id !== node),
    }),
  },
  read: () => [],
  figure(before, { time }) {
    const up = (what: "pay" | "bus" | "either") => 1 - upTo(before, time)[what] / Math.max(1, time);
    return {
      type: "table",
      title: "Availability in this run",
      columns: ["up", "down a year"],
      rows: [
        availabilityRow("pay", up("pay")),
        availabilityRow("bus", up("bus")),
        availabilityRow("both, measured", up("either")),
        availabilityRow("both, computed", up("pay") * up("bus")),
      ],
    };
  },
});
