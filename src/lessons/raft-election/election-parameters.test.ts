import { expect, test } from "vitest";
import { violatedInvariant, FAULT_DURATION, runWithFaults } from "../../sim/testing/faulty-run.ts";
import { raftOf } from "../../protocols/raft/selectors.ts";
import { play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const terms = (script: string) => raftOf(play(scenario, script, 60).world.node("n1"))!.currentTerm;

test("timeouts shorter than the heartbeat interval depose one leader after another", () => {
  expect(terms("rule pre-vote off; set election-timeout 1.2s")).toBeLessThan(4);
  expect(terms("rule pre-vote off; set election-timeout 300ms")).toBeGreaterThan(30);
});

test("no choice of timeouts violates an invariant", () => {
  const timeouts = scenario.parameters.find(({ id }) => id === "election-timeout")!.values;
  for (const [i, { value }] of timeouts.entries())
    for (const [k, random] of ["on", "off"].entries()) {
      const parameters = { "election-timeout": value, "random-timeouts": random };
      const run = runWithFaults(scenario, 1 + 2 * i + k, { parameters });
      expect(violatedInvariant(run, FAULT_DURATION), JSON.stringify(parameters)).toBe(null);
    }
});
