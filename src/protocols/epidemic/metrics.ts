/** How far the newest update has come, round by round, and what was left when nobody told it any more; beside what is published. */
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
import { limitIn, losingIn } from "./state.ts";
import { configIn } from "./selectors.ts";

/** More rounds than these are not drawn. */
const LONG = 60;
/** The plot of residues goes up to at least this k. */
const MIN_LIMITS = 5;

interface Left {
  /** How many rumours have died so, and the sum of the shares that had not heard. */
  readonly rumors: number;
  readonly shares: number;
}

interface Spread {
  readonly census: Census;
  /** When the round after the update's began: its first round. */
  readonly from: Micros;
  /** How many knew it at the end of each round; of round 0, before anybody was told. */
  readonly curve: readonly number[];
  /** After how many rounds every member knew it; null until then. */
  readonly rounds: number | null;
  /** Whether anti-entropy has brought it to somebody: what is left then says nothing of the rumour alone. */
  readonly repaired: boolean;
  /** Whether it has died out by itself, and what was left then. */
  readonly died: { readonly left: number; readonly traffic: number } | null;
  /** Under what the residues below were measured. */
  readonly setting: string;
  readonly fit: Fit;
  /** Of rumors that have died without any fault, by k. */
  readonly residues: Readonly<Partial<Record<number, Left>>>;
}

/** Pushed to one contact a round, without loss: most formulas are about that. */
function isPlain({ mode, fanOut, loss }: Setting): boolean {
  return mode === "push" && fanOut === 1 && loss === 0;
}

/** What is published of rumours as they are told here. */
function publishedResidue(world: World, k: number): number | null {
  return isPlain(settingIn(world)) ? residueOf(losingIn(world.settings), k) : null;
}

function formulaOf(setting: Setting): string {
  return isPlain(setting) ? "log₂n + ln n" : "rounds, published";
}

/** Names the assumption that keeps the formulas for the number of rounds from applying, or returns null. */
function roundsFault({ fit, repaired }: Spread, world: World): string | null {
  if (fit.fault !== null) return fit.fault;
  if (limitIn(world.settings) !== null)
    return "members stop spreading the update, since k isn’t “Never”";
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

/** The rounds that have ended by now, of which nothing is written yet, end with what was known before this step. */
function endRounds(state: Spread, world: World): Spread {
  const ended = Math.min(LONG + 1, roundsBegun(state, world));
  if (ended <= state.curve.length) return state;
  const curve = [...state.curve];
  while (curve.length < ended) curve.push(state.census.known);
  return { ...state, curve };
}

/** An update has died out: what it has left counts among those told by this k. */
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

/** Rounds, traffic and residue of the newest update. */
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
    // Written out: V8 copies a copy of a copy field by field, and this happens at most steps of a crowd.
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
      census: { newest, known, sent },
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
      metricValue("known", "are up and have heard", newest && (100 * known) / n, {
        kind: "current",
        unit: "%",
        tone: newest !== null && known === n ? "good" : "plain",
      }),
      metricValue(
        "rounds",
        rounds === null ? "rounds so far" : "rounds until all had heard",
        newest && (rounds ?? Math.max(0, roundsBegun(state, world) - 1)),
      ),
      computedValue(
        "published-rounds",
        formulaOf(setting),
        expected && tenths(expected),
        roundsFault(state, world) ??
          (expected === null ? "it assumes that pull loses no messages" : null),
      ),
      metricValue("traffic", "messages a member", newest && tenths(sent / n)),
      metricValue("residue", "left out when it died", died && (100 * died.left) / n, {
        unit: "%",
        tone: died !== null && died.left > 0 ? "bad" : "plain",
      }),
      computedValue(
        "published-residue",
        "left out, published",
        residue && 100 * residue,
        fit.fault ?? residueFault(world),
        {
          unit: "%",
        },
      ),
    ];
  },
  plots: (state, world) => [spreadOf(state, world), residuesBy(state.residues, world)],
};

function tenths(value: number): number {
  return Math.round(10 * value) / 10;
}

/** Of a share: to hundredths of a percent. */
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
    Math.min(LONG, Math.max(Math.ceil(1.5 * (expected ?? 10)), curve.length)),
  );
  const byRound = (shares: readonly number[]) =>
    shares.slice(0, rounds + 1).map((share, i) => [i, percent(share)] as const);
  const logistic = Array.from({ length: rounds + 1 }, (_, i) => serfShare(setting, i));
  const end = expected === null ? null : Math.round(100 * expected) / 100;
  return {
    id: "spread",
    title: "Who has heard, round by round",
    x: axis("rounds", { from: 0, to: rounds }),
    y: axis("have heard", { unit: "%", from: 0, to: 100 }),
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
              "expected, if nobody loses interest",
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
    title: "Who is left out when a rumour dies, by k",
    x: axis("k", { from: 0, to: limits.length - 1, names: limits.map(String) }),
    y: axis("left out", { unit: "%", from: 0 }),
    ...(fault !== null && { note: formulaNote(fault) }),
    series: [
      measuredSeries(
        "measured",
        "fault-free rumors of this run, on average",
        "bars",
        byLimit((k) => residues[k] && residues[k].shares / residues[k].rumors),
      ),
      publishedSeries(
        "published",
        "pushed to one contact a round",
        "points",
        byLimit((k) => publishedResidue(world, k)),
      ),
    ],
  };
}
