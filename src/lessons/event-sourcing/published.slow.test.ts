/** How long the projection takes to catch up, against outage / (speed − 1). */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { lag, outageOf, type Lag } from "../../protocols/event-sourcing/metrics.ts";
import { scenario } from "./scenario.ts";
import { lagOf } from "../../protocols/event-sourcing/selectors.ts";

/** In simulated seconds. */
const OUTAGE = 200;

function away(speed: number, seconds: number) {
  const bare = { ...scenario, monitors: [], metrics: [lag] };
  const script = `set traffic steady; set speed ${speed}; at 10s crash view; at ${10 + OUTAGE}s restart view`;
  return play(bare, script, 10 + OUTAGE + seconds).world;
}

test.each([
  { speed: 1.1, outages: 10, tolerance: 0.1 },
  { speed: 1.5, outages: 2, tolerance: 0.02 },
  { speed: 2, outages: 1, tolerance: 0.01 },
  { speed: 1.05, outages: 20, tolerance: 0.2 },
])("at $speed times the speed it takes $outages outages", ({ speed, outages, tolerance }) => {
  const world = away(speed, (outages + tolerance) * OUTAGE);
  const { took, computed } = outageOf(world.metrics[0] as Lag)!;
  console.log(`speed ${speed}: ${took! / OUTAGE} outages measured, ${outages} computed`);
  expect(computed! / OUTAGE).toBeCloseTo(outages);
  expect(Math.abs(took! / OUTAGE - outages)).toBeLessThan(tolerance);
});

test("at the speed of the events it never catches up", () => {
  expect(lagOf(away(1, 300))).toBeGreaterThanOrEqual(OUTAGE);
});

test("the caption says what was measured", () => {
  expect(figureOf(play(scenario, "7-outage.txt", 720), "lag")).toMatchObject({
    rows: ["60 s", "603 s", "600 s"].map((text) => ({ cells: [{ text }] })),
  });
});
