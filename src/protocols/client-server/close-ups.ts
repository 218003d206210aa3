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
  type Token,
  type VisualMetric,
} from "#sdk";
import { attemptsIn, CLIENT, idOf, loadIn, SERVICE, timeoutIn } from "./machine.ts";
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

/** Compares what Alice's requests cost her with what they would cost at a server that filters duplicates. */
export const orderNumbers = following("order-numbers", ({ latest: { c1: call } }) => {
  const sold = call?.sold ?? 0;
  const row = (label: string, remembers: boolean) => {
    const charged = remembers ? Math.min(1, sold) : sold;
    const cards = ["Request", "Retry"].map((name, i): Card => {
      const isRepeat = remembers && i > 0;
      return {
        title: remembers ? `${name} 41` : name,
        epoch: valueColor(name.toLowerCase()),
        emblem: isRepeat ? "ledger" : "ticket",
        value: `$${i < charged ? PRICE : 0}`,
        tokens: [{ text: isRepeat ? "resends F7" : `sells F${7 + i}` }],
        ...(i >= sold && { state: "idle" }),
        ...(i > 0 && { link: { sign: "+" } }),
      };
    });
    const total: Card = {
      title: label,
      value: `$${PRICE * charged}`,
      link: { sign: "=" },
      severity: charged > 1 ? "bad" : "good",
      stamp: charged > 1 ? "paid twice" : "paid once",
    };
    return { cards: [...cards, total] };
  };
  return {
    type: "cards",
    title: "Without and with an order number",
    rows: [row("Stateless", false), row("Stateful", true)],
  };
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

interface RecentCalls {
  readonly ended: readonly { readonly id: string; readonly ok: boolean }[];
  /** The ID of the call behind each of the latest sales. */
  readonly sales: readonly string[];
}

/** Draws a dot for each of the latest calls that have ended, and marks those that timed out or were charged twice. */
export const recentCalls = defineMetric<RecentCalls>({
  id: "calls",
  current: true,
  start: () => ({ ended: [], sales: [] }),
  on: {
    send: {
      Response: (all, { id }) => ({ ...all, sales: [...all.sales.slice(-2 * MAX_DOTS), id] }),
    },
    return(all, { node, data }) {
      const call = { id: idOf(node, data.op), ok: data.outcome === "ok" };
      return { ...all, ended: [...all.ended.slice(1 - MAX_DOTS), call] };
    },
  },
  read: () => [],
  figure({ ended, sales }) {
    const tokens = ended.map(({ id, ok }): Token => {
      if (!ok) return { severity: "bad" };
      return { severity: sales.indexOf(id) === sales.lastIndexOf(id) ? "good" : "warning" };
    });
    const failed = tokens.filter(({ severity }) => severity === "bad").length;
    const twice = tokens.filter(({ severity }) => severity === "warning").length;
    const card: Card = {
      title: twice > 0 ? `${failed} gave up, ${twice} paid twice` : `${failed} gave up`,
      severity: failed > 0 ? "bad" : "good",
      tokens,
      tokensPerLine: DOTS_PER_LINE,
    };
    return { type: "cards", title: `The last ${ended.length} calls`, rows: [{ cards: [card] }] };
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

/** Draws the feedback loop of a retry storm, clockwise from the top left. */
export const stormLoop = figureMetric("loop", (world) => {
  const { length } = contextOf<QueueContext>(world.node("s1"))?.queue ?? [];
  const { parameters } = world.settings;
  const wait = length * SERVICE;
  const requests = wait > timeoutIn(parameters) ? attemptsIn(world.settings) : 1;
  const load = Math.round(100 * requests * loadIn(parameters));
  const severity = load > 100 ? "bad" : "good";
  const top: Card[] = [
    { title: "1. Long queue", emblem: "inbox-tray", value: String(length), stamp: "waiting" },
    {
      title: "2. Late responses",
      emblem: "snail",
      value: `${Math.round(wait / SECOND)} s`,
      stamp: "so clients retry ↓",
      link: { sign: "to" },
    },
  ];
  const bottom: Card[] = [
    { title: "4. More load", emblem: "fire", value: `${load}%`, stamp: "↑ back to 1", severity },
    {
      title: "3. Retries",
      emblem: "envelope",
      value: `× ${requests}`,
      stamp: "requests per call",
      link: { sign: "from" },
    },
  ];
  const rows = [top, bottom].map((cards) => ({
    cards: cards.map((card): Card => ({ epoch: valueColor("retry"), ...card })),
  }));
  return { type: "cards", title: "The storm feeds itself", rows };
});

/** The number of timeouts that the backoff figure spans. */
const STEPS = 15;

/** Compares when a client that never gives up would retry, with a fixed wait and with one that doubles. */
export const backoff = figureMetric("backoff", ({ settings }) => {
  const wait = timeoutIn(settings.parameters) / SECOND;
  const row = (name: string, retriesAt: (step: number) => boolean) => {
    const steps = Array.from({ length: STEPS }, (_, i) => retriesAt(i + 1));
    const card: Card = {
      title: name,
      value: `${steps.filter(Boolean).length} retries`,
      tokens: steps.map((retries): Token =>
        retries ? { epoch: valueColor("retry") } : { state: "open" },
      ),
      tokensPerLine: STEPS,
    };
    return { cards: [card] };
  };
  return {
    type: "cards",
    title: `${STEPS * wait} seconds without a response`,
    rows: [
      row(`Always wait ${wait} s`, () => true),
      row(`Wait ${wait}, ${2 * wait}, ${4 * wait}, then ${8 * wait} s`, (step) =>
        [1, 3, 7, 15].includes(step),
      ),
    ],
  };
});
