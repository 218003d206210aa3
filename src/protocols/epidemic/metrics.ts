/** How far the newest update has come, round by round, and what was left when nobody told it any more; beside what is published. */
import {
  axis,
  measuredSeries,
  metricValue,
  publishedSeries,
  type Micros,
  type Plot,
  type VisualMetric,
  type World,
} from "#sdk";
import { startCensus, takeCensus, type Census } from "./census.ts";
import { modelCurve, residueOf, roundsToAll, serfShare, type Setting } from "./published.ts";
import { fanOutIn, limitIn, losingIn, modeIn } from "./state.ts";
import { configIn } from "./selectors.ts";

/** More rounds than these are not drawn. */
const LONG = 60;
/** The values of k that residues are told for. */
const LIMITS = [1, 2, 3, 4, 5] as const;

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
  /** After how many rounds everybody who was up knew it; null until then. */
  readonly rounds: number | null;
  /** Whether anti-entropy has brought it to somebody: what is left then says nothing of the rumour alone. */
  readonly repaired: boolean;
  /** Whether it has died out by itself, and what was left then. */
  readonly died: { readonly left: number; readonly traffic: number } | null;
  /** Under what the residues below were measured. */
  readonly setting: string;
  /** Of rumours that have died, by k. */
  readonly residues: Readonly<Partial<Record<number, Left>>>;
}

export function settingIn({ nodes, settings, network }: World): Setting {
  return {
    n: nodes.length,
    mode: modeIn(settings),
    fanOut: fanOutIn(settings),
    loss: network.link(0, 1)?.conditions.loss ?? 0,
  };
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

function keyOf(world: World): string {
  const { mode, fanOut, loss } = settingIn(world);
  return [mode, fanOut, loss, losingIn(world.settings)].join(" ");
}

/** The rounds that have ended by now, of which nothing is written yet, end with what was known before this step. */
function endRounds(state: Spread, world: World): Spread {
  const { round } = configIn(world);
  const ended = Math.min(LONG + 1, Math.floor((world.time - state.from) / round) + 1);
  if (ended <= state.curve.length) return state;
  const curve = [...state.curve];
  while (curve.length < ended) curve.push(state.census.known);
  return { ...state, curve };
}

/** An update has died out: what it has left counts among those told by this k. */
function end(state: Spread, { up, known, sent }: Census, world: World): Spread {
  const share = (up - known) / up;
  const died = { left: up - known, traffic: sent / up };
  const k = limitIn(world.settings);
  if (k === null) return { ...state, died };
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
    setting: keyOf(world),
    residues: {},
  }),
  observe(state, step, world) {
    const census = takeCensus(state.census, step, world);
    let next = state;
    if (step.events[0]?.type === "intervention") {
      const setting = keyOf(world);
      if (setting !== next.setting) next = { ...next, setting, residues: {} };
    }
    if (census.newest === null)
      return next === state && census === state.census ? state : { ...next, census };
    if (census.newest !== state.census.newest) {
      const { round } = configIn(world);
      const from = (Math.floor(world.time / round) + 1) * round;
      return { ...next, census, from, curve: [], rounds: null, repaired: false, died: null };
    }
    next = endRounds(next, world);
    if (census === next.census) return next;
    // Written out: V8 copies a copy of a copy field by field, and this happens at most steps of a crowd.
    const { from, curve, rounds, repaired, died, setting, residues } = next;
    next = { census, from, curve, rounds, repaired, died, setting, residues };
    if (next.rounds === null && census.known === census.up)
      next = { ...next, rounds: next.curve.length };
    if (
      !next.repaired &&
      step.events.some(({ type, data }) => type === "log" && data.name === "caught-up")
    )
      next = { ...next, repaired: true };
    const isOver = census.infective === 0 && census.traveling === 0;
    if (next.died === null && !next.repaired && isOver) next = end(next, census, world);
    return next;
  },
  read({ census: { newest, known, up, sent }, rounds, curve, died }, world) {
    const n = world.nodes.length;
    const setting = settingIn(world);
    const expected = roundsToAll(setting);
    const k = limitIn(world.settings);
    const residue = k === null ? null : publishedResidue(world, k);
    return [
      metricValue("known", "have heard", newest && (100 * known) / Math.max(1, up), {
        unit: "%",
        tone: newest !== null && known === up ? "good" : "plain",
      }),
      metricValue(
        "rounds",
        rounds === null ? "rounds so far" : "rounds until all had heard",
        newest && (rounds ?? Math.max(0, curve.length - 1)),
      ),
      metricValue("published-rounds", formulaOf(setting), expected && tenths(expected)),
      metricValue("traffic", "messages a member", newest && tenths(sent / n)),
      metricValue("residue", "left out when it died", died && (100 * died.left) / n, {
        unit: "%",
        tone: died !== null && died.left > 0 ? "bad" : "plain",
      }),
      metricValue("published-residue", "left out, published", residue && 100 * residue, {
        unit: "%",
      }),
    ];
  },
  plots: ({ curve, residues }, world) => [spreadOf(curve, world), residuesBy(residues, world)],
};

function tenths(value: number): number {
  return Math.round(10 * value) / 10;
}

/** Of a share: to hundredths of a percent. */
function percent(share: number): number {
  return Math.round(10_000 * share) / 100;
}

function spreadOf(curve: Spread["curve"], world: World): Plot {
  const setting = settingIn(world);
  const expected = roundsToAll(setting);
  const rounds = Math.max(12, Math.ceil(1.5 * (expected ?? 10)), Math.min(LONG, curve.length));
  const byRound = (shares: readonly number[]) =>
    shares.slice(0, rounds + 1).map((share, i) => [i, percent(share)] as const);
  const logistic = Array.from({ length: rounds + 1 }, (_, i) => serfShare(setting, i));
  const end = expected === null ? null : Math.round(100 * expected) / 100;
  return {
    id: "spread",
    title: "Who has heard, round by round",
    x: axis("rounds", { from: 0, to: rounds }),
    y: axis("have heard", { unit: "%", from: 0, to: 100 }),
    series: [
      measuredSeries(
        "measured",
        "this run",
        "points",
        byRound(curve.map((known) => known / setting.n)),
      ),
      publishedSeries(
        "model",
        "expected, if nobody loses interest",
        "line",
        byRound(modelCurve(setting, rounds)),
      ),
      ...(setting.mode === "push"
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
  const byLimit = (share: (k: number) => number | null | undefined) =>
    LIMITS.flatMap((k, i) => {
      const left = share(k);
      return left === null || left === undefined ? [] : [[i, percent(left)] as const];
    });
  return {
    id: "residue",
    title: "Who is left out when a rumour dies, by k",
    x: axis("k", { from: 0, to: LIMITS.length - 1, names: LIMITS.map(String) }),
    y: axis("left out", { unit: "%", from: 0 }),
    series: [
      measuredSeries(
        "measured",
        "rumours of this run, on average",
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
