/** Close-ups of a product page, the Shop's threads, Little's law, and the customers in the payment queue. */
import {
  contextOf,
  defineChecks,
  figureMetric,
  metricValue,
  readMonotonic,
  SECOND,
  valueColor,
  type Card,
  type Cards,
  type Micros,
  type QueueContext,
  type Token,
  type World,
} from "#sdk";
import { disciplineOf } from "./services.ts";
import { rateOf, threadsOf, timeoutOf } from "./settings.ts";

const { defineMetric } = defineChecks();

const seconds = (time: Micros): string => `${Number((time / SECOND).toFixed(1))} s`;
const colorOf = (f: string) => ({ epoch: valueColor(f) });

/** The latest page view. Its `result` is the value that it returned, or `error`, and is missing until it ends. */
type PageView = { readonly op: number; readonly began: Micros; readonly result?: unknown } | null;

/** Shows the product page that the latest visitor gets. */
export const productPage = defineMetric<PageView>({
  id: "page",
  current: true,
  start: () => null,
  on: {
    call: (before, { time, data: { op, operation } }) =>
      operation.f === "page" ? { op, began: time } : before,
    return: (before, { data: { op, value } }) =>
      op === before?.op ? { ...before, result: value ?? "error" } : before,
  },
  read: () => [],
  figure(view, { time, settings }) {
    const boxes: Readonly<Record<string, Card>> = {
      recommendations: { emblem: "sparkles", value: "Just for you", severity: "good" },
      bestsellers: {
        emblem: "glowing-star",
        value: "Bestsellers",
        severity: "warning",
        stamp: "fallback",
      },
      error: { emblem: "collision", value: "Error", severity: "bad" },
    };
    const waiting: Card = {
      emblem: "hourglass-not-done",
      value: "Loading…",
      state: "open",
      meter: { value: time - (view?.began ?? time), max: timeoutOf(settings) },
    };
    const box = boxes[String(view?.result)] ?? waiting;
    const product: Card = { title: "Sneakers", emblem: "running-shoe" };
    const cards = [product, { title: "You might also like", ...colorOf("page"), ...box }];
    return { type: "cards", title: "What the customer sees", rows: [{ cards }] };
  },
});

/** The most threads that have a card each. */
const MAX_THREADS = 8;
/** A thread that has waited this long is drawn as stuck. */
const STUCK = SECOND / 2;

/** The operation that each thread is running, or null if it's free. An operation takes the first free thread. */
type Pool = readonly ({ readonly op: number; readonly f: string; readonly began: Micros } | null)[];

/** Shows what each thread is waiting for, and for how long. Drawn only for a pool with a limit. */
export const threads = defineMetric<Pool>({
  id: "threads",
  current: true,
  start: () => [],
  on: {
    call: (pool, { time: began, data: { op, operation } }, { settings }) =>
      threadsOf(settings) === Infinity
        ? pool
        : pool.toSpliced([...pool, null].indexOf(null), 1, { op, f: operation.f, began }),
    return: (pool, { data: { op } }) =>
      pool.length === 0 ? pool : pool.map((task) => (task?.op === op ? null : task)),
    crash: (pool, { node }) => (node === "shop" ? [] : pool),
  },
  read: () => [],
  figure(pool, { time, settings }) {
    const size = threadsOf(settings);
    if (size === Infinity) return null;
    const cards = Array.from({ length: Math.min(size, MAX_THREADS) }, (_, i): Card => {
      const task = pool[i];
      if (!task) return { title: "free", emblem: "slightly-smiling-face", state: "open" };
      const waited = time - task.began;
      const busy = task.f === "order" ? "shopping-cart" : "sparkles";
      return {
        title: task.f === "order" ? "order" : "page view",
        ...colorOf(task.f),
        emblem: waited > STUCK ? "sleeping-face" : busy,
        value: `${(waited / SECOND).toFixed(1)} s`,
      };
    });
    const rows = [cards.slice(0, 4), cards.slice(4)].filter((row) => row.length > 0);
    const which = size > MAX_THREADS ? `${MAX_THREADS} of ${size} threads` : "Threads";
    const title = `${which}, and how long they’ve waited`;
    return { type: "cards", title, rows: rows.map((cards) => ({ cards })) };
  },
});

