/** What nodes tell of themselves; none of it names the fault. For a child, five cooks make pizzas and write slips for their boss. */
import type { LogEvents } from "../../../protocols/notes.ts";
import { formatId, type TraceContext } from "../telemetry.ts";

const ALERTING = "The Site Reliability Workbook, chapter 5";

/** A span that has been opened, and for which order. */
export type Opened = Readonly<TraceContext & { order: number }>;

export const logEvents = {
  "began-trace": (node, { trace, sampled }: Opened) => ({
    eli5: `${node} gives a pizza the number ${formatId(trace)}.`,
    expert: `${node} begins trace ${formatId(trace)}, and will ${sampled ? "keep" : "drop"} its span.`,
    weight: "detail",
  }),
  "joined-trace": (node, { trace, sampled }: Opened) => ({
    eli5: `${node} starts a slip for pizza ${formatId(trace)}.`,
    expert: `${node} opens a span in trace ${formatId(trace)}, and will ${sampled ? "keep" : "drop"} it.`,
    weight: "detail",
  }),
  "report-dropped": (node, { from }: { readonly from: string }) => ({
    eli5: `${node} gets old slips from ${from} and throws them away.`,
    expert: `${node} drops a report of ${from} that was doubled or overtaken.`,
    weight: "detail",
  }),
  "alert-fired": (node, { rate }: { readonly rate: number }) => ({
    eli5: `Too many pizzas are late or spoilt. ${node} rings the bell.`,
    expert: `${node} alerts: ${rate} times as many orders are bad as the objective allows.`,
    source: ALERTING,
    weight: "turn",
  }),
  "alert-ended": (node) => ({
    eli5: `Most pizzas are fine again. ${node} stops the bell.`,
    expert: `${node} ends the alert: the burn rate has fallen.`,
    source: ALERTING,
    weight: "turn",
  }),
} satisfies LogEvents;

/** What services write into their logs. */
export const logTexts = {
  harmless: "old API used",
  bug: "too many open files",
  failed: (callee: string) => `call to ${callee} failed`,
  silent: (callee: string) => `${callee} timed out`,
};
