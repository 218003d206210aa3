/** Measures how the newest update spreads and how many members it misses, next to the published values. */
import {
  axis,
  measuredSeries,
  metricValue,
  publishedSeries,
  computedValue,
  formulaNote,
  type Micros,
  type Plot,
  type VisualMetric,
  type World,
} from "#sdk";
import { fitAfter, settingIn, settingKey, startFit, type Fit } from "./assumptions.ts";
import { startCensus, stoppedWithout, takeCensus, type Census } from "./census.ts";
import { modelCurve, residueOf, roundsToAll, serfShare, type Setting } from "./published.ts";
import { limitIn, stopRuleIn } from "./state.ts";
import { configIn } from "./selectors.ts";

/** The most rounds that the plot shows. */
const MAX_ROUNDS = 60;
/** The plot of residues goes up to at least this k. */
const MIN_LIMITS = 5;

interface Left {
  /** The number of rumors that died out, and the sum of their residues. */
  readonly rumors: number;
  readonly shares: number;
}

interface Spread {
  readonly census: Census;
  /** The start of the update's first round, which is the one after it was made. */
  readonly from: Micros;
  /** How many members had the update at the end of each round, starting with round 0. */
  readonly curve: readonly number[];
  /** The rounds that it took to reach every member, or null until then. */
  readonly rounds: number | null;
  /** Whether anti-entropy delivered it to any member. If so, the residue doesn't describe the rumor alone. */
  readonly repaired: boolean;
  /** The number of members missed and the traffic when the rumor died out, or null if it hasn't. */
  readonly died: { readonly left: number; readonly traffic: number } | null;
  /** The settings under which `residues` were measured. */
  readonly setting: string;
  readonly fit: Fit;
  /** The residues of rumors that died out without any fault, by k. */
  readonly residues: Readonly<Partial<Record<number, Left>>>;
}

/** Returns whether this is push with a fan-out of 1 and no loss, which most formulas assume. */
function isPlain({ mode, fanOut, loss }: Setting): boolean {
  return mode === "push" && fanOut === 1 && loss === 0;
}

/** Returns the published residue for the current settings and this k, or null if there is none. */
function publishedResidue(world: World, k: number): number | null {
  return isPlain(settingIn(world)) ? residueOf(stopRuleIn(world.settings), k) : null;
}

function formulaOf(setting: Setting): string {
  return isPlain(setting) ? "log₂n + ln n" : "published rounds";
}

/** Names the assumption that keeps the formulas for the number of rounds from applying, or returns null. */
function roundsFault({ fit, repaired }: Spread, world: World): string | null {
  if (fit.fault !== null) return fit.fault;
  if (limitIn(world.settings) !== null)
    return "nodes stop spreading the update, since k isn’t “Never”";
  return repaired ? "anti-entropy helped to spread the update" : null;
}

/** Names the assumption that keeps the published residues from applying to the current settings, or returns null. */
function residueFault(world: World): string | null {
  return isPlain(settingIn(world)) ? null : "it assumes push with a fan-out of 1 and no loss";
}

/** Returns how many rounds of the newest update have begun. */
function roundsBegun({ from }: Spread, world: World): number {
  return Math.max(0, Math.floor((world.time - from) / configIn(world).round) + 1);
}

/** Extends the curve over the rounds that have ended, using the count from before this step. */
function endRounds(state: Spread, world: World): Spread {
  const ended = Math.min(MAX_ROUNDS + 1, roundsBegun(state, world));
  if (ended <= state.curve.length) return state;
  const curve = [...state.curve];
  while (curve.length < ended) curve.push(state.census.known);
  return { ...state, curve };
}

/** Records the residue of a rumor that has died out. */
function end(state: Spread, census: Census, world: World): Spread {
  const n = world.nodes.length;
  const missed = census.up - census.known + stoppedWithout(census, world).length;
  const share = missed / n;
  const died = { left: missed, traffic: census.sent / n };
  const k = limitIn(world.settings);
  if (k === null || state.fit.fault !== null) return { ...state, died };
  const { rumors, shares } = state.residues[k] ?? { rumors: 0, shares: 0 };
  const left = { rumors: rumors + 1, shares: shares + share };
  return { ...state, died, residues: { ...state.residues, [k]: left } };
}

