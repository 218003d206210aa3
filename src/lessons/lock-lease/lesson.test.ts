import { expect } from "vitest";
import { parseDuration, SECOND } from "#sdk";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { holdersIn } from "../../protocols/lease-lock/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const FAULT_DURATION = 12 * SECOND;
const LEASES = scenario.parameters[0]!.values.map(({ value }) => value);
const leaseOf = (seed: number): string => LEASES[seed % LEASES.length]!;

testLesson(scenario, {
  lasts: FAULT_DURATION,
  settings: (seed) => ({ lease: leaseOf(seed) }),
  quietFrom: FAULT_DURATION,
  /** Every client gets a turn. */
  recovered(run, seed) {
    // The client that held the lock when the faults ended has lost it, and two others may be served first.
    const idle = FAULT_DURATION + 2 * parseDuration(leaseOf(seed))! + 4 * SECOND;
    expect(violatedInvariant(run, idle), `seed ${seed}`).toBeNull();
    const clients = holdersIn(run.world);
    for (const id of clients)
      expect(run.world.node(id).stateName, `seed ${seed}: ${id}`).toBe("idle");
    const before = run.world.counters.ok;
    for (const node of clients)
      run.intervene({ at: run.time, what: { type: "fire", node, timer: "nextTurn" } });
    expect(violatedInvariant(run, run.time + scenario.recovery), `seed ${seed}`).toBeNull();
    expect(run.world.counters.ok - before, `seed ${seed}: turns`).toBe(clients.length);
  },
});
