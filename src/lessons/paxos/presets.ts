/** The lab’s presets. Some start a new run, and the others act on the current one. */
import { afterMs, majority, definePresets, type NodeId, type World } from "#sdk";
import { acceptors, proposers } from "../../protocols/paxos/selectors.ts";
import { presetTexts } from "./text.ts";
import { NOBODY_KNOWS, ONE_ACCEPTS, OVERTAKES, roundOfP1 } from "./preset-scripts.ts";

/** Returns the script that makes a waiting proposer start a round now. */
export function startRound(world: World, id: NodeId): readonly string[] {
  const { stateName, status } = world.node(id);
  const timer = { idle: "begin", done: "again", backingOff: "backoff" }[stateName];
  return status === "up" && timer !== undefined ? [`fire ${id} ${timer}`] : [];
}

/** Returns the first `count` running acceptors. */
function liveAcceptors(world: World, count: number): readonly NodeId[] {
  return acceptors
    .names(world)
    .filter((id) => world.node(id).status === "up")
    .slice(0, count);
}

export const presets = definePresets(presetTexts, {
  "one-round": roundOfP1(),
  duel: [
    "set start hand",
    "rule backoff off",
    ...roundOfP1([[OVERTAKES, "fire p2 begin"]]).slice(1),
  ],
  "one-accepts": ONE_ACCEPTS,
  "nobody-knows": NOBODY_KNOWS,
  "old-ticket": [
    "set start hand",
    "rule promise off",
    ...roundOfP1([[OVERTAKES, "fire p2 begin"]]).slice(1),
  ],
  forgotten: [
    "set start hand",
    "rule durable-acceptor off",
    "at 0s partition p1 a1 a2 a3 l1 | p2 a4 a5 l2",
    ...roundOfP1([
      [2_000, "crash a3"],
      [2_300, "restart a3"],
      [2_400, "partition p1 a1 a2 l1 | p2 a3 a4 a5 l2"],
      [2_600, "fire p2 begin"],
    ]).slice(1),
  ],
  "ask-again": (world) => proposers.names(world).flatMap((id) => startRound(world, id)),
  "majority-asleep"(world) {
    const asleep = liveAcceptors(world, majority(acceptors.names(world).length));
    return [
      ...asleep.map((id) => `crash ${id}`),
      ...asleep.map((id) => afterMs(world, 4_000, `restart ${id}`)),
    ];
  },
  nap(world) {
    const [id] = liveAcceptors(world, 1);
    return id === undefined ? [] : [`crash ${id}`, afterMs(world, 300, `restart ${id}`)];
  },
});
