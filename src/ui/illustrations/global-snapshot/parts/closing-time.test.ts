import { expect, test } from "vitest";
import { AUDITS, endingOf } from "./closing-time.ts";

test("going home is right only when the banks are idle and the channels are empty", () => {
  expect(AUDITS.map((audit) => endingOf(audit, true))).toEqual([
    "working",
    "in transit",
    "working",
    "in transit",
    "closed",
  ]);
});

test("staying open ends the game only at the last snapshot", () => {
  expect(AUDITS.map((audit) => endingOf(audit, false))).toEqual([
    null,
    null,
    null,
    null,
    "overtime",
  ]);
});
