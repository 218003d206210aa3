/** Computes an example of a Merkle tree with the close-ups' toy hash. */
import { figureMetric, type Illustration } from "#sdk";
import { hashOf } from "./puzzle.ts";

export interface Merkle {
  readonly payments: readonly string[];
  /** Each level holds its hashes from left to right. The root comes first. */
  readonly levels: readonly (readonly string[])[];
  /** For each payment, the levels after Mallory makes herself its recipient. */
  readonly edits: readonly (readonly (readonly string[])[])[];
}

function levelsOver(hashes: readonly string[]): Merkle["levels"] {
  if (hashes.length === 1) return [hashes];
  const parents = hashes.flatMap((hash, i) => (i % 2 ? [] : hashOf(hash + hashes[i + 1]!, 0)));
  return [...levelsOver(parents), hashes];
}

const payments = ["A pays B", "B pays C", "C pays D", "D pays E"];

const hashed = payments.map((payment) => hashOf(payment, 0));
const edits = payments.map((payment, i) =>
  levelsOver(hashed.with(i, hashOf(`${payment.slice(0, -1)}Mallory`, 0))),
);

export const merkle = figureMetric("merkle", (): Illustration<Merkle> => ({
  type: "illustration",
  name: "blockchain/merkle",
  title: "Four payments, one hash",
  facts: { payments, levels: levelsOver(hashed), edits },
}));
