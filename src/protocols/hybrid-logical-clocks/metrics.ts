/** Metrics for clock error, timestamp error, and lost writes. */
import {
  defineChecks,
  errorCount,
  groupFault,
  SECOND,
  type NodeState,
  metricValue,
  MILLISECOND,
  offsetOf,
  type Micros,
} from "#sdk";
import type { HLC } from "./clock.ts";
import { annotations, type logEvents } from "./text.ts";
import { afterStep, NOTHING_KNOWN, type Knowledge, type Loss } from "./lost-updates.ts";
import type { StoreMessage } from "./messages.ts";
import { contextOrDisk, readingsOf, REPLICA, replicasOf } from "./selectors.ts";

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
      metricValue(`off-${id}`, `${id} clock offset`, state[i] ?? 0, {
        unit: "ms",
        kind: "current",
        nodes: [id],
      }),
    ),
});

interface Spread {
  /** The largest error of any replica's clock, in ms. This is the run's ε. */
  readonly clocks: number;
  /** The largest difference between l and true time at any event, in ms. */
  readonly stamps: number;
  /** The highest c. */
  readonly counted: number;
}

/** The largest clock error, the largest timestamp error (which never exceeds it), and the highest counter. */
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
    const off = readingsOf(world).map((reading) => Math.abs(reading - world.time));
    return withMaximums(spread, { clocks: Math.ceil(Math.max(...off) / MILLISECOND) });
  },
  read: ({ clocks, stamps, counted }) => [
    metricValue("clocks-wrong", "max clock error (ε)", clocks, { unit: "ms" }),
    metricValue("stamps-wrong", "max timestamp error", stamps, { unit: "ms" }),
    metricValue("counted", "max counter", counted),
  ],
});

function afterStamping(spread: Spread, { l, c }: HLC, { time }: { readonly time: Micros }): Spread {
  return withMaximums(spread, { stamps: Math.abs(Math.trunc(l - time / MILLISECOND)), counted: c });
}

/** Updates the running maximums. */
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

/** Counts acknowledged writes that lost to older ones, separately for causally ordered and concurrent writes. */
export const lostWrites = defineMetric<Knowledge>({
  id: "lost",
  start: () => NOTHING_KNOWN,
  step: afterStep,
  read({ lost }) {
    const count = (known: boolean) => lost.filter(({ knew }) => knew === known).length;
    return [
      errorCount("lost", "lost updates", count(true)),
      errorCount("dropped", "lost to older concurrent writes", count(false)),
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

/** Explains why the older write has the later timestamp. */
function describeCause({ stamped: { at, ahead, from } }: Loss): string {
  const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`;
  if (from === null) return "The older write has the later timestamp.";
  const fast = `the clock of ${from.node}, which was ${seconds(from.by)} fast`;
  return from.node === at
    ? `The older write got its timestamp from ${fast}.`
    : `${at} gave the older write a timestamp that was ${seconds(ahead)} ahead. That time came from ${fast}, and it spread through messages.`;
}

const valuesAt = (node: NodeState): string =>
  Object.values(contextOrDisk(node).registers ?? {})
    .map(({ value }) => value)
    .join();

/** Counts the running replicas that disagree with one that a fault keeps them from updating promptly. */
export const divergence = defineMetric<null>({
  id: "diverged",
  current: true,
  start: () => null,
  read(_, world) {
    const running = replicasOf(world).filter(({ status }) => status === "up");
    const diverged = running.filter((a) =>
      running.some(
        (b) =>
          valuesAt(a) !== valuesAt(b) &&
          groupFault(world, [a.spec.id, b.spec.id], { maxDelay: 2 * SECOND }) !== null,
      ),
    );
    return [metricValue("diverged", "diverged replicas", diverged.length, { kind: "current" })];
  },
});
