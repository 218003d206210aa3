/** What a total order costs, in messages and in time. */
import {
  defineChecks,
  metricValue,
  durationValue,
  SECOND,
  slidingWindow,
  totalsAt,
  withSample,
  type Micros,
  type SlidingWindow,
} from "#sdk";
import { keyOf } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { processesOf } from "./selectors.ts";

interface Costs {
  readonly processes: number;
  readonly messages: number;
  readonly made: number;
  /** Updates that somebody has still to apply: when they were made, and by how many they have been applied. */
  readonly open: ReadonlyMap<string, { readonly made: Micros; readonly applied: number }>;
  /** Updates that everybody has applied. */
  readonly everywhere: number;
  /** How long the recent ones took, in simulated µs. */
  readonly waits: SlidingWindow;
}

/** Updates applied everywhere, how long each took from its making until then, and messages for each update made. */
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
  read: ({ messages, made, everywhere, waits, open }, { time }) => [
    metricValue("everywhere", "on all lists", everywhere),
    metricValue(
      "messages",
      "messages each",
      made === 0 ? null : Math.round((10 * messages) / made) / 10,
    ),
    durationValue("wait", "until then", meanWait(waits, open, time), { kind: "latency" }),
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
