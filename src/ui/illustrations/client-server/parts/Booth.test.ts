import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { DEADLINE } from "./Booth.tsx";

test("the countdown to the movie ends when the final challenge's check does", () => {
  const file = readFileSync("src/lessons/client-server/final-challenge.md", "utf8");
  const round = file.split("### ").find((text) => text.includes("`show lookup`"))!;
  const secondsIn = (pattern: RegExp): number => Number(pattern.exec(round)![1]);
  expect(secondsIn(/goal before (\S+)s /) - secondsIn(/at (\S+)s client c1/)).toBe(DEADLINE);
});
