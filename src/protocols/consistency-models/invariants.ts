/** What the stores promise beside linearizability and convergence, which the judge has for all stores. */
import { defineChecks, disksSurvive, formatValue, violated, type Monitor } from "#sdk";
import { invariantInfo, verdicts } from "./text.ts";
import { contradicts, observed, proofOf, type Access, type Question } from "./observed.ts";

const { defineInvariant } = defineChecks();

/**
 * Sequential consistency, accused with proof and never wrongly, or causal consistency (CC), decided exactly: see `observed.ts`. It is
 * asked after every answered read, since a write can contradict nothing before somebody reads.
 */
export function consistency(question: Question, guaranteed: () => boolean): Monitor {
  return defineInvariant<readonly Access[]>({
    id: question,
    ...invariantInfo[question],
    guaranteed,
    assumes: [disksSurvive],
    start: () => [],
    step(before, { events }) {
      let accesses = before;
      for (const event of events) accesses = observed(accesses, event);
      if (accesses === before) return before;
      const answered = events.some(
        ({ type, data }) =>
          type === "return" && data.outcome === "ok" && data.operation.f === "read",
      );
      return answered && contradicts(question, accesses)
        ? violated(describeViolation(question, proofOf(question, accesses)))
        : accesses;
    },
  });
}

/** In a few words: `c1 read y nothing`. */
function describeAccess({ client, writes, key, value }: Access): string {
  return `${client} ${writes ? "wrote" : "read"} ${key} ${formatValue(value)}`;
}

function describeViolation(question: Question, proof: readonly Access[]) {
  const description = proof.map(describeAccess).join("; ");
  const events = proof.flatMap(({ call, ended }) => (ended === null ? [call] : [call, ended]));
  return {
    nodes: [...new Set(proof.map(({ client }) => client))],
    events: events.toSorted((a, b) => a - b),
    ...(question === "causal"
      ? verdicts.notCausal(description, proof.length)
      : verdicts.notSequential(description, proof.length)),
  };
}
