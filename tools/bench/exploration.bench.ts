/**
 * Measures the core search algorithm in states per second, on Gray and Lamport's TwoPhase with six resource managers.
 * The goal is 50,000, and the browser-based TLA+ interpreter reaches about 100. A round takes only about 30 ms, so
 * warming up takes many rounds.
 */
import { exploreAll } from "../../src/search/breadth-first.ts";
import { twoPhaseCommit } from "../../src/search/testing/commit-models.ts";
import { bestRate, report } from "./report.ts";

report(
  "TwoPhase, 6 resource managers",
  bestRate(() => exploreAll(twoPhaseCommit(6)).states, 60),
  "states/s",
);
