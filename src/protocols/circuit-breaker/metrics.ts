/**
 * Load and goodput over time. The offered load is everything that the callers send, including retries. Goodput counts the
 * responses that arrive in time. The rest of the server's work is wasted on attempts that have timed out.
 */
import {
  axis,
  badAbove,
  defineChecks,
  measuredSeries,
  metricValue,
  power,
  publishedSeries,
  SECOND,
  percentValue,
  formulaNote,
  ruleOn,
  type LogEvents,
  type Plot,
  type QueueConfig,
  type Request,
  type World,
  type Micros,
  type Response,
} from "#sdk";
import { speedOf } from "./server.ts";
import { BREAKER, CALLER, mostAttempts, REJECTED, RETRY_BUDGET } from "./state.ts";
import { isServerFree, queueIn, serverIn } from "./selectors.ts";

/** Counts of requests, attempts, and their outcomes. */
interface Counts {
  readonly asked: number;
  readonly attempts: number;
  readonly answered: number;
  readonly failed: number;
  readonly wasted: number;
  /** Failed requests that a breaker rejected while the server had a free worker. */
  readonly needless: number;
}

const ZERO_COUNTS: Counts = {
  asked: 0,
  attempts: 0,
  answered: 0,
  failed: 0,
  wasted: 0,
  needless: 0,
};

/** What happened in one second. */
export interface Tally extends Counts {
  /** The second's number, starting at 0. */
  readonly second: number;
  /** The server's capacity per second and its outstanding requests, at the end of the second. */
  readonly capacity: number;
  readonly queue: number;
  /** The most attempts per request, and which of the rules that limit them were on. */
  readonly policy: string;
}

/** How many seconds of history are kept. */
const KEPT = 90;
/** Values cover this many whole seconds, and the present one. */
const RECENT = 5;

function capacityOf(world: World): number {
  const { workers, service } = serverIn(world).spec.config as QueueConfig;
  const { status, slow } = serverIn(world);
  if (status !== "up" || world.holdTimers) return 0;
  // A slow node handles one event at a time, and a request takes two: its arrival and its completion.
  return Math.min(((workers * SECOND) / service) * speedOf(world.settings), SECOND / (2 * slow));
}

const policyOf = ({ settings }: World): string =>
  `${mostAttempts(settings.parameters)} ${ruleOn(settings, BREAKER)} ${ruleOn(settings, RETRY_BUDGET)}`;

/** Returns when the last second that fits ended, in simulated µs. */
const lastSecond = (tallies: readonly Tally[], fits: (tally: Tally) => boolean): Micros =>
  ((tallies.findLast(fits)?.second ?? -1) + 1) * SECOND;

function atSecond(tallies: readonly Tally[], world: World): readonly Tally[] {
  const second = Math.floor(world.time / SECOND);
  const last = tallies.at(-1);
  const state = { capacity: capacityOf(world), queue: queueIn(world), policy: policyOf(world) };
  if (last?.second === second) return [...tallies.slice(0, -1), { ...last, ...state }];
  const fresh: Tally[] = [];
  for (let current = (last?.second ?? -1) + 1; current <= second; current++)
    fresh.push({ second: current, ...ZERO_COUNTS, ...state });
  return [...tallies, ...fresh].slice(-KEPT);
}

function counted(before: readonly Tally[], what: keyof Counts, world: World): readonly Tally[] {
  const tallies = atSecond(before, world);
  const last = tallies.at(-1)!;
  return [...tallies.slice(0, -1), { ...last, [what]: last[what] + 1 }];
}

function sumOf(tallies: readonly Counts[]): Counts {
  const sum = { ...ZERO_COUNTS };
  for (const tally of tallies)
    for (const what of Object.keys(sum) as (keyof Counts)[]) sum[what] += tally[what];
  return sum;
}

/** Counts requests, attempts, responses, failures, and wasted work for each second. */
export const loadAndGoodput = defineChecks<LogEvents, Request | Response>().defineMetric<
  readonly Tally[]
