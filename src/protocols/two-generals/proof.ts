/** Works out the impossibility proof from a run's nights: which ones look the same, and which attacks that forces. */
import type { Illustration, NodeId } from "#sdk";
import { lastNights, type Night } from "./metrics.ts";

/** The number of nights that the proof takes with two acknowledgments. */
const NIGHTS = 4;

export interface ProofNight extends Pick<Night, "last" | "received"> {
  /** The night's number, or null for the imagined night on which there is no plan. */
  readonly night: number | null;
  /** Whether the message after the last one received was lost, rather than still on its way or never sent. */
  readonly isLost: boolean;
  /** The index of the general who can't tell this night from the one before it, or null. */
  readonly sameFor: number | null;
  /** Whether a perfect protocol makes each general attack. It's null until the proof reaches this night. */
  readonly attacks: readonly boolean[] | null;
}

export interface Proof {
  readonly generals: readonly NodeId[];
  readonly nights: readonly ProofNight[];
  /** The number of nights that the proof has reached. */
  readonly proven: number;
}

/** Returns the number of the last message that a general received, or -1. The second general gets the even ones. */
const lastHeard = (received: number, general: number): number =>
  Math.max(-1, Math.abs(received + general) % 2 === 1 ? received : received - 1);

function prove(nights: readonly Night[], isComing: boolean, proven: number): ProofNight[] {
  const chain: ProofNight[] = [];
  for (const [i, { night, last, received }] of nights.entries()) {
    const before = chain.at(-1);
    const same = [0, 1].find(
      (general) => before && lastHeard(before.received, general) === lastHeard(received, general),
    );
    const isForced = received === last || (same !== undefined && before?.attacks != null);
    chain.push({
      night,
      last,
      received,
      isLost: received < last && !(isComing && i === nights.length - 1),
      sameFor: same ?? null,
      attacks: i < proven && isForced ? [true, true] : null,
    });
  }
  const end = chain.at(-1)!;
  // A night without a plan isn't simulated. To the second general, it looks like one on which the plan was lost.
  if (proven > NIGHTS && end.received < 0 && end.attacks)
    chain.push({ ...end, night: null, isLost: false, sameFor: 1, attacks: [false, true] });
  return chain;
}

/** These pictures show the nights first, and then more of the proof in each step. */
export const proofSteps = Object.entries({
  nights: 0,
  "proof-2": 2,
  "proof-4": NIGHTS,
  contradiction: NIGHTS + 1,
}).map(([id, proven]) =>
  lastNights(id, NIGHTS, (nights, { nodes, packets }): Illustration<Proof> => ({
    type: "illustration",
    name: "two-generals/nights",
    title:
      proven > 0
        ? "Suppose that a protocol never leaves anyone alone"
        : "Each night loses one more message",
    facts: {
      generals: nodes.map(({ spec }) => spec.id),
      nights: prove(nights, packets.size > 0, proven),
      proven,
    },
  })),
);
