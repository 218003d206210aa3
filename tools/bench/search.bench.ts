/**
 * Measures search speed on real lessons: states per second for exhaustive search with three servers (goal 5,000), and
 * steps per second for random walks.
 */
import { emptyScript } from "../../src/sim/intervention.ts";
import type { LessonScenario } from "../../src/sdk/lesson-scenario.ts";
import type { Explored, Method, Outcome, Report } from "../../src/search/request.ts";
import { search } from "../../src/search/search.ts";
import { scenario as cap } from "../../src/lessons/cap/scenario.ts";
import { scenario as election } from "../../src/lessons/raft-election/scenario.ts";
import { scenario as reads } from "../../src/lessons/raft-reads/scenario.ts";
import { scenario as replication } from "../../src/lessons/raft-replication/scenario.ts";
import { report } from "./report.ts";

/** How long to search each lesson, in wall ms. */
const SPAN = 4_000;

/** Searches for up to `SPAN` ms and returns the statistics, with states and steps converted to rates per second. */
function rates(scenario: LessonScenario, method: Method): Explored {
  const steps = search(scenario, {
    script: emptyScript(scenario.id, 1),
    from: 0,
    allowance: null,
    target: null,
    method,
    seed: 1,
    runs: null,
    states: null,
    worker: { index: 0, of: 1 },
  });
  const start = performance.now();
  let step: IteratorResult<Report, Outcome>;
  do step = steps.next();
  while (!step.done && performance.now() - start < SPAN);
  const seconds = (performance.now() - start) / 1000;
  const { explored } = step.value;
  return {
    ...explored,
    states: explored.states / seconds,
    steps: explored.steps / seconds,
  };
}

console.log("exhaustive");
report("raft-reads: 3 servers, 2 clients", rates(reads, "exhaustive").states, "states/s");
console.log("random walks");
for (const scenario of [election, replication, reads, cap])
  report(scenario.id, rates(scenario, "walks").steps, "steps/s");
