import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { scenario } from "../scenario.ts";
import { open } from "../testing/play.ts";
import { runaway, type RunLimits } from "./runaway.ts";

const SMALL: RunLimits = { calls: 1_000, jobs: 1_000, keys: 1_000, steps: 20_000 };

/** Opens a design with limits that a short test can reach. */
function openSmall(design: string): Run {
  const shrink = (given: typeof scenario): typeof scenario => ({
    ...given,
    retention: { ...given.retention!, runaway: (world) => runaway(world, SMALL) },
    edit: (line, running) => shrink(given.edit(line, running)),
  });
  return new Run(shrink(scenario), open(design).script);
}

const retries = Array.from(
  { length: 4 },
  (_, i) => `add s${i} service work=0s; wire ${i === 0 ? "web" : `s${i - 1}`} s${i} retries=10`,
).join(";");

test.each([
  [
    "add web users rate=2000; add api service work=1s queue=unlimited; wire web api timeout=10ms",
    "1,000 calls and messages are in progress, and api has the most",
  ],
  ["add web users rate=2000; add jobs queue; wire web jobs", "jobs are waiting, and jobs has"],
  [
    "add web users rate=2000 writes=100% action=create; add api service work=0s; wire web api",
    "users have created more than 1,000 keys",
  ],
  [
    `set network.latency 0s; add web users; ${retries}; set s3.failures 100%`,
    "calls are multiplying too fast to simulate, and s3 has had the most",
  ],
])("%s stops, and can still be rewound", (design, why) => {
  const run = openSmall(design);
  expect(() => run.seek(10 * SECOND)).toThrow(why);
  const stopped = run.time;
  run.seek(0);
  run.seek(stopped - 1);
  expect(() => run.advance(10 * SECOND)).toThrow(why);
});

test("overload with bounded queues never stops a run", () => {
  const run = openSmall("add web users rate=2000; add api service; wire web api");
  expect(run.seek(2 * SECOND)).toBe(true);
});
