import { expect, test } from "vitest";
import { COMPLAINTS, GUARANTEES, isRight, NONE, objectionTo } from "./complaints.ts";

test("each complaint has a different answer", () => {
  const fixes = COMPLAINTS.map((complaint) =>
    [...GUARANTEES, NONE].filter((one) => isRight(one, complaint)).map(({ name }) => name),
  );
  expect(fixes).toEqual([
    ["Monotonic reads"],
    ["Monotonic writes"],
    ["Read your writes"],
    ["None of them"],
    ["Writes follow reads"],
  ]);
});

test("an objection points out who made the requests", () => {
  expect(objectionTo(NONE, COMPLAINTS[0]!)).toContain("c2 made both requests");
  expect(objectionTo(GUARANTEES[0]!, COMPLAINTS[3]!)).toContain("Who made these?");
});

test("an objection names the request that the guarantee misses", () => {
  expect(objectionTo(GUARANTEES[0]!, COMPLAINTS[0]!)).toBe(
    "That checks what c2 wrote, not what c2 saw.",
  );
  expect(objectionTo(GUARANTEES[3]!, COMPLAINTS[0]!)).toBe(
    "That makes a write wait, but c2’s second request is a read.",
  );
});
