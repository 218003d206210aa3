/** How far clocks are apart, how far hybrid time runs ahead of them, and what that costs. */
import { defineChecks, errorCount, metricValue, MILLISECOND, offsetOf, type Micros } from "#sdk";
import type { HLC } from "./clock.ts";
import { annotations, type logEvents } from "./text.ts";
import { afterStep, NOTHING_KNOWN, type Knowledge, type Loss } from "./lost-updates.ts";
import type { StoreMessage } from "./messages.ts";
import { readingsOf, REPLICA, replicasOf } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** How far each replica’s clock is from true time, in ms. */
export const clocksOff = defineMetric<readonly number[]>({
  id: "clocks-off",
  start: () => [],
  step(state, _, world) {
    const off = replicasOf(world).map(({ clock }) =>
      Math.round(offsetOf(clock, world.time) / MILLISECOND),
    );
    return off.length === state.length && off.every((value, i) => value === state[i]) ? state : off;
  },
  read: (state, world) =>
    replicasOf(world).map(({ spec: { id } }, i) =>
      metricValue(`off-${id}`, `${id} off by`, state[i] ?? 0, {
        unit: "ms",
        kind: "current",
        nodes: [id],
      }),
    ),
});

interface Spread {
  /** The most that a replica’s clock has been wrong by, in ms: the ε of this run. */
  readonly clocks: number;
  /** The most that l was off true time at an event, in ms. */
  readonly stamps: number;
  /** The highest c. */
  readonly counted: number;
}

/** How wrong clocks have been in this run, beside how wrong timestamps have been, which is never more; and the most of c. */
export const clockSpread = defineMetric<Spread>({
  id: "clocks",
  start: () => ({ clocks: 0, stamps: 0, counted: 0 }),
  on: {
    log: { received: afterStamping, "read-the-clock": afterStamping },
    send: (spread, { node, data }, world) =>
      world.node(node).spec.kind === REPLICA
        ? withMaximums(spread, { counted: (data.message as StoreMessage).at!.c })
        : spread,
  },
  step(spread, _, world) {
    const off = readingsOf(world).map((metricValue) => Math.abs(metricValue - world.time));
    return withMaximums(spread, { clocks: Math.ceil(Math.max(...off) / MILLISECOND) });
  },
  read: ({ clocks, stamps, counted }) => [
    metricValue("clocks-wrong", "clocks wrong by, ε", clocks, { unit: "ms" }),
    metricValue("stamps-wrong", "timestamps wrong by", stamps, { unit: "ms" }),
    metricValue("counted", "most c", counted),
  ],
});

function afterStamping(spread: Spread, { l, c }: HLC, { time }: { readonly time: Micros }): Spread {
  return withMaximums(spread, { stamps: Math.abs(Math.trunc(l - time / MILLISECOND)), counted: c });
}

/** The most of each so far. */
function withMaximums(before: Spread, now: Partial<Spread>): Spread {
  const { clocks = 0, stamps = 0, counted = 0 } = now;
  return clocks <= before.clocks && stamps <= before.stamps && counted <= before.counted
    ? before
    : {
        clocks: Math.max(clocks, before.clocks),
        stamps: Math.max(stamps, before.stamps),
        counted: Math.max(counted, before.counted),
      };
}

/** Acknowledged writes that have lost to earlier ones: of which their clients knew, and of which they did not. */
export const lostWrites = defineMetric<Knowledge>({
  id: "lost",
  start: () => NOTHING_KNOWN,
  step: afterStep,
  read({ lost }) {
    const count = (known: boolean) => lost.filter(({ knew }) => knew === known).length;
    return [
      errorCount("lost", "writes lost", count(true)),
      errorCount("dropped", "lost to older ones unknown to them", count(false)),
    ];
  },
  annotate(state, before) {
    const loss = state.lost.length > before.lost.length ? state.lost.at(-1) : undefined;
    if (!loss) return null;
    const [client] = loss.later.split(" ") as [string];
    return loss.knew
      ? { node: client, ...annotations.lost(client), cause: loss.event }
      : { node: client, ...annotations.dropped(client, describeCause(loss)), cause: loss.event };
  },
});

/** Why the older write bears the later timestamp. */
function describeCause({ stamped: { at, ahead, from } }: Loss): string {
  const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`;
  if (from === null) return "The older one bears the later time.";
  const fast = `the clock of ${from.node}, which was ${seconds(from.by)} fast`;
  return from.node === at
    ? `The older one bears a time from ${fast}.`
    : `The older one was stamped by ${at} with a time ${seconds(ahead)} ahead. That came from ${fast}, and messages have passed it on: a wrong clock is catching.`;
}