/** Measures the newest update's rounds, traffic, and residue. */
export const spreading: VisualMetric<Spread> = {
  id: "spread",
  start: (world) => ({
    census: startCensus(world),
    from: 0,
    curve: [],
    rounds: null,
    repaired: false,
    died: null,
    setting: settingKey(world),
    residues: {},
    fit: startFit(world),
  }),
  observe(state, step, world) {
    const census = takeCensus(state.census, step, world);
    let next = state;
    if (step.events[0]?.type === "intervention") {
      const setting = settingKey(world);
      if (setting !== next.setting) next = { ...next, setting, residues: {} };
      const finished =
        next.died !== null || (next.rounds !== null && limitIn(world.settings) === null);
      const fit =
        census.newest === null ? startFit(world) : fitAfter(next.fit, step.events, world, finished);
      if (fit !== next.fit) next = { ...next, fit };
    }
    if (census.newest === null)
      return next === state && census === state.census ? state : { ...next, census };
    if (census.newest !== state.census.newest) {
      const { round } = configIn(world);
      const from = (Math.floor(world.time / round) + 1) * round;
      return {
        ...next,
        census,
        from,
        curve: [],
        rounds: null,
        repaired: false,
        died: null,
        fit: startFit(world),
      };
    }
    next = endRounds(next, world);
    if (census === next.census) return next;
    // The fields are listed because spreading an already spread object is slow in V8, and this runs on most steps.
    const { from, curve, rounds, repaired, died, setting, residues, fit } = next;
    next = { census, from, curve, rounds, repaired, died, setting, residues, fit };
    if (
      next.rounds === null &&
      census.known === census.up &&
      stoppedWithout(census, world).length === 0
    )
      next = { ...next, rounds: roundsBegun(next, world) };
    if (
      !next.repaired &&
      step.events.some(({ type, data }) => type === "log" && data.name === "caught-up")
    )
      next = { ...next, repaired: true };
    const isOver = census.infective === 0 && census.traveling === 0;
    if (next.died === null && !next.repaired && isOver) next = end(next, census, world);
    return next;
  },
  read(state, world) {
    const {
      census: { newest, known, sent, up, infective },
      rounds,
      died,
      fit,
    } = state;
    const n = world.nodes.length;
    const setting = settingIn(world);
    const expected = roundsToAll(setting);
    const k = limitIn(world.settings);
    const residue = k === null ? null : publishedResidue(world, k);
    return [
      metricValue("known", "running and up to date", newest && (100 * known) / n, {
        kind: "current",
        unit: "%",
        tone: newest !== null && known === n ? "good" : "plain",
      }),
      metricValue(
        "rounds",
        rounds === null ? "rounds so far" : "rounds to reach every node",
        newest && (rounds ?? Math.max(0, roundsBegun(state, world) - 1)),
      ),
      computedValue(
        "published-rounds",
        formulaOf(setting),
        expected && tenths(expected),
        roundsFault(state, world) ??
          (expected === null ? "it assumes that pull loses no messages" : null),
      ),
      metricValue("traffic", "messages per node", newest && tenths(sent / n)),
      metricValue("residue", "missed by the rumor", died && (100 * died.left) / n, {
        unit: "%",
        tone: died !== null && died.left > 0 ? "bad" : "plain",
      }),
      computedValue(
        "published-residue",
        "published residue",
        residue && 100 * residue,
        fit.fault ?? residueFault(world),
        {
          unit: "%",
        },
      ),
      metricValue("left-out", "nodes left out now", newest && (infective > 0 ? 0 : up - known), {
        kind: "current",
      }),
    ];
  },
  plots: (state, world) => [spreadOf(state, world), residuesBy(state.residues, world)],
};

function tenths(value: number): number {
  return Math.round(10 * value) / 10;
}

/** Converts a fraction to a percentage with two decimals. */
function percent(share: number): number {
  return Math.round(10_000 * share) / 100;
}

function spreadOf(state: Spread, world: World): Plot {
  const { curve } = state;
  const setting = settingIn(world);
  const fault = roundsFault(state, world);
  const expected = fault === null ? roundsToAll(setting) : null;
  const rounds = Math.max(
    12,
    Math.min(MAX_ROUNDS, Math.max(Math.ceil(1.5 * (expected ?? 10)), curve.length)),
  );
  const byRound = (shares: readonly number[]) =>
    shares.slice(0, rounds + 1).map((share, i) => [i, percent(share)] as const);
  const logistic = Array.from({ length: rounds + 1 }, (_, i) => serfShare(setting, i));
  const end = expected === null ? null : Math.round(100 * expected) / 100;
  return {
    id: "spread",
    title: "Nodes reached, by round",
    x: axis("rounds", { from: 0, to: rounds }),
    y: axis("reached", { unit: "%", from: 0, to: 100 }),
    ...(fault !== null && { note: formulaNote(fault) }),
    series: [
      measuredSeries(
        "measured",
        "this run",
        "points",
        byRound(curve.map((known) => known / setting.n)),
      ),
      ...(fault !== null
        ? []
        : [
            publishedSeries(
              "model",
              "expected if no node stops",
              "line",
              byRound(modelCurve(setting, rounds)),
            ),
          ]),
      ...(fault === null && setting.mode === "push"
        ? [publishedSeries("serf", "Serf’s logistic curve", "line", byRound(logistic))]
        : []),
      ...(end === null
        ? []
        : [
            publishedSeries("rounds", formulaOf(setting), "line", [
              [end, 0],
              [end, 100],
            ]),
          ]),
    ],
  };
}

function residuesBy(residues: Spread["residues"], world: World): Plot {
  const fault = residueFault(world);
  const largest = Math.max(
    MIN_LIMITS,
    limitIn(world.settings) ?? 0,
    ...Object.keys(residues).map(Number),
  );
  const limits = Array.from({ length: largest }, (_, i) => i + 1);
  const byLimit = (share: (k: number) => number | null | undefined) =>
    limits.flatMap((k, i) => {
      const left = share(k);
      return left === null || left === undefined ? [] : [[i, percent(left)] as const];
    });
  return {
    id: "residue",
    title: "Nodes that a rumor misses, by k",
    x: axis("k", { from: 0, to: limits.length - 1, names: limits.map(String) }),
    y: axis("missed", { unit: "%", from: 0 }),
    ...(fault !== null && { note: formulaNote(fault) }),
    series: [
      measuredSeries(
        "measured",
        "average of this run’s fault-free rumors",
        "bars",
        byLimit((k) => residues[k] && residues[k].shares / residues[k].rumors),
      ),
      publishedSeries(
        "published",
        "published for push with fan-out 1",
        "points",
        byLimit((k) => publishedResidue(world, k)),
      ),
    ],
  };
}
