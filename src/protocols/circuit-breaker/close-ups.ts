/** Close-ups of one request's attempts, the queue and traffic in a storm, the retry budgets, the breaker, and a herd of retries. */
import {
  contextOf,
  defineChecks,
  figureMetric,
  MILLISECOND,
  SECOND,
  slidingWindow,
  totalsAt,
  valueColor,
  withSample,
  type Bar,
  type Card,
  type Micros,
  type QueueContext,
  type Request,
  type Response,
  type SlidingWindow,
  type Token,
  type VisualMetric,
  type World,
} from "#sdk";
import { callersIn, serverIn } from "./selectors.ts";
import type { CallerConfig, CallerContext } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, Request | Response>();

/** The close-ups of one caller show the first one. */
const firstCaller = (world: World) => callersIn(world)[0]!;
const configOf = (world: World) => firstCaller(world).spec.config as CallerConfig;
const seconds = (time: Micros): string => `${Number((time / SECOND).toFixed(1))} s`;
const colorOf = (attempt: number) => valueColor(attempt > 1 ? "retry" : "request");

/** A request's ID, and when each of its attempts was sent and answered. */
interface Attempts {
  readonly id: string;
  readonly tries: readonly { readonly sent: Micros; readonly answered?: Micros }[];
}

/** Shows each attempt of the first caller's latest request, and the backoff between them. */
export const attempts = defineMetric<Attempts>({
  id: "attempts",
  current: true,
  start: () => ({ id: "", tries: [] }),
  on: {
    send: {
      Request(before, { id, attempt }, { node, time: sent }) {
        if (node !== "c1") return before;
        if (attempt === 1) return { id, tries: [{ sent }] };
        return id === before.id ? { id, tries: [...before.tries, { sent }] } : before;
      },
    },
    deliver: {
      Response: (before, { id, attempt }, { time: answered }) =>
        id === before.id
          ? { id, tries: before.tries.map((t, i) => (i === attempt - 1 ? { answered, ...t } : t)) }
          : before,
    },
  },
  read: () => [],
  figure({ tries }, world) {
    const { timeout } = configOf(world);
    const cards = tries.slice(0, 4).map(({ sent, answered }, i): Card => {
      const waited = (answered ?? world.time) - sent;
      const verdict: Card =
        waited >= timeout
          ? { emblem: answered ? "ghost" : "alarm-clock", stamp: answered ? "wasted" : "failed" }
          : answered
            ? { emblem: "shopping-bags", severity: "good", stamp: "OK" }
            : { emblem: "hourglass-not-done" };
      const backoff = i > 0 && Math.max(0, sent - tries[i - 1]!.sent - timeout);
      return {
        title: `Try ${i + 1}`,
        epoch: colorOf(i + 1),
        meter: { value: waited, max: timeout },
        ...(waited >= timeout && { severity: answered ? "bad" : "warning" }),
        ...verdict,
        ...(backoff !== false && { link: { sign: "to", text: seconds(backoff) } }),
      };
    });
    return { type: "cards", title: "One shopper’s request", rows: [{ cards }] };
  },
});

const COLUMN = 2 * SECOND;
const COLUMNS = 9;

/** The queue's length at the end of a column, and whether the server was slow during that column. */
interface Column {
  readonly length: number;
  readonly slow: boolean;
}

const EMPTY: Column = { length: 0, slow: false };

