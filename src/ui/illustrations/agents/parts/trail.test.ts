import { expect, test } from "vitest";
import { trailOf } from "./trail.ts";

const FACTS = { detail: "disks", copies: 1, job: 1, reported: [] } as const;
const POLL = { label: "how’s task 1?", fate: "arrived" } as const;
const REPORT = { label: "completed", fate: "arrived" } as const;

test("a poll stays in view only once it has been answered", () => {
  expect(trailOf(FACTS, [POLL, REPORT])).toEqual([{ kind: "poll", label: POLL.label }]);
  expect(trailOf(FACTS, [POLL])).toEqual([]);
  expect(trailOf(FACTS, [{ ...POLL, fate: "lost" }, REPORT])).toEqual([]);
});

test("the first of two conflicting reports stays in view", () => {
  expect(trailOf({ ...FACTS, reported: ["canceled", "completed"] }, [REPORT])).toEqual([
    { kind: "report", label: "canceled" },
  ]);
});

test("an award isn’t repeated while the link still shows it", () => {
  const facts = { ...FACTS, detail: "bill", copies: 2 } as const;
  expect(trailOf(facts, [{ label: "award, ID 1", fate: "arrived" }])).toHaveLength(1);
  expect(trailOf(facts, [REPORT])).toHaveLength(2);
});
