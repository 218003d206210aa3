/**
 * Measures the core search algorithm in states per second, on Gray and Lamport's TwoPhase specification with six
 * resource managers. The goal is 50,000 states per second. For comparison, the browser-based TLA+ interpreter reaches
 * about 100. One search takes only about 30 ms, so it's repeated many times to warm up the JIT compiler.
 */
import { exploreAll } from "../../src/search/breadth-first.ts";
import { twoPhaseCommit } from "../../src/search/testing/commit-models.ts";
import { bestRate, report } from "./report.ts";

report(
  "TwoPhase, 6 resource managers",
  bestRate(() => exploreAll(twoPhaseCommit(6)).states, 60),
  "states/s",
);
