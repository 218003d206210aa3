/** Close-ups of the SLI, the error budget, each service's counts and self time, and the latest traces. They draw only what the collector has. */
import {
  contextOf,
  MILLISECOND,
  SECOND,
  valueColor,
  type Bar,
  type Card,
  type Timeline,
  type Token,
  type World,
} from "#sdk";
import { ALERT, burnRate, total, type Collector } from "./collector.ts";
import { latestTrace, panel } from "./dashboard.ts";
import type { Service, ShopMessage } from "./service.ts";
import { EMBLEMS, FRONT, SERVICES } from "./shop.ts";
import { formatId, isBad, SLO, traceInk } from "./telemetry.ts";

/** The most orders that are drawn as dots. */
const MAX_DOTS = 24;
/** A shorter wait has no room for its label. */
const MIN_LABELED = 400 * MILLISECOND;

/** Returns a dot for each recent order, and the percentage of them that were bad. */
function recentOrders(ops: Collector) {
  const [orders, bad] = [total(ops, FRONT, "calls"), total(ops, FRONT, "bad")];
  const dots = Math.min(orders, MAX_DOTS);
  const tokens = Array.from({ length: dots }, (_, i): Token => ({
    severity: i < Math.round((bad * dots) / orders) ? "bad" : "good",
  }));
  return { tokens, percent: Math.round((100 * bad) / (orders || 1)) };
}

/** Shows the service level indicator. */
export const indicator = panel("sli", (ops) => {
  const { tokens, percent } = recentOrders(ops);
  const value = tokens.length > 0 ? `${100 - percent}%` : "–";
  const card: Card = { title: "Good orders", tone: "follower", value, tokens, tokensPerLine: 8 };
  return { type: "cards", title: "The last 10 seconds", rows: [{ cards: [card] }] };
});

/** Compares one counter across the services, and marks the highest. */
export const counterBars = (counter: "calls" | "errors") =>
  panel(counter, (ops) => {
    const most = Math.max(1, ...SERVICES.map((id) => total(ops, id, counter)));
    const bars = SERVICES.map((label): Bar => {
      const value = total(ops, label, counter);
      const severity = counter === "errors" ? "bad" : "warning";
      return {
        label,
        value,
        text: `${value}`,
        ...(value === most ? { severity } : { tone: "follower" }),
      };
    });
    const title = `${counter === "errors" ? "Errors" : "Calls"} in the last 10 seconds`;
    return { type: "bars", title, direction: "rows", max: 1.2 * most, bars };
  });

/** Compares the recent bad orders with the error budget. */
export const errorBudget = panel("budget", (ops) => {
  const { tokens, percent } = recentOrders(ops);
  const rate = burnRate(ops) ?? 0;
  const cards: Card[] = [
    {
      title: "Bad orders",
      tone: "follower",
      value: `${percent}%`,
      tokens,
      tokensPerLine: 8,
    },
    { title: "Budget", tone: "leader", value: `${100 * SLO.budget}%`, link: { sign: "vs." } },
    {
      title: "Burn rate",
      value: `${rate}×`,
      link: { sign: "to" },
      ...(rate > ALERT.rate
        ? { emblem: "fire", severity: "bad", stamp: "alerting" }
        : rate > 1
          ? { emblem: "neutral-face", severity: "warning" }
          : { emblem: "slightly-smiling-face", severity: "good" }),
    },
  ];
  return { type: "cards", title: "The last 10 seconds", rows: [{ cards }] };
});

