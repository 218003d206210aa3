/**
 * Tests that random Byzantine faults respect the fault model's limit, use the scenario's behaviors, and eventually end.
 */
import { expect, test } from "vitest";
import { emptyScript } from "./intervention.ts";
import { randomFaults } from "./random-faults.ts";
import { Run } from "./run.ts";
import type { Scenario } from "./scenario.ts";
import { chatterScenario } from "./testing/chatter.ts";
import { SECOND } from "./time.ts";
import { nextFault } from "./live-faults.ts";

const MAX_COUNT = 2;
const chatter = chatterScenario(4);
const byzantine: Scenario = { ...chatter, faults: { ...chatter.faults, traitors: MAX_COUNT } };
const SEEDS = Array.from({ length: 30 }, (_, i) => i + 1);

function traitors(run: Run): readonly string[] {
  return run.world.nodes.flatMap(({ traitor }) => traitor ?? []);
}

test("planned faults respect the Byzantine limit, use every behavior, and leave all nodes honest", () => {
  const seen = new Set<string>();
  let max = 0;
  for (const seed of SEEDS) {
    const steps = randomFaults(byzantine, seed, 20 * SECOND);
    const run = new Run(byzantine, { ...emptyScript(byzantine.id, seed), steps });
    for (let at = 0; at < 20; at++) {
      run.seek(at * SECOND);
      max = Math.max(max, traitors(run).length);
      for (const way of traitors(run)) seen.add(way);
    }
    run.seek(21 * SECOND);
    expect(traitors(run), `seed ${seed}`).toEqual([]);
  }
  expect(max).toBe(MAX_COUNT);
  expect([...seen].toSorted()).toEqual(["mumbles", "silent"]);
});

test("chaos mode makes nodes Byzantine and honest again, within the limit", () => {
  let turnedByzantine = 0;
  let turnedHonest = 0;
  for (const seed of SEEDS.slice(0, 20)) {
    const run = new Run(byzantine, emptyScript(byzantine.id, seed));
    for (let i = 0; i < 20; i++) {
      const fault = nextFault(byzantine, seed, run.time, 3);
      run.seek(fault.at);
      for (const what of fault.what(run.world)) {
        if (what.type === "traitor") {
          if (what.as === null) turnedHonest++;
          else turnedByzantine++;
        }
        run.intervene({ at: run.time, what });
      }
      expect(traitors(run).length).toBeLessThanOrEqual(MAX_COUNT);
    }
  }
  expect(turnedByzantine).toBeGreaterThan(10);
  expect(turnedHonest).toBeGreaterThan(5);
});

test("no node becomes Byzantine unless the fault model allows it", () => {
  for (const seed of SEEDS)
    expect(randomFaults(chatter, seed, 20 * SECOND).map(({ what }) => what.type)).not.toContain(
      "traitor",
    );
});