/** Charts the length of the server's queue at the end of every two seconds, for the first 18 seconds. */
export const backlog = defineMetric<readonly Column[]>({
  id: "backlog",
  current: true,
  start: () => [],
  step(columns, _, world) {
    const index = Math.max(0, Math.ceil(world.time / COLUMN) - 1);
    const old = columns[index];
    const length = contextOf<QueueContext>(serverIn(world))?.queue.length ?? 0;
    const slow = old?.slow === true || world.settings.parameters["speed"] !== "100%";
    if (index >= COLUMNS || (old?.length === length && old.slow === slow)) return columns;
    return Array.from({ length: index + 1 }, (__, i) =>
      i < index ? (columns[i] ?? EMPTY) : { length, slow },
    );
  },
  read: () => [],
  figure(columns, world) {
    const { workers, service, timeout } = configOf(world);
    const inTime = (workers * timeout) / service;
    const bars = Array.from({ length: COLUMNS }, (_, i): Bar => {
      const { length: value, slow } = columns[i] ?? EMPTY;
      const severity = value > inTime ? "bad" : slow ? "warning" : null;
      return {
        label: `${seconds((i + 1) * COLUMN)}${slow ? "\nslow" : ""}`,
        value,
        text: i < columns.length ? String(value) : "",
        ...(severity ? { severity } : { epoch: colorOf(1) }),
      };
    });
    return {
      type: "bars",
      title: "s1’s queue over time",
      direction: "columns",
      max: 200,
      bars,
    };
  },
});

type Traffic = Readonly<Record<"first" | "retries" | "served", SlidingWindow>>;

/** Compares the attempts of the last four seconds with the server's capacity and with the goodput. */
export const traffic = defineMetric<Traffic>({
  id: "traffic",
  current: true,
  start() {
    const empty = slidingWindow(4 * SECOND);
    return { first: empty, retries: empty, served: empty };
  },
  on: {
    send: {
      Request(before, { attempt }, { time }) {
        const kind = attempt > 1 ? "retries" : "first";
        return { ...before, [kind]: withSample(before[kind], time) };
      },
    },
    return: (before, { time, data }) =>
      data.outcome === "ok" ? { ...before, served: withSample(before.served, time) } : before,
  },
  read: () => [],
  figure(windows, world) {
    const rate = (kind: keyof Traffic) =>
      Math.round(totalsAt(windows[kind], world.time).perSecond ?? 0);
    const bar = (label: string, value: number) => ({ label, value, text: String(value) });
    const { workers, service } = configOf(world);
    const [capacity, all] = [(workers * SECOND) / service, rate("first") + rate("retries")];
    return {
      type: "bars",
      title: "Each second",
      direction: "rows",
      max: 3 * capacity,
      line: { at: capacity, text: `capacity: ${capacity}` },
      bars: [
        { ...bar("New requests", rate("first")), epoch: colorOf(1) },
        { ...bar("With retries", all), epoch: colorOf(2) },
        { ...bar("Goodput", rate("served")), severity: "good" },
      ],
    };
  },
});

/** Shows each caller's retry budget as coins, with its progress toward the next one. */
export const budgets = figureMetric("budgets", (world) => {
  const cards = callersIn(world).map((node): Card => {
    const budget = contextOf<CallerContext>(node)?.budget ?? 0;
    const tokens = Array.from({ length: configOf(world).saved }, (_, i): Token =>
      i + 1 <= budget ? { emblem: "coin" } : { emblem: "coin", state: "open" },
    );
    return {
      title: node.spec.id,
      tone: "leader",
      tokens,
      tokensPerLine: 3,
      meter: { value: budget % 1, max: 1 },
      ...(budget < 1 && { severity: "warning", stamp: "can’t retry" }),
    };
  });
  return { type: "cards", title: "Retry budgets", rows: [{ cards }] };
});

const BREAKER_STATES: Readonly<
  Record<string, Required<Pick<Card, "title" | "emblem" | "severity">>>
> = {
  closed: { title: "Closed", emblem: "check-mark-button", severity: "good" },
  open: { title: "Open", emblem: "stop-sign", severity: "bad" },
  halfOpen: { title: "Half-open", emblem: "envelope", severity: "warning" },
};

/** When the first caller's breaker last opened, and how many failures had opened it. */
interface Trip {
  readonly at: Micros;
  readonly failures: number;
}