/** Applies Little's law to page views that all wait until they time out. */
export const littlesLaw = figureMetric("littles-law", ({ settings }) => {
  const [rate, timeout, size] = [
    rateOf(settings, "pages"),
    timeoutOf(settings),
    threadsOf(settings),
  ];
  const needed = Math.ceil((rate * timeout) / SECOND);
  const tokens = Array.from({ length: Math.min(needed, 40) }, (_, i): Token =>
    i < size ? colorOf("page") : { severity: "bad" },
  );
  const cards: Card[] = [
    { title: "Per second", ...colorOf("page"), emblem: "sparkles", value: String(rate) },
    { title: "Each waits", emblem: "stopwatch", value: seconds(timeout), link: { sign: "×" } },
    {
      title: "Threads",
      value: String(needed),
      tokens,
      tokensPerLine: 8,
      link: { sign: "=" },
      ...(needed >= size
        ? { severity: "bad", stamp: needed > size ? `only ${size} exist` : `all ${size}` }
        : { severity: "good" }),
    },
  ];
  return { type: "cards", title: "What stuck page views need", rows: [{ cards }] };
});

/** Each picture in the payment queue stands for this many customers. */
const PER_PICTURE = 25;
const MAX_PICTURES = 12;

/**
 * Splits the payment queue into the customers who are still waiting and those whose call has timed out. The group that
 * the service takes from is next to the customer being served.
 */
function drawLine(world: World): Cards | null {
  const node = world.node("pay");
  const pay = contextOf<QueueContext>(node);
  if (!pay) return null;
  const now = readMonotonic(node.clock, world.time);
  const timeout = timeoutOf(world.settings);
  const { newestFirst } = disciplineOf(world.settings);
  const gone = pay.queue.filter(({ queued = now }) => now - queued > timeout).length;
  const group = (title: string, emblem: string, count: number): Card => ({
    title,
    ...colorOf("order"),
    value: String(count),
    tokensPerLine: 4,
    tokens: Array.from({ length: Math.min(MAX_PICTURES, Math.ceil(count / PER_PICTURE)) }, () => ({
      emblem,
    })),
    ...(count === 0 && { state: "idle" }),
  });
  const old = group("Gave up", "ghost", gone);
  const fresh = group("Still here", "neutral-face", pay.queue.length - gone);
  const job = pay.served[0];
  const waited = now - (job?.queued ?? now);
  const isLate = waited > timeout;
  const served: Card = job
    ? {
        emblem: isLate ? "ghost" : "slightly-smiling-face",
        fields: [{ label: "waited", text: seconds(waited), severity: isLate ? "bad" : "good" }],
        severity: isLate ? "bad" : "good",
        stamp: isLate ? "already left" : "in time",
      }
    : { emblem: "credit-card", state: "open" };
  const serving: Card = { title: "Now serving", ...served, link: { sign: "to" } };
  const cards = newestFirst ? [old, fresh, serving] : [fresh, old, serving];
  const title = `The line, with the ${newestFirst ? "newest" : "oldest"} in front`;
  return { type: "cards", title, rows: [{ cards }] };
}

/** Counts and draws the payment queue. */
export const paymentLine = defineMetric<null>({
  id: "line",
  current: true,
  start: () => null,
  read(_, world) {
    const length = contextOf<QueueContext>(world.node("pay"))?.queue.length ?? null;
    return [metricValue("line", "orders waiting at pay", length, { kind: "current" })];
  },
  figure: (_, world) => drawLine(world),
});

const PARTS = ["convenience-store", "package", "credit-card", "sparkles"];

/** Compares the store's four parts in one program with the same parts as services that each own their data. */
export const monolith = figureMetric("monolith", () => {
  const cards: Card[] = [
    {
      title: "Monolith",
      tokens: [...PARTS.map((emblem) => ({ emblem })), { text: "data" }],
      tokensPerLine: 2,
    },
    ...PARTS.map((emblem, i): Card => ({
      emblem,
      tokens: [{ text: "data" }],
      tone: "follower",
      ...(i === 0 && { link: { sign: "to" } }),
    })),
  ];
  return { type: "cards", title: "One program becomes four", rows: [{ cards }] };
});