/** Splits each span of the latest bad order into its own work and the time that it waited for its children. */
export const selfTimes = panel("self-time", (ops) => {
  const trace = (latestTrace(ops, "bad") ?? []).toSorted((a, b) => a.start - b.start);
  const origin = trace[0]?.start ?? 0;
  const rows = trace.map(({ span, service, start, duration }) => {
    const end = start - origin + duration;
    // A child can outlast a parent that timed out.
    const within = (time: number) => Math.min(end, Math.max(start, time) - origin);
    const waits = trace
      .filter(({ parent }) => parent === span)
      .map((child) => ({ from: within(child.start), to: within(child.start + child.duration) }));
    const work = [...waits, { from: end }]
      .map((wait, i) => ({ from: waits[i - 1]?.to ?? start - origin, to: wait.from }))
      .filter(({ from, to }) => from < to);
    return { service, end, waits, work, own: work.reduce((sum, it) => sum + it.to - it.from, 0) };
  });
  const [busiest] = rows.toSorted((a, b) => b.own - a.own);
  const lines = rows.map((row): Timeline => ({
    label: row.service,
    spans: [
      ...row.waits.map((wait) => ({
        ...wait,
        ...(wait.to - wait.from > MIN_LABELED && { text: "waiting" }),
        state: "open" as const,
      })),
      ...row.work.map((it) => ({
        ...it,
        tone: row === busiest ? ("traitor" as const) : ("follower" as const),
      })),
    ],
  }));
  return {
    type: "times",
    title: "Working or waiting?",
    from: 0,
    to: busiest ? Math.max(MILLISECOND, ...rows.map(({ end }) => end)) : SECOND,
    stopwatch: true,
    lines,
    below: busiest
      ? `${busiest.service} worked the longest: ${Math.round(busiest.own / MILLISECOND)} ms`
      : "No bad order so far.",
  };
});

/** Returns the IDs of the traces that have a span that is still open, unreported, or in flight. */
function unfinishedIn(world: World): ReadonlySet<number> {
  const held = SERVICES.flatMap((id) => {
    const { jobs = [], ended = [] } = contextOf<Service>(world.node(id)) ?? {};
    return [...jobs.map(({ context }) => context), ...ended];
  });
  const sent = (world.arriving() as readonly ShopMessage[]).flatMap((message) =>
    message.type === "Report" ? message.spans : [],
  );
  return new Set([...held, ...sent].map(({ trace }) => trace));
}

/** Shows which services have a span in each of the latest traces. One that is still arriving is left out, because it would look broken. */
export const lastTraces = panel("traces", ({ traces }, world) => {
  const unfinished = unfinishedIn(world);
  const finished = traces.filter(([first]) => !unfinished.has(first!.trace));
  const cards = finished.slice(-5).map((trace): Card => {
    const title = formatId(trace[0]!.trace);
    const tokens = SERVICES.map((id): Token =>
      trace.some(({ service }) => service === id)
        ? { emblem: EMBLEMS[id]!, severity: "good" }
        : { emblem: "white-question-mark", state: "open" },
    );
    const found = tokens.filter(({ state }) => state !== "open").length;
    return {
      title,
      epoch: valueColor(traceInk(trace[0]!.trace)),
      tokens,
      tokensPerLine: 2,
      stamp: `${found} of ${SERVICES.length}`,
      severity: found === SERVICES.length ? "good" : "bad",
    };
  });
  return { type: "cards", title: "Spans in the latest traces", rows: [{ cards }] };
});

/** Draws how long each recent order took, with a line at the average. It needs every order's trace. */
export const orderTimes = panel("order-times", (ops) => {
  const calls = total(ops, FRONT, "calls");
  const orders =
    calls === 0
      ? []
      : ops.traces
          .flat()
          .filter(({ service }) => service === FRONT)
          .slice(-calls);
  const mean = total(ops, FRONT, "time") / (calls || 1);
  const format = (time: number) => `${(time / SECOND).toFixed(1)} s`;
  const times = orders.map(({ duration }) => duration).toSorted((a, b) => a - b);
  const p99 = times[Math.ceil(0.99 * times.length) - 1] ?? 0;
  const bars = orders.map((order): Bar => ({
    label: "",
    value: order.duration,
    severity: isBad(order) ? "bad" : "good",
  }));
  return {
    type: "bars",
    title: "How long each order took",
    direction: "columns",
    max: 1.6 * SLO.within,
    bars,
    line: { at: mean, text: "average" },
    below: `The average is ${format(mean)}, but the p99 is ${format(p99)}.`,
  };
});
