import { expect, test } from "vitest";
import { COMPLAINTS, GUARANTEES, objectionTo, prevents } from "./complaints.ts";

test("each complaint needs a different guarantee", () => {
  const fixes = COMPLAINTS.map((complaint) =>
    GUARANTEES.filter((one) => prevents(one, complaint)).map(({ name }) => name),
  );
  expect(fixes).toEqual([
    ["Monotonic reads"],
    ["Monotonic writes"],
    ["Read your writes"],
    ["Writes follow reads"],
  ]);
});

test("an objection names the request that the guarantee misses", () => {
  expect(objectionTo(GUARANTEES[0]!, COMPLAINTS[0]!)).toBe(
    "That checks what c2 wrote, not what c2 saw.",
  );
  expect(objectionTo(GUARANTEES[3]!, COMPLAINTS[0]!)).toBe(
    "That makes a write wait, but c2’s second request is a read.",
  );
});
