/**
 * The search's core alone: states a second on Gray & Lamport's TwoPhase with six resource managers (goal 50,000; the interpreter of
 * TLA+ that people use in the browser reaches about 100). A round takes some 30 ms, so it needs many to warm up.
 */
import { exploreAll } from "../../src/search/breadth-first.ts";
import { twoPhaseCommit } from "../../src/search/testing/commit-models.ts";
import { bestRate, report } from "./figures.ts";

report(
  "TwoPhase, 6 resource managers",
  bestRate(() => exploreAll(twoPhaseCommit(6)).states, 60),
  "states/s",
);
