/** Close-ups of a gateway's checks, its counts of the bot's requests, Alice's token bucket, and the canary's results. */
import {
  contextOf,
  defineChecks,
  figureMetric,
  metricValue,
  MINUTE,
  numberOf,
  ruleOn,
  SECOND,
  valueColor,
  type Card,
  type Micros,
  type NodeId,
  type QueueContext,
  type Timeline,
  type Token,
  type VisualMetric,
  type World,
} from "#sdk";
import { API_KEYS, CANARY, isIssued, ROUTES, STABLE, type ApiRequest } from "./api.ts";
import { AUTHENTICATE, gateways, resultsOf } from "./gateway.ts";
import { clocksOf } from "./invariants.ts";
import { limiterOf, minuteOf } from "./limiters.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, ApiRequest>();

const repeat = (length: number, token: Token): Token[] => Array.from({ length }, () => token);

/** The gateway's checks, in order, each named after the log event for a request that fails it. */
const CHECKS = ["unauthorized", "not-found", "throttled"] as const;

interface Inspection {
  /** The latest request from a person, and the number of checks that it passed, once a gateway has it. */
  readonly request: { client: NodeId; apiKey: string; path: string } | null;
  readonly passed: number | null;
  /** The number of requests with an invalid key that got through. */
  readonly intruders: number;
}

const afterChecks =
  (passed: number) =>
  (before: Inspection, { client }: { readonly client: NodeId }): Inspection => {
    if (client !== before.request?.client) return before;
    const isIntruder = passed === CHECKS.length && !isIssued(before.request.apiKey);
    return { ...before, passed, intruders: before.intruders + Number(isIntruder) };
  };

/** Follows a person's latest request through the checks, and compares its key with the valid ones. */
export const checks = defineMetric<Inspection>({
  id: "checks",
  current: true,
  start: () => ({ request: null, passed: null, intruders: 0 }),
  on: {
    send: {
      ClientRequest: (before, { apiKey, operation }, { node: client }) =>
        client === "bot"
          ? before
          : { ...before, request: { client, apiKey, path: operation.key! }, passed: null },
    },
    log: {
      ...Object.fromEntries(CHECKS.map((name, i) => [name, afterChecks(i)])),
      forwarded: afterChecks(CHECKS.length),
    },
  },
  read: ({ intruders }) => [
    metricValue("intruders", "requests allowed with a fake key", intruders, {
      kind: "current",
      tone: intruders > 0 ? "bad" : "good",
    }),
  ],
  figure({ request, passed }, { settings }) {
    const key = request?.apiKey ?? "";
    const isChecked = passed !== null && ruleOn(settings, AUTHENTICATE);
    const isValid = isIssued(key);
    const cards: Card[] = [
      {
        title: request ? `${request.client}’s key` : "Key",
        emblem: "key",
        value: key,
        ...(isChecked && { severity: isValid ? "good" : "bad", stamp: isValid ? "OK" : "401" }),
      },
      {
        title: "Valid keys",
        tone: "follower",
        link: { sign: !isChecked ? "vs." : isValid ? "=" : "≠" },
        fields: Object.entries(API_KEYS).map(([label, text]) => ({ label, text })),
      },
    ];
    return { type: "cards", title: "Who’s calling?", rows: [{ cards }] };
  },
});

const SERVICE_EMBLEMS: Readonly<Record<string, string>> = {
  films: "clapper-board",
  tickets: "ticket",
};

/** Shows the routing table, with the route of a person's latest request lit up. */
export const routes: VisualMetric<Inspection> = {
  ...checks,
  id: "routes",
  read: () => [],
  figure: ({ request, passed }) => ({
    type: "cards",
    title: "Where each path goes",
    rows: Object.entries(ROUTES).map(([path, service]) => {
      const look: Card =
        request?.path === path && passed === CHECKS.length
          ? { state: "current", severity: "good" }
          : { state: "idle" };
      const emblem = SERVICE_EMBLEMS[path]!;
      return {
        cards: [
          { value: `“/${path}”`, ...look },
          { value: service, emblem, link: { sign: "to" }, ...look },
        ],
      };
    }),
  }),
};

/** The bot's requests that one gateway let in during one minute on its clock. */
interface Count {
  readonly gateway: NodeId;
  readonly minute: number;
  readonly count: number;
  readonly first: Micros;
  readonly last: Micros;
}

function withRequest(all: readonly Count[], gateway: NodeId, world: World): readonly Count[] {
  const { time } = world;
  const minute = minuteOf(clocksOf(world.node(gateway), world));
  const i = all.findIndex((old) => old.gateway === gateway && old.minute === minute);
  if (i >= 0) return all.with(i, { ...all[i]!, count: all[i]!.count + 1, last: time });
  const recent = all.filter(({ last }) => time - last < 2 * MINUTE);
  return [...recent, { gateway, minute, count: 1, first: time, last: time }];
}

