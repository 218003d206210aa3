/** Switching modes, conflict handling and silence handling while clients work and things break. */
import { expect, test } from "vitest";
import { between, drawAgain, MILLISECOND, mix, pick, SECOND } from "#sdk";
import { seedCount } from "../../../tools/vite/test-tiers.ts";
import { emptyScript, type TimedIntervention } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { scenario } from "./scenario.ts";

const SEEDS = seedCount(200);
const FAULT_DURATION = 30 * SECOND;

/** Settings that change at any moment, now and then two at once. */
function switches(seed: number): TimedIntervention[] {
  let draws = 0;
  const random = () => drawAgain(mix(seed), draws++);
  const parameters = scenario.parameters.filter((parameter) => parameter.id !== "workload");
  const steps: TimedIntervention[] = [];
  for (let at = 0; at < FAULT_DURATION; at += between(random(), 0, 5 * SECOND) + 1 * MILLISECOND) {
    const parameter = pick(random(), [parameters[0]!, ...parameters]);
    const { value } = pick(random(), parameter.values);
    steps.push({ at, what: { type: "set", parameter: parameter.id, value } });
  }
  return steps;
}

/** `fail` is a promise: the value of such a write is on no disk at the end, and nobody has read it. */
function expectFailedToBeGone(run: Run): void {
  const failed = new Set<unknown>();
  const seen: unknown[] = run.world.nodes.flatMap((node) =>
    Object.values((node.disk["copies"] ?? {}) as Record<string, readonly { value: unknown }[]>)
      .flat()
      .map((version) => version.value),
  );
  for (const event of run.events(1, run.trace.last)) {
    if (event.type !== "return") continue;
    const { operation, outcome, value } = event.data;
    if (operation.f === "read") seen.push(value);
    else if (outcome === "fail") failed.add(operation.value);
  }
  expect(
    seen.filter((value) => failed.has(value)),
    `seed ${run.script.seed}`,
  ).toEqual([]);
}

test(
  `${SEEDS} seeds of switching under trouble: whatever is promised at the moment holds`,
  { timeout: Math.max(120_000, 300 * SEEDS) },
  () => {
    let modes = 0;
    for (let seed = 1; seed <= SEEDS; seed++) {
      const steps = [...randomFaults(scenario, seed, FAULT_DURATION), ...switches(seed)].sort(
        (a, b) => a.at - b.at,
      );
      const run = new Run(scenario, { ...emptyScript(scenario.id, seed), steps });
      const breakReason = run.advance(FAULT_DURATION + scenario.recovery);
      const event = breakReason === null ? null : run.event(breakReason.event);
      expect(event?.data ?? null, `seed ${seed}`).toBe(null);
      expectFailedToBeGone(run);
      modes += run.script.steps.filter((step) => step.what.type === "set").length;
      // Every request that was sent before the faults ended has a response.
      for (const node of run.world.nodes)
        for (const call of node.calls)
          expect(call.began, `seed ${seed}`).toBeGreaterThan(FAULT_DURATION);
    }
    expect(modes).toBeGreaterThan(SEEDS);
  },
);
