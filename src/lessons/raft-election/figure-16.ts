/**
 * The experiment of the Raft paper's Figure 16 (§9.3), repeated with this lesson's servers: five of them, a broadcast time of about
 * 15 ms, and a leader that crashes at a random moment between two heartbeats, which come every half timeout. Unlike the paper's, all
 * logs are equally long. The paper's text gives three numbers of its upper graph, and only those stand beside the curves.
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
/** The shortest timeout, and how long a trial is watched, in ms. */
const LOW = 150;
const WATCHED = 1_500;
const HEARTBEAT = (LOW / 2) * MILLISECOND;
/** The paper's Raft has neither. */
const rules = { "pre-vote": false, "check-quorum": false };

/**
 * How long the cluster is without a leader in each trial, in ms and sorted; infinite where it has none when the watch ends.
 * `high` is the longest timeout, in ms. By default a message takes half of the paper's broadcast time.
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
