/** Counts the leaders that have just discarded a write under last write wins, which no client is told about. */
import { defineChecks, metricValue, SECOND, type Micros, type NodeId } from "#sdk";
import { lossIn } from "./invariants.ts";
import { byTimestamp } from "./rows.ts";

const RECENT = 4 * SECOND;

/** The state has the time of each leader's latest discard. */
export const discards = defineChecks().defineMetric<Readonly<Record<NodeId, Micros>>>({
  id: "discards",
  start: () => ({}),
  step(times, step, world) {
    const loss = byTimestamp(world.settings) ? lossIn(step) : null;
    return loss ? { ...times, [loss.leader]: world.time } : times;
  },
  read: (times, world) => [
    metricValue(
      "discarded",
      "leaders discarding by timestamp",
      Object.values(times).filter((time) => world.time - time < RECENT).length,
      { kind: "current", tone: (count) => (count > 0 ? "bad" : "plain") },
    ),
  ],
});
