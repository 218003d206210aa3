/** Creates and positions the proposers, the acceptors, and two learners. */
import {
  nodeGroup,
  MILLISECOND,
  SECOND,
  numberOf,
  type Choices,
  type LessonVariant,
  type NodeId,
  type NodeSpec,
  type Position,
} from "#sdk";
import type { AcceptorConfig } from "../../protocols/paxos/acceptor-state.ts";
import { acceptor } from "../../protocols/paxos/acceptor.ts";
import { learner, type LearnerConfig } from "../../protocols/paxos/learner.ts";
import type { ProposerConfig } from "../../protocols/paxos/proposer-state.ts";
import { proposer } from "../../protocols/paxos/proposer.ts";
import { ACCEPTOR, LEARNER, PROPOSER } from "../../protocols/paxos/selectors.ts";

/** Each proposer’s own value. */
const PROPOSED_VALUES = ["fig", "kiwi", "plum", "lime", "pear"];

// With a delay of an hour, only the user starts rounds.
const NEVER = 3_600 * SECOND;

const timeout = {
  phaseTimeout: 1_200 * MILLISECOND,
  backoff: 900 * MILLISECOND,
  longestBackoff: 3_600 * MILLISECOND,
};

/** When proposers start rounds, for each value of the `start` parameter. */
const startConfigs: Readonly<Record<string, Omit<ProposerConfig, "value" | keyof typeof timeout>>> =
  {
    self: {
      beginLow: 400 * MILLISECOND,
      beginHigh: 1_200 * MILLISECOND,
      again: 6 * SECOND,
    },
    hand: { beginLow: NEVER, beginHigh: NEVER, again: NEVER },
  };

/** How long a disk write takes, for each named value of the `disks` parameter. */
const disks: Readonly<Record<string, AcceptorConfig>> = {
  slow: { write: 400 * MILLISECOND },
  fast: { write: 40 * MILLISECOND },
};

const learnerConfig: LearnerConfig = { ask: 3 * SECOND };

function ids(letter: string, count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);
}

/** Spaces nodes evenly in a row. The middle ones sit `sag` lower, so that their links don’t overlap. */
function row(all: readonly NodeId[], y: number, width: number, sag = 0): Record<NodeId, Position> {
  const middle = (all.length - 1) / 2;
  return Object.fromEntries(
    all.map((id, i) => {
      const off = middle === 0 ? 0 : (i - middle) / middle;
      return [id, { x: 0.5 + (off * width) / 2, y: y + sag * (1 - off * off) }];
    }),
  );
}

/** Returns the nodes and the layout for these settings. */
export function topology({
  proposers,
  acceptors,
  start,
  disks: disk,
}: Choices): Required<Pick<LessonVariant, "nodes" | "layout">> {
  const proposerIds = ids("p", Number(proposers));
  const accepting = ids("a", Number(acceptors));
  const learners = ids("l", 2);
  const nodes: readonly NodeSpec[] = [
    ...proposerIds.map((id, i) => ({
      id,
      kind: PROPOSER,
      behavior: proposer,
      config: {
        ...startConfigs[start!]!,
        ...timeout,
        value: PROPOSED_VALUES[i]!,
      } satisfies ProposerConfig,
    })),
    ...nodeGroup(accepting, {
      kind: ACCEPTOR,
      behavior: acceptor,
      config: disks[disk!] ?? { write: numberOf(disk) },
    }),
    ...nodeGroup(learners, { kind: LEARNER, behavior: learner, config: learnerConfig }),
  ];
  const width = accepting.length === 3 ? 0.6 : accepting.length <= 5 ? 0.78 : 0.86;
  // Proposers and learners line up with the gaps between acceptors.
  const between = (width * (accepting.length - 2)) / (accepting.length - 1);
  return {
    nodes,
    layout: {
      ...row(proposerIds, 0.12, proposerIds.length === 2 ? between : 0.6),
      ...row(accepting, 0.52, width, 0.03),
      ...row(learners, 0.9, between),
    },
  };
}
