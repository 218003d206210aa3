/** Collects the facts for the picture of how long each shop holds its lock during a partition. */
import { defineChecks, nodeSelectors, type Illustration, type Micros, type NodeId } from "#sdk";
import { COORDINATOR, PARTICIPANT } from "./selectors.ts";
import { shopOf, streetOf, type Street } from "./street.ts";

export interface Interval {
  readonly from: Micros;
  /** When it ended, or null if it's still going on. */
  readonly to: Micros | null;
}

type Intervals = Readonly<Record<NodeId, Interval>>;

interface History {
  /** The first interval in which each shop held a lock. */
  readonly locked: Intervals;
  /** The first interval in which each shop was cut off from the coordinator. */
  readonly cutOff: Intervals;
}

export interface Waiting extends Street, History {}

/** Starts or ends a shop's first interval, and ignores any later ones. */
function toggled(intervals: Intervals, id: NodeId, isOn: boolean, time: Micros): Intervals {
  const interval = intervals[id];
  if (!interval) return isOn ? { ...intervals, [id]: { from: time, to: null } } : intervals;
  if (isOn || interval.to !== null) return intervals;
  return { ...intervals, [id]: { ...interval, to: time } };
}

export const waiting = defineChecks().defineMetric<History>({
  id: "waiting",
  start: () => ({ locked: {}, cutOff: {} }),
  step(history, _, world) {
    const coordinator = nodeSelectors(COORDINATOR).one(world);
    let { locked, cutOff } = history;
    for (const shop of nodeSelectors(PARTICIPANT).all(world)) {
      const isCut = world.network.link(coordinator.index, shop.index)?.cut === true;
      locked = toggled(locked, shop.spec.id, shopOf(shop).lock !== null, world.time);
      cutOff = toggled(cutOff, shop.spec.id, isCut, world.time);
    }
    return locked === history.locked && cutOff === history.cutOff ? history : { locked, cutOff };
  },
  read: () => [],
  figure: (history, world): Illustration<Waiting> => ({
    type: "illustration",
    name: "two-phase-commit/waiting",
    title: "How long is Monday locked?",
    facts: { ...streetOf(world), ...history },
  }),
});
