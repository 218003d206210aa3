import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { QUESTION, SILENCE, TIMEOUTS } from "./Timeout.tsx";

test("the bar ends when the final challenge's option fires C's timer", () => {
  const text = readFileSync("src/lessons/multi-paxos/final-challenge.md", "utf8");
  const question = text.split(/^### /m)[1 + QUESTION]!;
  const times = [...question.matchAll(/do at ([\d.]+)s fire n3/g)].map(([, time]) => Number(time));
  expect(times).toEqual(TIMEOUTS.map((seconds) => SILENCE + seconds));
});
