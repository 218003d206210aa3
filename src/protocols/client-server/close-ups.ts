/** Close-ups of the inside of a call, what its client can see, where its time goes, and how late the responses are. */
import {
  contextOf,
  defineChecks,
  figureMetric,
  plural,
  SECOND,
  valueColor,
  type Card,
  type Micros,
  type NodeId,
  type QueueContext,
  type Request,
  type Response,
  type VisualMetric,
} from "#sdk";
import { CLIENT, idOf, timeoutIn } from "./machine.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, Request | Response>();

/** A client's latest call. Each time is in simulated µs, and is missing until that step happens. */
interface Journey {
  readonly id: string;
  readonly began: Micros;
  /** When its latest request was sent. */
  readonly sent: Micros;
  readonly arrived?: Micros;
  readonly started?: Micros;
  readonly finished?: Micros;
  readonly ended?: Micros;
  readonly answered?: boolean;
  readonly sold: number;
}

interface Journeys {
  readonly latest: Readonly<Record<NodeId, Journey>>;
  /** When the server last finished a sale, which is when it starts on the next one in its queue. */
  readonly freed: Micros;
}

function update(all: Journeys, id: string, change: (old: Journey) => Partial<Journey>): Journeys {
  const client = id.split(".")[0]!;
  const old = all.latest[client];
  if (old?.id !== id) return all;
  return { ...all, latest: { ...all.latest, [client]: { ...old, ...change(old) } } };
}

/** Creates a metric that follows each client's latest call. */
const following = (id: string, figure: NonNullable<VisualMetric<Journeys>["figure"]>) =>
  defineMetric<Journeys>({
    id,
    figure,
    current: true,
    read: () => [],
    start: () => ({ latest: {}, freed: 0 }),
    on: {
      call(all, { node, time, data }) {
        const journey = { id: idOf(node, data.op), began: time, sent: time, sold: 0 };
        return { ...all, latest: { ...all.latest, [node]: journey } };
      },
      send: {
        Request: (all, { id }, { time }) => update(all, id, () => ({ sent: time })),
        Response: (all, { id }, { time }) =>
          update({ ...all, freed: time }, id, ({ sold, arrived = time }) => ({
            sold: sold + 1,
            started: Math.max(arrived, all.freed),
            finished: time,
          })),
      },
      deliver: { Request: (all, { id }, { time }) => update(all, id, () => ({ arrived: time })) },
      return: (all, { node, time, data: { op, outcome } }) =>
        update(all, idOf(node, op), () => ({ ended: time, answered: outcome === "ok" })),
    },
  });

/** Shows the layers that Alice's call goes through and back, with the step that is active lit up. */
export const layers = following("layers", ({ latest: { c1: call } }) => {
  const { arrived, finished, ended } = call ?? {};
  // The cards for the way back are numbered from the server to the app.
  const active = !call ? 0 : ended ? 5 : finished ? 4 : arrived ? 2 : 1;
  const card = (step: number, emblem: string, text: string): Card => {
    const epoch = valueColor(step < 3 ? "request" : "ticket");
    return {
      ...(step < 3 && { title: ["App", "Stub", "Server"][step]! }),
      epoch,
      tokens: [{ emblem, text, epoch }],
      ...(step >= active && { state: step === active ? "current" : "idle" }),
      ...(step % 5 > 0 && { link: { sign: step < 3 ? "to" : "from" } }),
    };
  };
  const there = [
    card(0, "mobile-phone", "calls"),
    card(1, "envelope", "packs"),
    card(2, "gear", "sells"),
  ];
  const back = [
    card(5, "ticket", "Seat F7"),
    card(4, "envelope", "unpacks"),
    card(3, "envelope", "replies"),
  ];
  return {
    type: "cards",
    title: "Behind the Buy button",
    rows: [{ cards: there }, { cards: back }],
  };
});

/** The price of a ticket, in dollars. */
const PRICE = 12;

/** Puts what Alice's phone shows next to what she has been charged. */
export const screen = following("screen", ({ latest: { c1: call } }, { time, settings }) => {
  const { sold = 0, sent = time, answered } = call ?? {};
  const phone: Card =
    answered === undefined
      ? {
          emblem: call ? "hourglass-not-done" : "mobile-phone",
          value: call ? "Waiting…" : "Buy",
          meter: { value: time - sent, max: timeoutIn(settings.parameters) },
        }
      : answered
        ? { emblem: "ticket", value: "1 ticket" }
        : { emblem: "person-shrugging", value: "Error" };
  const truth: Card = {
    emblem: "credit-card",
    value: `$${PRICE * sold}`,
    ...(answered && { severity: "good" }),
    ...(answered === false && sold > 0 && { severity: "bad", stamp: "no ticket" }),
    ...(sold > 1 && { severity: "bad", stamp: "paid twice" }),
  };
  const cards: Card[] = [
    { title: "What she sees", tone: "client", ...phone },
    { title: "What she paid", tone: "follower", link: { sign: "vs." }, ...truth },
  ];
  return { type: "cards", title: "c1’s order", rows: [{ cards }] };
});

