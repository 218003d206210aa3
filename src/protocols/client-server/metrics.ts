/** How calls end for the clients, and what the server makes of them. */
import {
  axis,
  defineChecks,
  withoutEntry,
  measuredSeries,
  metricValue,
  MINUTE,
  ruleOn,
  percentValue,
  faultWhileMeasuring,
  formatSeconds,
  formulaNote,
  SECOND,
  slidingWindow,
  totalsAt,
  withSample,
  type Request,
  type Response,
  type VisualMetric,
  type Micros,
  type SlidingWindow,
  type Table,
  type World,
} from "#sdk";
import { idOf, loadIn, RETRY, TIMEOUT, timeoutIn } from "./client.ts";
import { DELAYS, lateShare, patienceIn } from "./queueing.ts";
import type { logEvents } from "./text.ts";

/** A call that its client waits for. */
interface Open {
  readonly began: Micros;
  readonly requests: number;
  /** The server has answered it, in time or not. */
  readonly served: boolean;
}

/** Calls that have ended within so long are one point of the curve. */
const SPAN = MINUTE;
/** Values describe the calls that ended within this much simulated time. */
const WINDOW = 30 * SECOND;

interface Calls {
  readonly open: ReadonlyMap<string, Open>;
  /** Given up by their clients, and not served yet. */
  readonly orphans: ReadonlySet<string>;
  readonly answered: number;
  readonly givenUp: number;
  /** Of those given up: served all the same. */
  readonly inVain: number;
  /** How often the server has served a request. */
  readonly served: number;
  readonly servedAt: Micros | null;
  /** Has a sample for each call that ended recently: 1 if it was answered, and otherwise 0. */
  readonly outcomes: SlidingWindow;
  /** How many requests each of those calls sent. */
  readonly requests: SlidingWindow;
  /** The first fault or change of settings in the run. */
  readonly fault: string | null;
  /** How many of all have been answered, by the span in which they ended. */
  readonly spans: Readonly<Record<number, { readonly answered: number; readonly all: number }>>;
}

/** A call ends for its client. */
function end(calls: Calls, id: string, answered: boolean, time: number): Calls {
  const { requests, served } = calls.open.get(id)!;
  const span = Math.floor(time / SPAN);
  const before = calls.spans[span] ?? { answered: 0, all: 0 };
  const ended: Calls = {
    ...calls,
    open: withoutEntry(calls.open, id),
    outcomes: withSample(calls.outcomes, time, Number(answered)),
    requests: withSample(calls.requests, time, requests),
    spans: {
      ...calls.spans,
      [span]: { answered: before.answered + (answered ? 1 : 0), all: before.all + 1 },
    },
  };
  if (answered) return { ...ended, answered: calls.answered + 1 };
  const givenUp = calls.givenUp + 1;
  return served
    ? { ...ended, givenUp, inVain: calls.inVain + 1 }
    : { ...ended, givenUp, orphans: new Set(calls.orphans).add(id) };
}

const { defineMetric } = defineChecks<typeof logEvents, Request | Response>();

/** What clients and server have counted, as a meter that draws this of it. */
const counting = (
  own: Pick<VisualMetric<Calls>, "id" | "read" | "plots" | "figure" | "measuredAt">,
): VisualMetric<Calls> =>
  defineMetric<Calls>({
    ...own,
    staleAfter: WINDOW,
    start: () => ({
      open: new Map(),
      orphans: new Set(),
      answered: 0,
      givenUp: 0,
      inVain: 0,
      served: 0,
      servedAt: null,
      outcomes: slidingWindow(WINDOW),
      requests: slidingWindow(WINDOW),
      fault: null,
      spans: {},
    }),
    step(calls, step, world) {
      const fault = faultWhileMeasuring(calls.fault, step, world, DELAYS);
      return fault === calls.fault ? calls : { ...calls, fault };
    },
    on: {
      intervention: (calls, { time, data: { what } }) =>
        time > 0 && (what.type === "set" || what.type === "rule")
          ? { ...calls, fault: calls.fault ?? `a setting changed at ${formatSeconds(time)}` }
          : calls,
      send: {
        Request(calls, { id, attempt: requests }, { time }) {
          const { served = false, began = time } = calls.open.get(id) ?? {};
          return { ...calls, open: new Map(calls.open).set(id, { began, requests, served }) };
        },
        Response(before, { id }, { time }) {
          const calls = { ...before, served: before.served + 1, servedAt: time };
          const open = calls.open.get(id);
          if (open)
            return { ...calls, open: new Map(calls.open).set(id, { ...open, served: true }) };
          if (!calls.orphans.has(id)) return calls;
          const orphans = new Set(calls.orphans);
          orphans.delete(id);
          return { ...calls, orphans, inVain: calls.inVain + 1 };
        },
      },
      return: (calls, { node, time, data: { op, outcome } }) =>
        outcome === "ok" ? end(calls, idOf(node, op), true, time) : calls,
      log: {
        "gave-up": (calls, { op }, { node, time }) => end(calls, idOf(node, op), false, time),
      },
      crash: (calls, { node }) => ({
        ...calls,
        open: new Map([...calls.open].filter(([id]) => !id.startsWith(`${node}.`))),
      }),
    },
  });

