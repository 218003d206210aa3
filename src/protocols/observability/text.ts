/** The text that this protocol shows to learners. */
import { workloadParameter, type LogEvents, type Parameter, type Rule } from "#sdk";
import { formatId, PROPAGATE, WHOLE, type TraceContext } from "./telemetry.ts";
import { BUG, CALLS, SERVICES, type Fault } from "./shop.ts";

// What nodes tell of themselves; none of it names the fault. For a child, five cooks make pizzas and write slips for their boss.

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

// What the learner is told after naming a service.

export function verdictOn(node: string, fault: Fault | null) {
  if (fault?.[0] !== node)
    return {
      word: "innocent",
      eli5: `No, ${node} cooks as well as ever.`,
      expert: `No, ${node} has no bug. ${fault ? "Look at a bad order: where does the trouble begin?" : "No fault is hidden in this run."}`,
    };
  const did = {
    slow: `takes ${BUG.delay / 1_000} ms longer`,
    fails: "fails with too many open files",
    repeats: `calls ${CALLS[node]![0]} ${BUG.repeats} times`,
  }[fault[1]];
  return {
    word: "culprit",
    eli5: `Yes, it was ${node}! It goes back to its old recipe.`,
    expert: `Right: in some orders, ${node}’s new version ${did}. It is now rolled back.`,
  };
}

// The two rules of tracing, and what history knows them by.

export const rules: readonly Rule[] = [
  {
    id: PROPAGATE,
    label: "propagate context",
    eli5: "Each cook tells the next one the number of the pizza. Without it nobody knows which slips belong together.",
    expert:
      "Each call carries the trace id, the caller’s span id and the sampling decision. Off: every service begins a trace of its own.",
    source: "Sigelman et al. 2010, §2.2",
    realWorld:
      "Dapper put this into Google’s shared RPC library. Istio’s proxies record spans, but its documentation tells applications to propagate the tracing headers themselves.",
  },
  {
    id: WHOLE,
    label: "sample whole traces",
    eli5: "The first cook decides for all whether the slips about a pizza are kept. Without it the boss gets single slips.",
    expert:
      "The first service decides whether a trace is kept, and the others follow. Off: each decides by itself, and below 100 % traces have gaps.",
    source: "Sigelman et al. 2010, §4.4 and §4.6",
    realWorld:
      "OpenTelemetry’s default sampler follows the parent’s decision. Dapper’s collectors sample by a hash of the trace id, so that they keep or drop whole traces.",
  },
];

// What a learner may set, and how to name the culprit.

export const parameters: readonly Parameter[] = [
  {
    id: "culprit",
    label: "Culprit",
    help: "Name the faulty service. It is rolled back to its old version, and you are told whether you are right. Open “More tools” to see the evidence in the Dashboard.",
    values: [
      { value: "unknown", label: "Unknown" },
      ...SERVICES.map((value) => ({ value, label: value })),
    ],
    answer: true,
  },
  {
    id: "sampling",
    label: "Sampling rate",
    help: "The share of spans that is kept. Metrics and logs are not sampled.",
    values: [100, 50, 1].map((share) => ({ value: `${share}%`, label: `${share}%` })),
    range: { min: "0%", max: "100%" },
  },
  {
    id: "fault",
    label: "Bug",
    help: "Whether one service has a bug, which shows from 5 s on. The seed decides which service and which bug.",
    values: [
      { value: "hidden", label: "Hidden" },
      { value: "none", label: "None" },
    ],
    atStart: true,
  },
  workloadParameter,
];
