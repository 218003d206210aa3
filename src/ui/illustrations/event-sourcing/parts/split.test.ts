import { expect, test } from "vitest";
import type { Pipeline } from "../../../../protocols/event-sourcing/branch.ts";
import { withGap } from "./split.ts";

const facts = { lines: [{ version: 4, amount: -60, balance: 20 }], crashed: ["app1"] };
const pipeline: Pipeline = {
  queue: "queue",
  view: "view",
  outbox: null,
  unsent: 0,
  isDualWrite: true,
  letters: [{ version: 3, amount: 10, state: "read" }],
  backlog: 0,
  balance: 80,
  version: 3,
  verdict: "behind",
};

test("an event that a crashed handler never published leaves a gap", () => {
  expect(withGap(facts, pipeline, "app1", [])?.letters.at(-1)).toMatchObject({
    version: 4,
    state: "missing",
  });
});

test("an event that can still reach the queue leaves no gap", () => {
  expect(withGap(facts, pipeline, "app2", [])).toBeNull();
  expect(withGap(facts, { ...pipeline, isDualWrite: false }, "app1", [])).toBeNull();
  expect(
    withGap(facts, pipeline, "app1", [{ to: "queue", fate: "flying", label: "v4: −60" }]),
  ).toBeNull();
});
