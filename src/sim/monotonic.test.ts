/** Tests a node's monotonic clock, which leases and timeouts use. */
import { expect, test } from "vitest";
import type { Behavior, Boot, Step, NodeEvent } from "./behavior.ts";
import type { Intervention } from "./intervention.ts";
import { emptyScript } from "./intervention.ts";
import { Run } from "./run.ts";
import { bareScenario } from "./testing/bare.ts";
import { SECOND, type Micros } from "./time.ts";

interface Readings {
  readonly now: Micros;
  readonly monotonic: Micros;
}

/** A node that reads both clocks once per second of local time. */
const reader: Behavior<Readings> = {
  boot: (input) => read(input),
  react: (_, event) => read(event),
  stateName: () => "reading",
  data: (state) => state,
};

function read({ now, monotonic }: Boot | NodeEvent): Step<Readings> {
  const params = { id: "tick", label: "tick", delay: SECOND, event: { type: "tick" } };
  return { state: { now, monotonic }, effects: [{ type: "setTimer", params }] };
}

const scenario = bareScenario({
  id: "clocks",
  nodes: [{ id: "n1", kind: "server", behavior: reader }],
});

/** Returns n1's last clock readings at or before `until`. All times are in seconds. */
function readClocks(
  until: number,
  ...interventions: readonly (readonly [number, Intervention])[]
): Readings {
  const steps = interventions.map(([at, what]) => ({ at: at * SECOND, what }));
  const run = new Run(scenario, { ...emptyScript("clocks", 1), steps });
  run.seek(until * SECOND);
  return run.world.node("n1").state as Readings;
}

const set = (offset: number): Intervention => ({
  type: "clock",
  node: "n1",
  offset: offset * SECOND,
});

test("setting the wall clock doesn't affect the monotonic clock", () => {
  expect(readClocks(3)).toEqual({ now: 3 * SECOND, monotonic: 3 * SECOND });
  expect(readClocks(4, [1.5, set(-60)])).toEqual({ now: -56 * SECOND, monotonic: 4 * SECOND });
  expect(readClocks(6, [1.5, set(-60)], [4.5, set(0)])).toEqual({
    now: 6 * SECOND,
    monotonic: 6 * SECOND,
  });
});

test("the monotonic clock keeps running through a crash", () => {
  const crash: Intervention = { type: "crash", node: "n1" };
  const restart: Intervention = { type: "restart", node: "n1", wiped: true };
  expect(readClocks(5, [1.5, set(60)], [2.5, crash], [5, restart]).monotonic).toBe(5 * SECOND);
});

test("the monotonic clock runs at the node's rate", () => {
  const drift: Intervention = { type: "drift", node: "n1", rate: 500_000 };
  expect(readClocks(6, [2, drift], [3, set(-60)])).toEqual({
    now: -55.5 * SECOND,
    monotonic: 4 * SECOND,
  });
});
