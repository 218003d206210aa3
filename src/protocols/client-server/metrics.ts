/** How calls end for the clients, and what the server makes of them. */
import {
  axis,
  defineChecks,
  withoutEntry,
  measuredSeries,
  metricValue,
  MILLISECOND,
  MINUTE,
  parseDuration,
  ruleOn,
  percentValue,
  type Figure,
  type Request,
  type Response,
  type Settings,
  type VisualMetric,
} from "#sdk";
import { idOf, loadIn, RETRY, SERVICE } from "./client.ts";
import type { logEvents } from "./text.ts";

/** A call that its client waits for. */
interface Open {
  readonly requests: number;
  /** The server has answered it, in time or not. */
  readonly served: boolean;
}

/** Calls that have ended within so long are one point of the curve. */
const SPAN = MINUTE;
/** Readings are about so many of the last calls. */
const LAST = 100;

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
  /** How the last calls ended. */
  readonly last: readonly { readonly answered: boolean; readonly requests: number }[];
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
    last: [...calls.last, { answered, requests }].slice(-LAST),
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
  own: Pick<VisualMetric<Calls>, "id" | "read" | "plots" | "figure">,
): VisualMetric<Calls> =>
  defineMetric<Calls>({
    ...own,
    start: () => ({
      open: new Map(),
      orphans: new Set(),
      answered: 0,
      givenUp: 0,
      inVain: 0,
      served: 0,
      last: [],
      spans: {},
    }),
    on: {
      send: {
        Request(calls, { id, attempt: requests }) {
          const { served = false } = calls.open.get(id) ?? {};
          return { ...calls, open: new Map(calls.open).set(id, { requests, served }) };
        },
        Response(before, { id }) {
          const calls = { ...before, served: before.served + 1 };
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

const table = (title: string, rows: Readonly<Record<string, number | string>>): Figure => ({
  type: "table",
  title,
  rows: Object.entries(rows).map(([label, value]) => ({ label, cells: [{ text: String(value) }] })),
});

const requestsPerCall = ({ last }: Calls): number | null =>
  last.length === 0
    ? null
    : Math.round((100 * last.reduce((sum, { requests }) => sum + requests, 0)) / last.length) / 100;

const ROUND_TRIP = 200 * MILLISECOND;

/** The share of calls that time out at an M/M/1 queue, without retries or faults. */
const lateShare = ({ parameters }: Settings): number =>
  Math.exp(
    ((loadIn(parameters) - 1) * (parseDuration(parameters["timeout"]!)! - ROUND_TRIP)) / SERVICE,
  );
const percent = (part: number): string => `${(100 * part).toFixed(1)} %`;

export const clients = counting({
  id: "clients",
  read: (calls) => [
    percentValue(
      "answered",
      "answered in time",
      calls.last.filter(({ answered }) => answered).length,
      calls.last.length,
      { tone: (value) => (value < 50 ? "bad" : "plain") },
    ),
    metricValue("requests", "requests for each call", requestsPerCall(calls)),
  ],
  figure: ({ answered, givenUp }, { settings }) =>
    table("What the clients see", {
      calls: answered + givenUp,
      "given up": givenUp,
      ...(givenUp > 0 &&
        !ruleOn(settings, RETRY) && {
          "as a share": percent(givenUp / (answered + givenUp)),
          computed: percent(lateShare(settings)),
        }),
    }),
  plots: ({ spans }) => [
    {
      id: "answers",
      title: "Calls answered in time",
      x: axis("minutes", { from: 0 }),
      y: axis("of the calls", { unit: "%", from: 0, to: 100 }),
      series: [
        measuredSeries(
          "answered",
          "this run",
          "steps",
          Object.entries(spans).map(([span, { answered, all }]) => [
            Number(span),
            Math.round((100 * answered) / all),
          ]),
        ),
      ],
    },
  ],
});

export const server = counting({
  id: "server",
  read: () => [],
  figure: ({ served, givenUp, inVain }) =>
    table("What the server has done", {
      "tickets sold": served,
      ...(givenUp > 0 && { "for calls given up": inVain }),
    }),
});
