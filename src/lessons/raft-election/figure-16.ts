/**
 * Repeats the experiment in Figure 16 of the Raft paper (§9.3) with this lesson's servers. There are five servers, the
 * broadcast time is about 15 ms, and heartbeats are half an election timeout apart. The leader crashes at a random time
 * between two heartbeats. Unlike in the paper, all logs have the same length. The paper's text quotes three numbers
 * from its upper graph, so only those are shown next to the measured curves.
 */
import {
  axis,
  between,
  Engine,
  nodeGroup,
  lesson,
  measuredSeries,
  MILLISECOND,
  publishedSeries,
  streamOf,
  uniformMs,
  type Plot,
  type Series,
  type VisualMetric,
} from "#sdk";
import { raftServer } from "../../protocols/raft/machine.ts";
import type { RaftConfig } from "../../protocols/raft/state.ts";
import { leaderOf, SERVER } from "../../protocols/raft/selectors.ts";

const TRIALS = 100;
/** The minimum election timeout and the length of a trial, in ms. */
const LOW = 150;
const WATCHED = 1_500;
const HEARTBEAT = (LOW / 2) * MILLISECOND;
/** The paper's version of Raft has neither PreVote nor CheckQuorum. */
const rules = { "pre-vote": false, "check-quorum": false };

/**
 * Returns each trial's time without a leader, in ms and in ascending order. It's `Infinity` if the trial ends without
 * one. `high` is the maximum election timeout, in ms. The default latency is half of the paper's broadcast time.
 */
export function downtimes(high: number, latency = uniformMs(7, 8)): readonly number[] {
  const config: RaftConfig = {
    electionLow: LOW * MILLISECOND,
    electionHigh: high * MILLISECOND,
    heartbeat: HEARTBEAT,
  };
  const cluster = lesson({
    id: "figure-16",
    nodes: nodeGroup(["n1", "n2", "n3", "n4", "n5"], {
      kind: SERVER,
      behavior: raftServer,
      config,
    }),
    links: () => ({ latency }),
    ...{ renderers: {}, monitors: [], layout: {}, legend: [] },
  });
  const trial = (seed: number): number => {
    const engine = new Engine(cluster, seed, { parameters: {}, rules });
    engine.start();
    engine.apply(0, { type: "fire", node: "n1", timer: null });
    const crash = 2 * HEARTBEAT + between(streamOf(seed, "crash") >>> 0, 0, HEARTBEAT);
    engine.apply(crash, { type: "crash", node: "n1" });
    while (engine.next(crash + WATCHED * MILLISECOND))
      if (leaderOf(engine.world) !== null) return (engine.world.time - crash) / MILLISECOND;
    return Infinity;
  };
  return Array.from({ length: TRIALS }, (_, i) => trial(i + 1)).sort((a, b) => a - b);
}

/** Plots the percentage of trials that have a new leader against the time since the crash. */
function curve(high: number): Series {
  const ended = downtimes(high).filter(Number.isFinite);
  const share = (count: number) => (100 * count) / TRIALS;
  const steps = new Map(ended.map((time, i) => [Math.ceil(time), share(i + 1)]));
  if (ended.length < TRIALS) steps.set(WATCHED, share(ended.length));
  return measuredSeries(`to-${high}`, `${LOW}–${high} ms`, "steps", [[0, 0], ...steps]);
}

let plot: Plot | undefined;

/** The plot doesn't depend on the open run. It's computed the first time that it's shown. */
export const figure16: VisualMetric<null> = {
  id: "elections",
  // The experiment runs its own clusters, so an outage in the open run can't make it stale.
  current: true,
  start: () => null,
  observe: () => null,
  read: () => [],
  plots: () => [
    (plot ??= {
      id: "figure-16",
      title: `A leader crashes, ${TRIALS} times for each range of timeouts. Gray: the Raft paper`,
      x: axis("ms since the crash", { from: 0, to: WATCHED }),
      y: axis("has a new leader", { unit: "%", from: 0, to: 100 }),
      series: [
        ...[150, 155, 200].map(curve),
        publishedSeries("paper-150", "paper, 150–150", "points", [[WATCHED, 0]]),
        publishedSeries("paper-155", "paper, 150–155", "points", [[287, 50]]),
        publishedSeries("paper-200", "paper, 150–200", "points", [[513, 100]]),
      ],
    }),
  ],
};
