/** Collects the facts for pictures of two quorums that overlap as little as they can, which is the reason for 3f + 1. */
import { figureMetric, fixedPicture, type Illustration, type NodeId, type World } from "#sdk";
import { replicas } from "./selectors.ts";

export interface Overlap {
  /** Two cities compete for signatures, or a view change looks for a certificate. */
  readonly topic: "contest" | "handover";
  /** All of the replicas. One quorum is the first n − f of them, and the other is the last n − f. */
  readonly street: readonly NodeId[];
  readonly liars: readonly NodeId[];
  /** The correct replicas that are in both quorums. */
  readonly shared: readonly NodeId[];
}

/** Returns two quorums of n − f replicas. */
function quorums(world: World, topic: Overlap["topic"]): Illustration<Overlap> {
  const ids = replicas.names(world);
  const liars = ids.filter((id) => world.node(id).traitor !== null);
  const honest = ids.filter((id) => !liars.includes(id));
  const f = liars.length;
  const street = [...honest.slice(0, f), ...liars, ...honest.slice(f)];
  return {
    type: "illustration",
    name: "pbft/overlap",
    title: `A quorum is ${honest.length} of ${ids.length} banks`,
    facts: {
      topic,
      liars,
      street,
      shared: street.slice(2 * f, street.length - f),
    },
  };
}

/** Shows whether the run's faulty replicas could get quorums for two different requests. */
export const overlap = figureMetric("overlap", (world) => quorums(world, "contest"));

/** A puzzle in which the learner holds the same contest. */
export const signatures = fixedPicture("signatures", {
  name: "pbft/signatures",
  title: "Can two cities both be #1?",
});

/** Shows that every view change hears from a correct replica that sent a commit. */
export const handover = figureMetric("handover", (world) => quorums(world, "handover"));
