/** Compares the projection's time to catch up with outage / (speed − 1). */
import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { lag, outageOf, type Lag } from "../../protocols/event-sourcing/metrics.ts";
import { scenario } from "./scenario.ts";
import { lagOf } from "../../protocols/event-sourcing/selectors.ts";

/** The length of the outage, in simulated seconds. */
const OUTAGE = 200;

function afterOutage(speed: number, seconds: number) {
  const bare = { ...scenario, monitors: [], metrics: [lag] };
  const script = `set traffic steady; set speed ${speed}; at 10s crash view; at ${10 + OUTAGE}s restart view`;
  return play(bare, script, 10 + OUTAGE + seconds).world;
}

test.each([
  { speed: 1.1, outages: 10, tolerance: 0.1 },
  { speed: 1.5, outages: 2, tolerance: 0.02 },
  { speed: 2, outages: 1, tolerance: 0.01 },
  { speed: 1.05, outages: 20, tolerance: 0.2 },
])(
  "at speed $speed, catching up takes $outages times as long as the outage",
  ({ speed, outages, tolerance }) => {
    const world = afterOutage(speed, (outages + tolerance) * OUTAGE);
    const { took, computed } = outageOf(world.metrics[0] as Lag)!;
    console.log(`speed ${speed}: ${took! / OUTAGE} outages measured, ${outages} computed`);
    expect(computed! / OUTAGE).toBeCloseTo(outages);
    expect(Math.abs(took! / OUTAGE - outages)).toBeLessThan(tolerance);
  },
);

test("a projection that is only as fast as the events never catches up", () => {
  expect(lagOf(afterOutage(1, 300))).toBeGreaterThanOrEqual(OUTAGE);
});

test("the lesson's caption matches the measured time", () => {
  expect(figureOf(play(scenario, "7-outage.txt", 720), "lag")).toMatchObject({
    rows: ["60 s", "603 s", "600 s"].map((text) => ({ cells: [{ text }] })),
  });
});
