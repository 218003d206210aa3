/** Counts the rounds, and compares the number of rounds per decision with the formula. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  plural,
  power,
  publishedSeries,
  anyFault,
  computedValue,
  formulaNote,
  isDisturbance,
  type Illustration,
  type ObservedEvent,
  type World,
  type Micros,
} from "#sdk";
import { recentRounds } from "./recent-rounds.ts";
import type { logEvents, RoundData } from "./text.ts";
import type { Group } from "./round.ts";
import { escapeProbability, peers } from "./scheduler.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

export const roundCounter: typeof recentRounds = {
  ...recentRounds,
  id: "round",
  measuredAt: (rounds) => rounds.at(-1)?.at ?? null,
  read: (rounds) => [metricValue("round", "round", rounds.at(-1)?.round ?? null)],
};

/** Measures the two ways in which the nodes can get stuck, for the lab's alarms. */
export const health: typeof recentRounds = {
  ...recentRounds,
  id: "health",
  current: true,
  read(rounds, world) {
    const { n, f } = world.nodes[0]!.spec.config as Group;
    const running = peers.all(world).filter(({ status }) => status === "up");
    const heard = running.map(
      (to) =>
        running.filter((from) => from === to || !world.network.link(from.index, to.index)!.cut)
          .length,
    );
    const missing = n - f - Math.max(0, ...heard);
    const failed = rounds.some(({ decided }) => decided !== null)
      ? 0
      : (rounds.at(-1)?.round ?? 1) - 1;
    return [
      metricValue("missing", "more nodes needed", missing > 0 ? missing : null, {
        kind: "current",
      }),
      metricValue("failed-rounds", "rounds without a decision", failed, { kind: "current" }),
    ];
  },
};

export interface Lengths {
  /** The last instance that was counted, or during which a setting changed. */
  readonly counted: number;
  readonly begun: number;
  /** How many instances were decided in each round, since the last change of a setting. */
  readonly byRound: Readonly<Record<number, number>>;
  /** When a node last voted. An instance can take many rounds, and it's being measured all that time. */
  readonly votedAt: Micros | null;
  /** The first fault of the run. The formula needs nodes in lockstep, and they can stay out of step after a repair. */
  readonly fault: string | null;
}

export function summaryOf({ byRound }: Lengths): { readonly count: number; readonly mean: number } {
  const all = Object.entries(byRound);
  const count = all.reduce((sum, [, times]) => sum + times, 0);
  return {
    count,
    mean: all.reduce((sum, [round, times]) => sum + Number(round) * times, 0) / count,
  };
}

/** Names an assumption of the formula that has failed, or returns null. */
function formulaFault(
  { fault }: Lengths,
  { settings: { parameters, rules } }: World,
): string | null {
  const off = Object.entries(rules).find(([, on]) => !on);
  if (parameters["fallback"] !== "coin") return "the nodes don’t flip coins";
  if (parameters["scheduler"] !== "hostile") return "the scheduler isn’t hostile";
  if (parameters["limit"] !== "none") return "the scheduler’s delays are limited";
  if (!parameters["inputs"]!.startsWith("most")) return "all inputs are the same";
  return off ? `the rule “${off[0]}” is off` : fault;
}

function lockstepFault(world: World): string | null {
  const delays = [...world.network.directions()].map(([from, to]) => {
    const { latency } = world.network.link(from, to)!.conditions;
    return latency.type === "fixed" ? latency.value : null;
  });
  const isUniform = delays.every((delay) => delay !== null && delay === delays[0]);
  const fault = anyFault(world) ?? (isUniform ? null : "the links’ latencies differ");
  return fault && `${fault} for part of the run`;
}

/** Returns the probability that a round after the first one decides, or null if the formula doesn't apply. */
function decisionProbability(state: Lengths, world: World): number | null {
  return formulaFault(state, world) === null
    ? escapeProbability(world.nodes[0]!.spec.config as Group)
    : null;
}

function noteOf(state: Lengths, world: World): { readonly note?: string } {
  const fault = formulaFault(state, world);
  return fault === null ? {} : { note: formulaNote(fault) };
}

const tenths = (value: number): number => Math.round(10 * value) / 10;
const PLOTTED = Array.from({ length: 15 }, (_, i) => i + 1);

export const lengths = defineMetric<Lengths>({
  id: "average",
  start: () => ({ counted: 0, begun: 0, byRound: {}, votedAt: null, fault: null }),
  measuredAt: ({ votedAt }) => votedAt,
  step: (state, { events }, world) =>
    state.fault === null && events.some(isDisturbance)
      ? { ...state, fault: lockstepFault(world) }
      : state,
  on: {
    intervention: (state, { data }: ObservedEvent<"intervention">) =>
      data.what.type === "set" || data.what.type === "rule"
        ? { ...state, counted: state.begun, byRound: {} }
        : state,
    log: {
      voted: (state, { instance }, { time }) => ({
        ...state,
        begun: Math.max(instance, state.begun),
        votedAt: time,
      }),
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
    const [{ count, mean }, probability] = [summaryOf(state), decisionProbability(state, world)];
    if (count < 2) return [];
    const computed = probability && tenths(1 + 1 / probability);
    return [
      metricValue("mean", "rounds on average", tenths(mean)),
      computedValue("computed", "computed", computed, formulaFault(state, world)),
    ];
  },
  figure(state, world) {
    const [{ count, mean }, probability] = [summaryOf(state), decisionProbability(state, world)];
    if (count === 0) return null;
    const longest = Math.max(...Object.keys(state.byRound).map(Number));
    return {
      type: "table",
      title: plural(count, "Rounds needed for {n} decision", "Rounds needed for {n} decisions"),
      columns: ["average", "longest"],
      ...noteOf(state, world),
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
    const [{ count }, probability] = [summaryOf(state), decisionProbability(state, world)];
    if (count === 0) return [];
    const percent = (fraction: (round: number) => number) =>
      PLOTTED.map((round) => [round, tenths(100 * fraction(round))] as const);
    const counted = percent((round) => (state.byRound[round] ?? 0) / count);
    const formula = (p: number) =>
      percent((round) => (round === 1 ? 0 : p * power(1 - p, round - 2)));
    return [
      {
        id: "rounds",
        title: "Rounds needed to decide",
        ...noteOf(state, world),
        x: axis("round"),
        y: axis("share of rescues", { unit: "%", from: 0 }),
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

export interface Stuck {
  /** The percentage of instances that were still undecided after each of the first rounds. */
  readonly percents: readonly number[];
}

export const stuck: typeof lengths = {
  ...lengths,
  id: "stuck",
  read: () => [],
  plots: () => [],
  figure(state): Illustration<Stuck> | null {
    const { count } = summaryOf(state);
    if (count === 0) return null;
    let left = count;
    const percents = PLOTTED.slice(0, 10).map((round) => {
      left -= state.byRound[round] ?? 0;
      return Math.round((100 * left) / count);
    });
    return {
      type: "illustration",
      name: "consensus-impossibility/stuck",
      title: "How many groups are still stuck?",
      facts: { percents },
    };
  },
};
