import { describe, expect, it } from "vitest";
import type { FinalChallenge } from "../../worker/messages/plan.ts";
import { clearedRoundsEntry, startingPoint } from "./cleared-rounds.ts";
import { formatProgress, readProgress } from "./progress-file.ts";
import type { Done } from "./progress.ts";

/** A challenge with three rounds, each of which unlocks a question with three options. */
const challenge = {
  questions: [0, 1, 2].map((firstRound) => ({ firstRound, initial: 0, options: [{}, {}, {}] })),
  rounds: [{}, {}, {}],
} as unknown as FinalChallenge;

const BEGINNING = { plan: [0, 0, 0], round: 0, unlocked: 1, cleared: 0 };
const startOf = (...done: Done[]) => startingPoint(challenge, "quorum", done);

describe("where a final challenge starts", () => {
  it("is the first round for a new learner, whatever they cleared in other lessons", () => {
    expect(startOf(clearedRoundsEntry("cap", 1, [2, 0, 0]))).toEqual(BEGINNING);
  });

  it("is after the furthest cleared round, with its plan, even after an export", () => {
    const file = formatProgress([
      clearedRoundsEntry("quorum", 2, [1, 2, 0]),
      clearedRoundsEntry("quorum", 1, [2, 0, 0]),
    ]);
    expect(startOf(...readProgress(file))).toEqual({
      plan: [1, 2, 0],
      round: 2,
      unlocked: 3,
      cleared: 2,
    });
  });

  it("keeps a locked question at its initial option", () => {
    expect(startOf(clearedRoundsEntry("quorum", 1, [2, 2, 2])).plan).toEqual([2, 2, 0]);
  });

  it("is the first round, with all of them open, for a learner who has a medal", () => {
    const medal: Done = { lesson: "quorum", what: "medal", id: "quorum", stars: 1 };
    expect(startOf(clearedRoundsEntry("quorum", 1, [2, 0, 0]), medal)).toEqual({
      ...BEGINNING,
      unlocked: 3,
    });
  });

  it.each(["3-0-0-0", "1-3-0-0", "1-0-0", "1-0-0-0-0", "first", "1-a-0-0"])(
    "ignores the entry %s, which doesn't fit the challenge",
    (id) => expect(startOf({ lesson: "quorum", what: "round", id })).toEqual(BEGINNING),
  );
});
