/** Measures the two things that a timeout trades off: wrong suspicions, and the time to detect a crash. */
import {
  badAbove,
  currentMetric,
  defineChecks,
  SECOND,
  metricValue,
  type Micros,
  type NodeId,
} from "#sdk";
import { members } from "./machine.ts";
import type { logEvents } from "./text.ts";

/** Counts the live nodes that a running node suspects. */
export const liveSuspects = currentMetric("live-suspects", ({ nodes }) => {
  const suspects = new Set<NodeId>();
  for (const node of nodes.filter(({ status }) => status === "up"))
    for (const { peer, suspected } of members.getContext(node)?.watches ?? [])
      if (suspected) suspects.add(peer);
  const { length } = nodes.filter(
    ({ spec, status }) => status !== "crashed" && suspects.has(spec.id),
  );
  return [metricValue("live-suspects", "wrongly suspected", length, badAbove(0))];
});

interface Crash {
  readonly node: NodeId;
  readonly at: Micros;
  /** How many seconds it took until the next suspicion of the node, or null until then. */
  readonly took: number | null;
}

/** Measures how long it took to suspect the node that crashed last. */
export const detection = defineChecks<typeof logEvents>().defineMetric<Crash | null>({
  id: "detection",
  current: true,
  start: () => null,
  on: {
    crash: (_, { node, time }) => ({ node, at: time, took: null }),
    restart: (last, { node }) => (last?.node === node && last.took === null ? null : last),
    log: {
      suspected: (last, { peer }, { time }) =>
        last?.node === peer && last.took === null
          ? { ...last, took: Math.round((10 * (time - last.at)) / SECOND) / 10 }
          : last,
    },
  },
  read: (last) => [metricValue("detection", "seconds to detect", last?.took ?? null)],
});