/**
 * Adds up the bot's admitted requests: across gateways if there are several, or else across the last two minutes. A token
 * bucket has no windows, so its total is split into one full bucket and the tokens earned on top of that.
 */
export const counts = defineMetric<readonly Count[]>({
  id: "counts",
  current: true,
  start: () => [],
  on: {
    log: {
      forwarded: (all, { client }, { node }, world) =>
        client === "bot" ? withRequest(all, node, world) : all,
    },
  },
  read: () => [],
  figure(all, world) {
    const nodes = gateways.all(world);
    const limit = numberOf(world.settings.parameters["limit"]);
    const parts = nodes.slice(0, 2).flatMap((node) => {
      const now = minuteOf(clocksOf(node, world));
      return (nodes.length === 1 && now > 0 ? [now - 1, now] : [now]).map((minute) => ({
        title: nodes.length === 1 ? `Minute ${minute + 1}` : node.spec.id,
        own: all.find((old) => old.gateway === node.spec.id && old.minute === minute),
      }));
    });
    const shown = parts.flatMap(({ own }) => own ?? []);
    const total = shown.reduce((sum, { count }) => sum + count, 0);
    const isBucket = nodes.length === 1 && world.settings.parameters["limiter"] === "bucket";
    const terms = isBucket
      ? [
          { title: "Saved", count: Math.min(total, limit) },
          { title: "Newly earned", count: Math.max(0, total - limit) },
        ]
      : parts.map(({ title, own }) => ({ title, count: own?.count ?? 0 }));
    const cards = terms.map(({ title, count }, i): Card => ({
      title,
      epoch: valueColor("bot"),
      emblem: isBucket ? "coin" : "robot",
      value: String(count),
      meter: { value: count, max: limit },
      ...(count >= limit && { stamp: isBucket ? "spent" : "full" }),
      ...(i > 0 && { link: { sign: "+" } }),
    }));
    if (cards.length > 1 && shown.length > 0) {
      const start = Math.min(...shown.map((c) => c.first));
      const span = Math.max(...shown.map((c) => c.last)) - start;
      const ratio = Number((total / limit).toFixed(1));
      cards.push({
        title: `In ${Math.max(1, Math.round((world.time - start) / SECOND))} s`,
        value: String(total),
        link: { sign: "=" },
        severity: "good",
        ...(ratio > 1 && span <= MINUTE && { severity: "bad", stamp: `${ratio}× the limit` }),
      });
    }
    return { type: "cards", title: "Requests let in for bot", rows: [{ cards }] };
  },
});

/**
 * Draws the bot's admitted requests on a time axis, under the two minutes that meet at the nearest boundary. It assumes
 * that the gateway's clock is right.
 */
function boundaryFigure(all: readonly Count[], time: Micros, extra: readonly Timeline[] = []) {
  const minute = Math.max(1, Math.round(time / MINUTE));
  const boundary = minute * MINUTE;
  const [from, to] = [boundary - SECOND, boundary + SECOND];
  const shown = all.filter(({ first, last }) => last >= from && first <= to);
  const spans = shown.map(({ first, last, count }) => ({
    from: Math.max(from, first),
    to: Math.min(to, last),
    text: String(count),
    epoch: valueColor("bot"),
  }));
  const lines: Timeline[] = [
    {
      label: "Window",
      spans: [
        { from, to: boundary, text: `Minute ${minute}`, tone: "follower" },
        { from: boundary, to, text: `Minute ${minute + 1}`, tone: "client" },
      ],
    },
    { label: "Let in", spans },
    ...extra,
  ];
  const title = `Requests let in for bot: ${shown.reduce((sum, { count }) => sum + count, 0)}`;
  return { type: "times", title, from, to, lines } as const;
}

export const windows: VisualMetric<readonly Count[]> = {
  ...counts,
  id: "windows",
  figure: (all, { time }) => boundaryFigure(all, time),
};

interface Ambush {
  readonly all: readonly Count[];
  /** When a gateway last let Alice in, and the length of her service's queue at that moment. */
  readonly alice: { readonly at: Micros; readonly waiting: number } | null;
}

