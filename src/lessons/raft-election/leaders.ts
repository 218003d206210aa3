/** Counts the running leaders of the newest term that has one. Election Safety requires at most one. */
import type { VisualMetric } from "#sdk";
import { leaderOf, raftOf, serversOf } from "../../protocols/raft/selectors.ts";

export const leaders: VisualMetric<null> = {
  id: "leaders",
  current: true,
  start: () => null,
  observe: () => null,
  read(_, world) {
    const newest = leaderOf(world);
    const term = newest === null ? null : raftOf(world.node(newest))!.currentTerm;
    const value = serversOf(world).filter(
      (node) =>
        node.status === "up" && node.stateName === "leader" && raftOf(node)!.currentTerm === term,
    ).length;
    const tone = value > 1 ? "bad" : "plain";
    return [{ id: "leaders", label: "current leaders", value, unit: "", tone, kind: "current" }];
  },
};
