/** Records the latest rounds of a run, for the round counter and the close-ups. */
import { defineChecks, type Figure, type Micros, type NodeId, type World } from "#sdk";
import type { RoundId } from "./machine.ts";
import type { Bit } from "./round.ts";
import type { logEvents } from "./text.ts";

export interface Round extends RoundId {
  readonly votes: Readonly<Record<NodeId, Bit>>;
  /** The nodes whose votes came from a coin flip. */
  readonly flipped: readonly NodeId[];
  /** Why each of the other nodes voted as it did, after round 1. */
  readonly reasons: Readonly<Record<NodeId, "proposal" | "fallback">>;
  /** The messages that arrived after their receivers had moved on. */
  readonly late: readonly { readonly from: NodeId; readonly to: NodeId; readonly type: string }[];
  readonly decided: Bit | null;
  /** When the latest vote was cast. */
  readonly at: Micros;
}

export const EMPTY_ROUND: Omit<Round, keyof RoundId> = {
  votes: {},
  flipped: [],
  reasons: {},
  late: [],
  decided: null,
  at: 0,
};

const KEPT = 3;

/** Updates one of the recorded rounds, or appends a later one. */
function updateRound(
  rounds: readonly Round[],
  { instance, round }: RoundId,
  change: (round: Round) => Partial<Round>,
): readonly Round[] {
  const last = rounds.at(-1);
  if (last && instance < last.instance) return rounds;
  const kept = last?.instance === instance ? rounds : [];
  const all =
    round > (kept.at(-1)?.round ?? 0)
      ? [...kept.slice(1 - KEPT), { instance, round, ...EMPTY_ROUND }]
      : kept;
  return all.map((other) => (other.round === round ? { ...other, ...change(other) } : other));
}

/** A metric whose state is the latest rounds, oldest first. It has no values or figure of its own. */
export const recentRounds = defineChecks<typeof logEvents>().defineMetric<readonly Round[]>({
  id: "recent-rounds",
  start: () => [],
  on: {
    log: {
      voted: (rounds, data, { node, time }) =>
        updateRound(rounds, data, ({ votes }) => ({
          votes: { ...votes, [node]: data.value },
          at: time,
        })),
      tossed: (rounds, data, { node }) =>
        updateRound(rounds, data, ({ flipped }) => ({ flipped: [...flipped, node] })),
      adopted: (rounds, data, { node }) =>
        updateRound(rounds, data, ({ reasons }) => ({
          reasons: { ...reasons, [node]: "proposal" },
        })),
      fellBack: (rounds, data, { node }) =>
        updateRound(rounds, data, ({ reasons }) => ({
          reasons: { ...reasons, [node]: "fallback" },
        })),
      late: (rounds, { from, round, type }, { node: to }) =>
        rounds.map((other) =>
          other.round === round ? { ...other, late: [...other.late, { from, to, type }] } : other,
        ),
      decided: (rounds, data) => updateRound(rounds, data, () => ({ decided: data.value })),
    },
  },
  read: () => [],
});

/** Creates a metric that only draws. Before the first vote, `draw` gets an empty round 1. */
export const roundsFigure = (
  id: string,
  draw: (rounds: readonly Round[], world: World) => Figure | null,
): typeof recentRounds => ({
  ...recentRounds,
  id,
  current: true,
  figure: (rounds, world) =>
    draw(rounds.length > 0 ? rounds : [{ instance: 1, round: 1, ...EMPTY_ROUND }], world),
});
