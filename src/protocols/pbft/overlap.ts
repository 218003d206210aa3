/** Collects the facts for pictures of two quorums that overlap as little as they can, which is the reason for 3f + 1. */
import { figureMetric, type Illustration, type NodeId, type World } from "#sdk";
import { replicas } from "./selectors.ts";

export interface Overlap {
  /** Two cities compete for signatures, or a view change looks for a certificate. */
  readonly topic: "contest" | "handover";
  /** The correct replicas that are only in the first quorum, in both, only in the second, and in neither. */
  readonly first: readonly NodeId[];
  readonly shared: readonly NodeId[];
  readonly second: readonly NodeId[];
  readonly neither: readonly NodeId[];
  /** The faulty replicas, which are in both. */
  readonly liars: readonly NodeId[];
}

/** Returns two quorums of n − f replicas, after leaving out `fewer` correct ones. */
function quorums(world: World, topic: Overlap["topic"], fewer = 0): Illustration<Overlap> {
  const ids = replicas.names(world);
  const liars = ids.filter((id) => world.node(id).traitor !== null);
  const correct = ids.filter((id) => !liars.includes(id));
  const honest = correct.slice(0, correct.length - fewer);
  const needed = Math.max(0, honest.length - liars.length);
  const those = (inFirst: boolean, inSecond: boolean) =>
    honest.filter((_, i) => i < needed === inFirst && i >= honest.length - needed === inSecond);
  return {
    type: "illustration",
    name: "pbft/overlap",
    title: `${fewer > 0 ? "What if a quorum were" : "A quorum is"} ${honest.length} of ${honest.length + liars.length} banks${fewer > 0 ? "?" : ""}`,
    facts: {
      topic,
      liars,
      first: those(true, false),
      shared: those(true, true),
      second: those(false, true),
      neither: those(false, false),
    },
  };
}

/** Shows whether the run's faulty replicas could get quorums for two different requests. */
export const overlap = figureMetric("overlap", (world) => quorums(world, "contest"));

/** Shows the same contest with one correct replica fewer. */
export const tooFew = figureMetric("too-few", (world) => quorums(world, "contest", 1));

/** Shows that every view change hears from a correct replica that sent a commit. */
export const handover = figureMetric("handover", (world) => quorums(world, "handover"));
