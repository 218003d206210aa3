/** These pictures show examples that the run doesn't simulate. */
import { figureMetric, fixedPicture, type Illustration } from "#sdk";
import type { Vector } from "./vector.ts";

export interface Clue {
  readonly goal: string;
  readonly emblem: string;
  readonly vector: Vector;
  /** The sign that must go between the learner's vector and this one. */
  readonly sign: "<" | ">" | "∥";
}

const CLUES: readonly Clue[] = [
  { goal: "After the invitation", emblem: "envelope", vector: { p: 1, q: 1, r: 0 }, sign: ">" },
  { goal: "Before the party", emblem: "balloon", vector: { p: 4, q: 3, r: 1 }, sign: "<" },
  { goal: "Concurrent with the theft", emblem: "cookie", vector: { p: 3, q: 2, r: 1 }, sign: "∥" },
];

export const examples = [
  fixedPicture("maximum", { name: "vector-clocks/maximum", title: "Build Quinn’s new clock" }),
  figureMetric("alibi", (): Illustration<readonly Clue[]> => ({
    type: "illustration",
    name: "vector-clocks/alibi",
    title: "Puzzle: build a vector that fits all three cards",
    facts: CLUES,
  })),
  figureMetric("servers", (): Illustration<readonly number[]> => ({
    type: "illustration",
    name: "vector-clocks/servers",
    title: "24 clients, but only three entries",
    facts: [12, 4, 8],
  })),
];
