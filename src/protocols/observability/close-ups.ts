/** Close-ups of the error budget, each service's self time, and the latest traces. They use only what the collector has. */
import { MILLISECOND, valueColor, type Bar, type Card, type Token } from "#sdk";
import { ALERT, burnRate, total } from "./collector.ts";
import { latestTrace, panel } from "./dashboard.ts";
import { EMBLEMS, FRONT, SERVICES } from "./shop.ts";
import { formatId, SLO } from "./telemetry.ts";

/** The most orders that are drawn as dots. */
const MAX_DOTS = 24;

/** Compares the recent bad orders with the error budget. */
export const errorBudget = panel("budget", (ops) => {
  const [orders, bad] = [total(ops, FRONT, "calls"), total(ops, FRONT, "bad")];
  const rate = burnRate(ops) ?? 0;
  const dots = Math.min(orders, MAX_DOTS);
  const tokens = Array.from({ length: dots }, (_, i): Token => ({
    severity: i < Math.round((bad * dots) / orders) ? "bad" : "good",
  }));
  const cards: Card[] = [
    {
      title: "Bad orders",
      tone: "follower",
      value: `${Math.round((100 * bad) / (orders || 1))}%`,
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

/** Takes each span of the latest bad order and subtracts the time spent in its children. */
export const selfTimes = panel("self-time", (ops) => {
  const trace = (latestTrace(ops, "bad") ?? []).toSorted((a, b) => a.start - b.start);
  const bars = trace.map(({ span, service, duration }): Bar => {
    const waited = trace.reduce((sum, it) => sum + (it.parent === span ? it.duration : 0), 0);
    const all = Math.round(duration / MILLISECOND);
    // A child can outlast a parent that timed out.
    const waiting = Math.min(all, Math.round(waited / MILLISECOND));
    const value = all - waiting;
    return {
      label: service,
      value,
      text: waiting > 0 ? `${all} − ${waiting} = ${value}` : `${all}`,
    };
  });
  const most = Math.max(1, ...bars.map(({ value }) => value));
  return {
    type: "bars",
    title: "Self time, in ms",
    direction: "rows",
    max: 1.3 * most,
    bars: bars.map((bar) =>
      bar.value === most
        ? { ...bar, severity: "bad", state: "current" }
        : { ...bar, tone: "follower" },
    ),
  };
});

/** Shows which services have a span in each of the latest traces. */
export const lastTraces = panel("traces", ({ traces }) => {
  const cards = traces.slice(-5).map((trace): Card => {
    const title = formatId(trace[0]!.trace);
    const tokens = SERVICES.map((id): Token => ({
      emblem: EMBLEMS[id]!,
      ...(trace.some(({ service }) => service === id) ? { severity: "good" } : { state: "open" }),
    }));
    const found = tokens.filter(({ state }) => state !== "open").length;
    return {
      title,
      epoch: valueColor(title),
      tokens,
      tokensPerLine: 2,
      stamp: `${found} of ${SERVICES.length}`,
      severity: found === SERVICES.length ? "good" : "bad",
    };
  });
  return { type: "cards", title: "Spans in the latest traces", rows: [{ cards }] };
});
