/** Measures the cost of a total order. */
import {
  defineChecks,
  errorCount,
  metricValue,
  durationValue,
  SECOND,
  slidingWindow,
  totalsAt,
  withSample,
  type Micros,
  type SlidingWindow,
  type World,
} from "#sdk";
import { keyOf } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { contextOrDisk, processesOf } from "./selectors.ts";

interface Costs {
  readonly processes: number;
  readonly messages: number;
  readonly made: number;
  /** The updates that some process hasn't applied yet: when each was made, and how many have applied it. */
  readonly open: ReadonlyMap<string, { readonly made: Micros; readonly applied: number }>;
  /** The number of updates that every process has applied. */
  readonly everywhere: number;
  /** How long the recent ones took, in simulated µs. */
  readonly waits: SlidingWindow;
}

/** Counts the updates applied everywhere, the messages per update, and the time that each one takes. */
export const orderingCosts = defineChecks<typeof logEvents>().defineMetric<Costs>({
  id: "ordering",
  start: (world) => ({
    processes: processesOf(world).length,
    messages: 0,
    made: 0,
    open: new Map(),
    everywhere: 0,
    waits: slidingWindow(20 * SECOND),
  }),
  on: {
    send: (costs, { data }) =>
      data.message.type === "Letter" ? costs : { ...costs, messages: costs.messages + 1 },
    log: {
      made: (costs, update, { time }) => ({
        ...costs,
        made: costs.made + 1,
        open: new Map(costs.open).set(keyOf(update), { made: time, applied: 0 }),
      }),
      applied: (costs, update, { time }) => afterApplying(costs, keyOf(update), time),
    },
  },
  read: ({ messages, made, everywhere, waits, open }, world) => [
    metricValue("everywhere", "updates applied everywhere", everywhere),
    metricValue(
      "messages",
      "messages per update",
      made === 0 ? null : Math.round((10 * messages) / made) / 10,
    ),
    durationValue("wait", "time to apply everywhere", meanWait(waits, open, world.time), {
      kind: "latency",
    }),
    errorCount("disputed", "recent updates in the wrong order", disputedPositions(world).size),
    errorCount("stuck", "stuck updates", countStuck(open, world)),
  ],
});

/** Returns the recent updates’ mean wait. An update that is still waiting counts once it has waited longer than that. */
function meanWait(waits: SlidingWindow, open: Costs["open"], now: Micros): Micros | null {
  const { sum, count, mean } = totalsAt(waits, now);
  const late = [...open.values()].map(({ made }) => now - made).filter((age) => age > (mean ?? 0));
  return count + late.length === 0
    ? null
    : late.reduce((a, b) => a + b, sum) / (count + late.length);
}

function afterApplying(costs: Costs, key: string, now: Micros): Costs {
  const one = costs.open.get(key);
  if (!one) return costs;
  const open = new Map(costs.open);
  const applied = one.applied + 1;
  if (applied < costs.processes) return { ...costs, open: open.set(key, { ...one, applied }) };
  open.delete(key);
  return {
    ...costs,
    open,
    everywhere: costs.everywhere + 1,
    waits: withSample(costs.waits, now, now - one.made),
  };
}

/** Returns the list positions, counted from 0, at which two processes recently applied different updates. */
function disputedPositions(world: World): ReadonlySet<number> {
  const first = new Map<number, string>();
  const disputed = new Set<number>();
  for (const { applied = 0, log = [] } of processesOf(world).map(contextOrDisk))
    log.forEach((update, i) => {
      const position = applied - log.length + i;
      if (!first.has(position)) first.set(position, keyOf(update));
      else if (first.get(position) !== keyOf(update)) disputed.add(position);
    });
  return disputed;
}

/** Without faults, an update is applied well within this time. */
const STUCK_AFTER = 3 * SECOND;

/** Counts the overdue updates in the queues of the running processes. */
function countStuck(open: Costs["open"], world: World): number {
  const queued = processesOf(world)
    .filter(({ status }) => status === "up")
    .flatMap((node) => (contextOrDisk(node).queue ?? []).map(keyOf));
  return new Set(
    queued.filter((key) => world.time - (open.get(key)?.made ?? Infinity) > STUCK_AFTER),
  ).size;
}

/** Counts the recent receive events whose timestamp isn't above their send event's. */
export const lowReceives = defineChecks<typeof logEvents>().defineMetric<SlidingWindow>({
  id: "too-low",
  start: () => slidingWindow(5 * SECOND),
  on: {
    log: {
      ticked: (recent, { clock, stamp }, { time }) =>
        clock > stamp ? recent : withSample(recent, time),
    },
  },
  read: (recent, { time }) => [
    errorCount("too-low", "recent receives stamped too low", totalsAt(recent, time).count),
  ],
});
