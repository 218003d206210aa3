/** What each promise is called, and what is said when it is broken. */
import { formatValue } from "../../../kernel/operation.ts";
import { formatSeconds, type Micros } from "../../../kernel/time.ts";

export const invariantInfo = {
  quorumIntersection: {
    id: "overlap",
    title: "Quorum intersection",
    eli5: "If R and W together are more than N, a read meets somebody who has been told of each answered write.",
    source: "Gifford 1979; DeCandia 2007 §4.5",
  },
  lastWriteStays: {
    id: "last-write",
    title: "The last write stays",
    eli5: "If R and W together are more than N and clocks agree, a read gets the last answered write, or a newer one.",
    source: "Lamport 1986, regular register; DeCandia 2007 §6, last write wins",
  },
  readRepaired: {
    id: "read-repaired",
    title: "Read repair",
    eli5: "A node that showed an old copy is given the new one at once.",
    source: "DeCandia 2007 §5",
  },
};

export const verdicts = {
  missedWrite: (
    node: string,
    key: string,
    got: string,
    missed: { client: string; at: Micros; w: number },
    lost: string,
    reason: { eli5: string; expert: string },
    r: number,
    n: number,
  ) => ({
    eli5: `${node} read ${key} = ${got}, although ${missed.client} had been told at ${formatSeconds(missed.at)} that ${lost} is kept${reason.eli5}`,
    expert: `${node}'s read of ${key} by R = ${r} returned ${got} and missed ${lost}, which W = ${missed.w} of N = ${n} had acknowledged by ${formatSeconds(missed.at)}${reason.expert}`,
  }),
  becauseDisjoint: {
    eli5: ", and those asked and those told should have had somebody in common.",
    expert: ": R + W > N, and yet the quorums have no node in common.",
  },
  becauseLater: {
    eli5: ", and that is the later write of the two.",
    expert: ". It is the later write of the two.",
  },
  notRepaired: (
    late: { node: string; key: string; client: string; value: unknown },
    span: string,
  ) => ({
    eli5: `${late.node} still has an old ${late.key}, ${span} after ${late.client} had been told the new one, ${formatValue(late.value)}, and nobody has put it right.`,
    expert: `${late.node} had answered ${late.client}'s read of ${late.key} with a version older than the ${formatValue(late.value)} that the read returned, and still holds it ${span} later, with no fault since: the read repaired nothing.`,
  }),
};
