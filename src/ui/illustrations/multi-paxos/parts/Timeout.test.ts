import { expect, test } from "vitest";
import { readFinalChallengeFile } from "../../../../../tools/vite/lessons.ts";
import { moveTimeOf } from "../../../../worker/messages/plan.ts";
import { QUESTION, SILENCE, TIMEOUTS } from "./Timeout.tsx";

test("the bar ends when the final challenge's option fires C's timer", () => {
  const { questions } = readFinalChallengeFile("src/lessons/multi-paxos/final-challenge.md");
  expect(questions[QUESTION]!.options.map(moveTimeOf)).toEqual(
    TIMEOUTS.map((seconds) => Math.round((SILENCE + seconds) * 1_000_000)),
  );
});