/** Shows the first caller's breaker as a state machine. */
export const breaker = defineMetric<Trip>({
  id: "breaker",
  current: true,
  start: () => ({ at: 0, failures: 0 }),
  on: {
    log: {
      opened: (before, { failures }, { node, time: at }) =>
        node === "c1" ? { at, failures } : before,
      "still-failing": (before, _, { node, time: at }) =>
        node === "c1" ? { ...before, at } : before,
    },
  },
  read: () => [],
  figure({ at, failures }, world) {
    const node = firstCaller(world);
    const caller = contextOf<CallerContext>(node);
    if (!caller) return null;
    const { window, sleepWindow } = caller.config;
    const { stateName } = node;
    const look = (state: string, severity: "good" | "warning" | "bad"): Card =>
      state === stateName ? { state: "current", severity } : { state: "idle" };
    // An open breaker has cleared its outcomes, so the card keeps showing the count that opened it.
    const tokens = Array.from({ length: window }, (_, i): Token => {
      const ok = stateName === "closed" ? caller.outcomes[i] : i < window - failures;
      return ok === undefined ? { state: "open" } : { severity: ok ? "good" : "bad" };
    });
    const cards: Card[] = [
      { title: "Closed", tokens, tokensPerLine: 5, ...look("closed", "good") },
      {
        title: "Open",
        emblem: "stop-sign",
        meter: { value: stateName === "open" ? world.time - at : 0, max: sleepWindow },
        link: { sign: "to", text: `${window / 2} of ${window}\nfail` },
        ...look("open", "bad"),
      },
      {
        title: "Half-open",
        emblem: "envelope",
        link: { sign: "to", text: seconds(sleepWindow) },
        ...(caller.trial !== 0 && { stamp: "trial" }),
        ...look("halfOpen", "warning"),
      },
    ];
    return { type: "cards", title: "c1’s breaker", rows: [{ cards }] };
  },
});

/** Adds the two ways out of the half-open state. */
export const trial: VisualMetric<Trip> = {
  ...breaker,
  id: "trial",
  figure(trip, world) {
    const figure = breaker.figure!(trip, world);
    const below = "trial works → Closed · trial fails → Open";
    return figure?.type === "cards" ? { ...figure, below } : figure;
  },
};

/** Shows the state of every caller's breaker. */
export const breakers = figureMetric("breakers", (world) => {
  const cards = callersIn(world).map(({ spec, stateName }): Card => {
    const { title: stamp = "down", ...look } = BREAKER_STATES[stateName] ?? {};
    return { ...look, title: spec.id, stamp };
  });
  return { type: "cards", title: "Everyone’s breaker", rows: [{ cards }] };
});

const SLOT = 100 * MILLISECOND;
const SLOTS = 7;

/** Counts the retries that reach the server in each tenth of a second after a restart resets the connections. */
export const herd = defineMetric<{ readonly since: Micros; readonly slots: readonly number[] }>({
  id: "herd",
  current: true,
  start: () => ({ since: -Infinity, slots: [] }),
  on: {
    log: {
      reset: (old, _, { time }) => (time - old.since > SLOT ? { since: time, slots: [] } : old),
    },
    deliver: {
      Request(before, { attempt }, { time }) {
        const slot = Math.max(1, Math.round((time - before.since) / SLOT));
        return attempt > 1 && slot <= SLOTS
          ? { ...before, slots: [...before.slots, slot] }
          : before;
      },
    },
  },
  read: () => [],
  figure({ slots }, world) {
    const { workers } = configOf(world);
    const bars = Array.from({ length: SLOTS }, (_, i) => {
      const value = slots.filter((slot) => slot === i + 1).length;
      const color = value > workers ? { severity: "bad" as const } : { epoch: colorOf(2) };
      return { label: seconds((i + 1) * SLOT), value, text: value > 0 ? `${value}` : "", ...color };
    });
    const line = { at: workers, text: `${workers} workers` };
    return {
      type: "bars",
      title: "When the retries arrive",
      direction: "columns",
      max: 10,
      bars,
      line,
    };
  },
});