const table = (title: string, rows: Readonly<Record<string, number | string>>): Table => ({
  type: "table",
  title,
  rows: Object.entries(rows).map(([label, value]) => ({ label, cells: [{ text: String(value) }] })),
});

/** Returns the mean number of requests of the calls that ended recently or are still open. */
function requestsPerCall({ requests, open }: Calls, now: Micros): number | null {
  const ended = totalsAt(requests, now);
  const sent = [...open.values()].reduce((sum, call) => sum + call.requests, ended.sum);
  return sent === 0 ? null : Math.round((100 * sent) / (ended.count + open.size)) / 100;
}

/** Counts the open calls that would have ended within the window if they had a timeout. */
function overdueCalls({ open }: Calls, { time, settings }: World): number {
  const due = time - patienceIn(settings);
  return [...open.values()].filter(({ began }) => began < due && began >= due - WINDOW).length;
}

/** Names the assumption of {@link lateShare} that fails, or returns null. */
function formulaFault({ fault }: Calls, { settings }: World): string | null {
  if (fault !== null) return fault;
  if (!ruleOn(settings, TIMEOUT)) return "timeouts are off";
  const load = loadIn(settings.parameters);
  if (load === 0) return "the automatic load is off";
  return load >= 1 ? "the queue grows without bound at this load" : null;
}

const percent = (part: number): string => `${(100 * part).toFixed(1)} %`;

/** Returns the percentage of answered calls in each minute. The last step ends with the latest call. */
function answerCurve({ spans, outcomes }: Calls): (readonly [number, number])[] {
  const steps = Object.entries(spans).map(
    ([span, { answered, all }]) => [Number(span), Math.round((100 * answered) / all)] as const,
  );
  return outcomes.latest === null ? [] : [...steps, [outcomes.latest / SPAN, steps.at(-1)![1]]];
}

export const clients = counting({
  id: "clients",
  measuredAt: ({ outcomes }) => outcomes.latest,
  read(calls, world) {
    const { sum, count } = totalsAt(calls.outcomes, world.time);
    return [
      percentValue("answered", "answered in time", sum, count + overdueCalls(calls, world), {
        kind: "availability",
        tone: (value) => (value < 50 ? "bad" : "plain"),
      }),
      metricValue("requests", "requests for each call", requestsPerCall(calls, world.time)),
    ];
  },
  figure(calls, world) {
    const { answered, givenUp } = calls;
    const { parameters } = world.settings;
    const showsShare = givenUp > 0 && !ruleOn(world.settings, RETRY);
    const fault = showsShare ? formulaFault(calls, world) : null;
    const computed = percent(lateShare(loadIn(parameters), timeoutIn(parameters)));
    const figure = table("What the clients see", {
      calls: answered + givenUp,
      "given up": givenUp,
      ...(showsShare && { "as a share": percent(givenUp / (answered + givenUp)) }),
      ...(showsShare && fault === null && { computed }),
    });
    return fault === null ? figure : { ...figure, note: formulaNote(fault) };
  },
  plots: (calls) => [
    {
      id: "answers",
      title: "Calls answered in time",
      x: axis("minutes", { from: 0 }),
      y: axis("of the calls", { unit: "%", from: 0, to: 100 }),
      series: [measuredSeries("answered", "this run", "steps", answerCurve(calls))],
    },
  ],
});

export const server = counting({
  id: "server",
  measuredAt: ({ servedAt }) => servedAt,
  read: () => [],
  figure: ({ served, givenUp, inVain }) =>
    table("What the server has done", {
      "tickets sold": served,
      ...(givenUp > 0 && { "for calls given up": inVain }),
    }),
});