const seconds = (time: Micros): string => `${(time / SECOND).toFixed(1)} s`;

/** Splits each client's response time into network, queue, and work. */
export const timeSpent = following("time-spent", ({ latest }, { nodes, time }) => {
  const clients = nodes.filter(({ spec }) => spec.kind === CLIENT).slice(0, 3);
  const cards = clients.map(({ spec: { id } }): Card => {
    const { began = time, arrived, started, finished, ended } = latest[id] ?? {};
    const isDone = [arrived, started, finished, ended].every((at) => at !== undefined);
    const part = (label: string, length: number) => ({
      label,
      ...(isDone ? { text: seconds(length) } : { text: "?", state: "open" as const }),
    });
    const queued = started! - arrived!;
    return {
      title: id,
      tone: "client",
      emblem: "stopwatch",
      value: seconds((ended ?? time) - began),
      fields: [
        { ...part("network", ended! - began - (finished! - arrived!)), tone: "follower" },
        { ...part("queue", queued), ...(queued > 0 ? { severity: "warning" } : { tone: "plain" }) },
        { ...part("work", finished! - started!), tone: "client" },
      ],
    };
  });
  return { type: "cards", title: "Where the time goes", rows: [{ cards }] };
});

/** The number of bars that it takes to reach the timeout, and the number of bars in all. */
const [IN_TIME, BARS] = [4, 6];
/** The most unanswered calls that the histogram remembers. */
const MAX_OPEN = 256;

interface Histogram {
  readonly open: readonly (readonly [id: string, began: Micros])[];
  readonly counts: readonly number[];
}

const NO_RESPONSES: Histogram = { open: [], counts: Array.from({ length: BARS }, () => 0) };

/** Counts calls by how long their first response took, even if their client had given up by then. */
export const responseTimes = defineMetric<Histogram>({
  id: "response-times",
  current: true,
  start: () => NO_RESPONSES,
  on: {
    intervention: (all, { data: { what } }) =>
      what.type === "set" && what.parameter === "timeout" ? NO_RESPONSES : all,
    call: (all, { node, time, data }) => ({
      ...all,
      open: [...all.open.slice(1 - MAX_OPEN), [idOf(node, data.op), time]],
    }),
    deliver: {
      Response(all, { id }, { time }, { settings }) {
        const call = all.open.find(([other]) => other === id);
        if (!call) return all;
        const width = timeoutIn(settings.parameters) / IN_TIME;
        const i = Math.min(BARS - 1, Math.floor((time - call[1]) / width));
        const open = all.open.filter((other) => other !== call);
        return { open, counts: all.counts.with(i, all.counts[i]! + 1) };
      },
    },
  },
  read: () => [],
  figure({ counts }, { settings }) {
    const edge = (i: number) => (i * timeoutIn(settings.parameters)) / IN_TIME / SECOND;
    const late = counts.slice(IN_TIME).reduce((sum, count) => sum + count);
    return {
      type: "bars",
      title: "Responses, by how many seconds they took",
      direction: "columns",
      max: Math.max(1, ...counts),
      bars: counts.map((value, i) => ({
        label: i === BARS - 1 ? `${edge(i)}+` : `${edge(i)}–${edge(i + 1)}`,
        value,
        text: String(value),
        severity: i < IN_TIME ? "good" : "bad",
      })),
      below: `Sold, but after the timeout: ${late}`,
      severity: late > 0 ? "bad" : "good",
    };
  },
});

/** The most calls or requests that are drawn as dots, and how many go on a line. */
const [MAX_DOTS, DOTS_PER_LINE] = [200, 20];

/** Draws a dot for each of the latest calls that have ended, and marks those that timed out. */
export const recentCalls = defineMetric<readonly boolean[]>({
  id: "calls",
  current: true,
  start: () => [],
  on: { return: (all, { data }) => [...all.slice(1 - MAX_DOTS), data.outcome === "ok"] },
  read: () => [],
  figure(all) {
    const failed = all.filter((ok) => !ok).length;
    const card: Card = {
      title: `${failed} gave up`,
      severity: failed > 0 ? "bad" : "good",
      tokens: all.map((ok) => ({ severity: ok ? "good" : "bad" })),
      tokensPerLine: DOTS_PER_LINE,
    };
    return { type: "cards", title: `The last ${all.length} calls`, rows: [{ cards: [card] }] };
  },
});

/** Draws the server's whole queue, with the retries in their own color. */
export const wholeQueue = figureMetric("line", (world) => {
  const queue = contextOf<QueueContext>(world.node("s1"))?.queue ?? [];
  const retries = queue.filter(({ attempt }) => attempt > 1).length;
  const card: Card = {
    title: `${queue.length} waiting, including ${plural(retries, "{n} retry", "{n} retries")}`,
    tokens: queue
      .slice(0, MAX_DOTS)
      .map(({ attempt }) => ({ epoch: valueColor(attempt > 1 ? "retry" : "request") })),
    tokensPerLine: DOTS_PER_LINE,
  };
  return { type: "cards", title: "The whole line", rows: [{ cards: [card] }] };
});
