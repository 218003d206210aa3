/** The votes of the last rounds, and how many rounds each consensus has taken, beside the formula. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  plural,
  publishedSeries,
  type ObservedEvent,
  type NodeId,
  type TableCell,
  type World,
} from "#sdk";
import type { logEvents, RoundData } from "./text.ts";
import type { RoundId } from "./machine.ts";
import type { Bit, Group } from "./round.ts";
import { escapeProbability, peers } from "./scheduler.ts";
import { colorOf } from "./view.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

interface Round extends RoundId {
  readonly votes: Readonly<Record<NodeId, Bit>>;
  readonly decided: Bit | null;
}

const SHOWN = 5;

/** Changes a round that is shown, or begins a later one. */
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
      ? [...kept.slice(1 - SHOWN), { instance, round, votes: {}, decided: null }]
      : kept;
  return all.map((other) => (other.round === round ? { ...other, ...change(other) } : other));
}

export const votes = defineMetric<readonly Round[]>({
  id: "votes",
  start: () => [],
  on: {
    log: {
      voted: (rounds, data, { node }) =>
        updateRound(rounds, data, (round) => ({ votes: { ...round.votes, [node]: data.value } })),
      decided: (rounds, data) => updateRound(rounds, data, () => ({ decided: data.value })),
    },
  },
  read: (rounds) => [metricValue("round", "round", rounds.at(-1)?.round ?? null)],
  figure(rounds, world) {
    const names = peers.names(world);
    const cell = (vote: Bit | undefined): TableCell | null =>
      vote === undefined ? null : { text: String(vote), epoch: colorOf(vote) };
    const rows = rounds.map((round) => ({
      label: `round ${round.round}`,
      cells: names.map((id) => cell(round.votes[id])),
      ...(round.decided !== null && { note: `decides ${round.decided}` }),
    }));
    const none = [{ label: "round 1", cells: names.map(() => null) }];
    return { type: "table", title: "Votes", columns: names, rows: rows.length > 0 ? rows : none };
  },
});

export interface Lengths {
  /** The last instance that was counted, or during which a setting changed. */
  readonly counted: number;
  readonly begun: number;
  /** How many instances were decided in each round, since the last change of a setting. */
  readonly byRound: Readonly<Record<number, number>>;
}

export function summaryOf({ byRound }: Lengths): { readonly count: number; readonly mean: number } {
  const all = Object.entries(byRound);
  const count = all.reduce((sum, [, times]) => sum + times, 0);
  return {
    count,
    mean: all.reduce((sum, [round, times]) => sum + Number(round) * times, 0) / count,
  };
}

/** The chance of each round after the first to decide; null where the formula does not apply. */
function decisionProbability({ settings: { parameters }, nodes }: World): number | null {
  const applies =
    nodes.every(({ status }) => status === "up") &&
    parameters["fallback"] === "coin" &&
    parameters["scheduler"] === "hostile" &&
    parameters["limit"] === "none" &&
    parameters["inputs"]!.startsWith("most");
  return applies ? escapeProbability(nodes[0]!.spec.config as Group) : null;
}

const tenths = (value: number): number => Math.round(10 * value) / 10;
const PLOTTED = Array.from({ length: 15 }, (_, i) => i + 1);

export const lengths = defineMetric<Lengths>({
  id: "average",
  start: () => ({ counted: 0, begun: 0, byRound: {} }),
  on: {
    intervention: (state, { data }: ObservedEvent<"intervention">) =>
      data.what.type === "set" ? { ...state, counted: state.begun, byRound: {} } : state,
    log: {
      voted: (state, { instance }) =>
        instance > state.begun ? { ...state, begun: instance } : state,
      decided: (state, { instance, round }: RoundData) =>
        instance <= state.counted
          ? state
          : {
              ...state,
              counted: instance,
              byRound: { ...state.byRound, [round]: (state.byRound[round] ?? 0) + 1 },
            },
    },
  },
  read(state, world) {
    const [{ count, mean }, probability] = [summaryOf(state), decisionProbability(world)];
    if (count < 2) return [];
    const computed =
      probability === null
        ? []
        : [metricValue("computed", "computed", tenths(1 + 1 / probability))];
    return [metricValue("mean", "rounds on average", tenths(mean)), ...computed];
  },
  figure(state, world) {
    const [{ count, mean }, probability] = [summaryOf(state), decisionProbability(world)];
    if (count === 0) return null;
    const longest = Math.max(...Object.keys(state.byRound).map(Number));
    return {
      type: "table",
      title: plural(count, "Rounds, in {n} decision", "Rounds, in {n} decisions"),
      columns: ["average", "longest"],
      rows: [
        {
          label: "measured",
          cells: [
            { text: mean.toFixed(1), tone: "leader" },
            { text: String(longest), tone: "leader" },
          ],
        },
        ...(probability === null
          ? []
          : [
              {
                label: "computed",
                cells: [{ text: (1 + 1 / probability).toFixed(1) }, { text: "no limit" }],
              },
            ]),
      ],
    };
  },
  plots(state, world) {
    const [{ count }, probability] = [summaryOf(state), decisionProbability(world)];
    if (count === 0) return [];
    const percent = (share: (round: number) => number) =>
      PLOTTED.map((round) => [round, tenths(100 * share(round))] as const);
    const counted = percent((round) => (state.byRound[round] ?? 0) / count);
    const formula = (p: number) =>
      percent((round) => (round === 1 ? 0 : p * (1 - p) ** (round - 2)));
    return [
      {
        id: "rounds",
        title: "The round in which they decide",
        x: axis("round"),
        y: axis("of all decisions", { unit: "%", from: 0 }),
        series: [
          measuredSeries("run", "measured", "bars", counted),
          ...(probability === null
            ? []
            : [publishedSeries("formula", "computed", "line", formula(probability))]),
        ],
      },
    ];
  },
});