/** Adds Alice's request to the time axis, with the queue that she found. */
export const ambush = defineMetric<Ambush>({
  id: "ambush",
  current: true,
  start: () => ({ all: [], alice: null }),
  on: {
    log: {
      forwarded(before, { client, service }, { node, time }, world) {
        if (client === "bot") return { ...before, all: withRequest(before.all, node, world) };
        const waiting = contextOf<QueueContext>(world.node(service))?.queue.length ?? 0;
        const isShown = client === "alice" && time >= MINUTE - SECOND;
        return isShown ? { ...before, alice: { at: time, waiting } } : before;
      },
    },
  },
  read: () => [],
  figure({ all, alice }, { time }) {
    const marks = alice
      ? [{ at: alice.at, text: `${alice.waiting} in line`, epoch: valueColor("alice") }]
      : [];
    return boundaryFigure(all, time, [{ label: "alice", spans: [], marks }]);
  },
});

/** Shows the oldest and newest entries in the bot's sliding log, and whether there's room for another. */
export const slidingLog = figureMetric("sliding-log", (world) => {
  const gateway = gateways.getContext(gateways.one(world));
  if (gateway?.parameters["limiter"] !== "log") return null;
  const { monotonic } = clocksOf(gateways.one(world), world);
  const ages = (gateway.counters[API_KEYS.bot] ?? [])
    .map((time) => monotonic - time)
    .filter((age) => age <= MINUTE);
  const limit = numberOf(gateway.parameters["limit"]);
  const fields = ages
    .map((age, i) => ({ label: `#${i + 1}`, text: `${(age / SECOND).toFixed(1)} s ago` }))
    .filter((_, i) => i === 0 || i === ages.length - 1);
  const cards: Card[] = [
    { title: "Entries", epoch: valueColor("bot"), fields },
    {
      title: "In the last 60 s",
      emblem: "robot",
      value: `${ages.length} of ${limit}`,
      link: { sign: "to" },
      ...(ages.length >= limit && { severity: "warning", stamp: "no more yet" }),
    },
  ];
  return { type: "cards", title: "bot’s sliding log", rows: [{ cards }] };
});

/** Counts the requests that were over the rate limit. */
export const rejected = defineMetric<number>({
  id: "rejected",
  start: () => 0,
  on: { log: { throttled: (count) => count + 1 } },
  read: (count) => [metricValue("rejected", "requests rejected with 429", count)],
});

/** The most tokens that are drawn one by one. */
const MAX_COINS = 6;

/** Shows the tokens that Alice could spend right now, and how close she is to earning the next one. */
export const bucket = figureMetric("bucket", (world) => {
  const gateway = gateways.getContext(gateways.one(world));
  if (gateway?.parameters["limiter"] !== "bucket") return null;
  const size = numberOf(gateway.parameters["limit"]);
  const counter = gateway.counters[API_KEYS.alice] ?? [];
  const level = limiterOf(gateway).left(counter, clocksOf(gateways.one(world), world));
  const tokens = Math.floor(level);
  const coins = [
    ...repeat(tokens, { emblem: "coin" }),
    ...repeat(size - tokens, { emblem: "coin", state: "open" }),
  ];
  const cards: Card[] = [
    {
      title: "Next token",
      emblem: "hourglass-not-done",
      meter: { value: level % 1, max: 1 },
      ...(tokens === size && { state: "idle" }),
    },
    {
      title: "Bucket",
      tone: "leader",
      link: { sign: "to" },
      value: `${tokens} of ${size}`,
      ...(size <= MAX_COINS && { tokens: coins }),
      ...(tokens === 0 && { severity: "bad", stamp: "empty" }),
    },
  ];
  return { type: "cards", title: "alice’s tokens", rows: [{ cards }] };
});

/** The most results of one kind that are drawn as dots. */
const MAX_DOTS = 60;

/** Shows a dot for each request that each version answered or failed. */
export const versions = figureMetric("versions", (world) => {
  const gateway = gateways.getContext(gateways.one(world));
  if (!gateway) return null;
  const isRolledBack = gateway.weight === 0 && resultsOf(gateway, CANARY).failed > 0;
  const cards = [STABLE, CANARY].map((title): Card => {
    const { ok, failed } = resultsOf(gateway, title);
    return {
      title,
      tone: "follower",
      value: ok + failed === 0 ? "none yet" : `${failed} of ${ok + failed} failed`,
      tokensPerLine: 12,
      tokens: [
        ...repeat(Math.min(failed, MAX_DOTS), { severity: "bad" }),
        ...repeat(Math.min(ok, MAX_DOTS), { severity: "good" }),
      ].slice(0, MAX_DOTS),
      stamp: `gets ${title === CANARY ? gateway.weight : 100 - gateway.weight}%`,
      ...(title === CANARY && { link: { sign: "vs." } }),
      ...(title === CANARY && isRolledBack && { severity: "bad", stamp: "rolled back" }),
    };
  });
  return { type: "cards", title: "Results by version", rows: [{ cards }] };
});