>({
  id: "load",
  start: (world) => atSecond([], world),
  on: {
    call: (tallies, _, world) => counted(tallies, "asked", world),
    return(tallies, { data: { outcome, data } }, world) {
      const next = counted(tallies, outcome === "ok" ? "answered" : "failed", world);
      const needless = data?.["reason"] === REJECTED && isServerFree(world);
      return needless ? counted(next, "needless", world) : next;
    },
    send: { Request: (tallies, _, __, world) => counted(tallies, "attempts", world) },
    drop: { Response: (tallies, _, __, world) => counted(tallies, "wasted", world) },
  },
  measuredAt: (tallies) => lastSecond(tallies, () => true),
  staleAfter: RECENT * SECOND,
  step(tallies, { node, events }, world) {
    const wasted =
      node?.spec.kind === CALLER &&
      events.some(({ type, data }) => type === "deliver" && data.message.type === "Response") &&
      !events.some(({ type }) => type === "return");
    return wasted ? counted(tallies, "wasted", world) : tallies;
  },
  read(state, world) {
    const from = Math.floor(world.time / SECOND) - RECENT;
    const recent = state.filter(({ second }) => second >= from);
    const { asked, attempts, answered, failed, wasted, needless } = sumOf(recent);
    const ended = answered + failed;
    return [
      percentValue("goodput", "answered in time", answered, ended, {
        kind: "availability",
        tone: (percent) => (percent >= 90 ? "good" : percent < 50 ? "bad" : "plain"),
      }),
      metricValue(
        "amplification",
        "attempts per request",
        asked === 0 ? null : attempts / asked,
        badAbove(1.3),
      ),
      percentValue(
        "wasted",
        "of the server’s work wasted",
        wasted,
        answered + wasted,
        badAbove(49),
      ),
      percentValue("needless", "rejected despite a free worker", needless, ended, {
        measuredAt: lastSecond(state, ({ capacity }) => capacity > 0),
        tone: needless > 0.1 * ended ? "bad" : "plain",
      }),
      metricValue("queue", "at the server", queueIn(world), { ...badAbove(40), kind: "current" }),
    ];
  },
  plots(state, world) {
    // The current second isn't complete yet.
    const over = state.slice(0, -1);
    const of = (what: Exclude<keyof Tally, "policy">) =>
      over.map((tally) => [tally.second, tally[what]] as const);
    const time = axis("time", { unit: "s" });
    return [
      {
        id: "load",
        title: "Load and goodput",
        x: time,
        y: axis("per second", { from: 0 }),
        series: [
          measuredSeries("asked", "requests", "steps", of("asked")),
          measuredSeries("attempts", "attempts", "steps", of("attempts")),
          measuredSeries("answered", "goodput", "steps", of("answered")),
          publishedSeries("capacity", "capacity", "steps", of("capacity")),
        ],
      },
      {
        id: "queue",
        title: "Requests at the server",
        x: time,
        y: axis("requests", { from: 0 }),
        series: [measuredSeries("queue", "at the server", "steps", of("queue"))],
      },
      amplification(over, world),
    ];
  },
});

/** Returns the mean attempts per request if each fails independently with probability `p`, up to `most` attempts. */
export function expectedAttempts(p: number, most: number): number {
  let sum = 0;
  for (let i = 0; i < most; i++) sum += power(p, i);
  return sum;
}

/** The number of seconds that each point of the amplification plot covers. */
const BLOCK = 10;
const BUDGET_LINE = [
  [0, 1.1],
  [100, 1.1],
] as const;

/** Plots attempts per request against the failure rate, next to the geometric sum. */
function amplification(all: readonly Tally[], world: World): Plot {
  // The curves depend on the retry policy, so only the seconds under the present one are comparable.
  const over = all.slice(all.findLastIndex(({ policy }) => policy !== policyOf(world)) + 1);
  const hasBudget = ruleOn(world.settings, RETRY_BUDGET);
  const isLimited = hasBudget || ruleOn(world.settings, BREAKER);
  const most = mostAttempts(world.settings.parameters);
  const ratios: (readonly [number, number])[] = [];
  for (let i = 0; i + BLOCK <= over.length; i += BLOCK) {
    const { attempts, asked, answered } = sumOf(over.slice(i, i + BLOCK));
    if (attempts === 0 || asked === 0) continue;
    const failed = Math.max(0, Math.min(1, 1 - answered / attempts));
    ratios.push([Math.round(100 * failed), Math.round((100 * attempts) / asked) / 100]);
  }
  ratios.sort(([a], [b]) => a - b);
  const expected = Array.from(
    { length: 21 },
    (_, i) => [5 * i, expectedAttempts(i / 20, most)] as const,
  );
  return {
    id: "amplification",
    title: "Retry amplification",
    x: axis("attempts that failed", { unit: "%", from: 0, to: 100 }),
    y: axis("attempts per request", { from: 0, to: Math.max(2, most) }),
    series: [
      measuredSeries("measured", "this run, per 10 seconds", "points", ratios),
      ...(isLimited ? [] : [publishedSeries("geometric", "1 + p + p² + …", "line", expected)]),
      ...(hasBudget ? [publishedSeries("budget", "10% budget", "line", BUDGET_LINE)] : []),
    ],
    ...(isLimited && {
      note: formulaNote(`the ${hasBudget ? "retry budget" : "breaker"} stops some retries`),
    }),
  };
}
