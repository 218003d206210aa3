/** A test cluster with two or three proposers, five acceptors, and two learners. */
import {
  lesson,
  MILLISECOND,
  SECOND,
  DEFAULT_FAULTS,
  type LessonScenario,
  type LinkConditions,
} from "#sdk";
import { bareRule } from "../../../sim/testing/bare.ts";
import type { AcceptorConfig } from "../acceptor-state.ts";
import { acceptor } from "../acceptor.ts";
import { consensus, p2c } from "../invariants.ts";
import { learner, type LearnerConfig } from "../learner.ts";
import type { ProposerConfig } from "../proposer-state.ts";
import { proposer } from "../proposer.ts";
import { paxosRenderers } from "../view.ts";

/** The values of p1, p2, and p3. */
export const VALUES = ["fig", "kiwi", "plum"] as const;

const usual: Omit<ProposerConfig, "value"> = {
  beginLow: 0.2 * SECOND,
  beginHigh: 0.6 * SECOND,
  phaseTimeout: 0.6 * SECOND,
  backoff: 0.3 * SECOND,
  longestBackoff: 2.4 * SECOND,
  again: 3 * SECOND,
};

interface Settings {
  readonly proposers?: 2 | 3;
  readonly latency?: LinkConditions["latency"];
  readonly proposing?: Partial<ProposerConfig>;
  readonly accepting?: AcceptorConfig;
  readonly learning?: LearnerConfig;
}

/**
 * Creates the cluster. By default, a disk write takes much longer than the variation in message delays, so two
 * proposers without backoff keep preempting each other.
 */
export function paxosCluster({
  proposers = 2,
  latency = { type: "uniform", low: 45 * MILLISECOND, high: 55 * MILLISECOND },
  proposing = {},
  accepting = { write: 200 * MILLISECOND },
  learning = { ask: 0.5 * SECOND },
}: Settings = {}): LessonScenario {
  return lesson({
    id: "synod",
    nodes: [
      ...VALUES.slice(0, proposers).map((value, i) => ({
        id: `p${i + 1}`,
        kind: "proposer",
        behavior: proposer,
        config: { ...usual, value, ...proposing } satisfies ProposerConfig,
      })),
      ...["a1", "a2", "a3", "a4", "a5"].map((id) => ({
        id,
        kind: "acceptor",
        behavior: acceptor,
        config: accepting,
      })),
      ...["l1", "l2"].map((id) => ({ id, kind: "learner", behavior: learner, config: learning })),
    ],
    links: (from, to) => (related(from.kind, to.kind) ? { latency } : null),
    renderers: paxosRenderers,
    rules: ["promise", "adopt-highest-accepted", "durable-acceptor", "backoff"].map(bareRule),
    monitors: [...consensus, p2c],
    faults: { ...DEFAULT_FAULTS, loss: 0.1, duplication: 0.1, down: 2 },
    layout: {},
    legend: [],
    recovery: 12 * SECOND,
  });
}

/** Links connect acceptors to the other roles, and nothing else. */
function related(from: string, to: string): boolean {
  return from === "acceptor" ? to !== "acceptor" : to === "acceptor";
}
