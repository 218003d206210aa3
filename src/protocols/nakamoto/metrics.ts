/** What forks and attacks come to, in numbers, beside what was published of them. */
import {
  axis,
  defineChecks,
  measuredSeries,
  metricValue,
  publishedSeries,
  SECOND,
  percentValue as shareOf,
  anyFault,
  computedValue,
  faultInStep,
  formulaNote,
  nodeFault,
  nodeSelectors,
  type MetricValue,
  type Micros,
  type Plot,
  type World,
} from "#sdk";
import type { AttackerConfig } from "./attacker.ts";
import { heightOf } from "./chain.ts";
import { COUNTED, COUNTED_SHARE } from "./precomputed.ts";
import { awaitedIn, delayIn, followsMostWork, intervalIn, shareIn } from "./lesson.ts";
import type { logEvents } from "./text.ts";
import {
  boundedDeficitProbability,
  rosenfeldProbability,
  whitepaperProbability,
} from "./probabilities.ts";
import { ATTACKER, honestChains, SHOP } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

// ── The chain ─────────────────────────────────────────────────────────────────────────────────────────────────

interface Growing {
  /** Blocks that everybody may know: found by honest miners, or published. */
  readonly found: number;
  /** The greatest height of an honest chain, how many honest peers follow the same tip as most, and how many there are. */
  readonly height: number;
  readonly agreeing: number;
  readonly peers: number;
  /** Most blocks that one peer has ever let go at once. */
  readonly deepest: number;
  /** Under which mean interval times are taken, the last block of anybody, and the times between blocks, in seconds. */
  readonly interval: Micros;
  readonly last: Micros;
  readonly gaps: readonly number[];
  /** Why those times may not follow the Poisson process, or null. */
  readonly fault: string | null;
}

/** The latest times between blocks that are remembered. */
const GAPS = 300;

/** Blocks come at the set rate only while every miner is working. The network doesn't matter. */
function miningFault(world: World): string | null {
  return world.nodes.reduce<string | null>(
    (fault, { spec }) => fault ?? (spec.kind === SHOP ? null : nodeFault(world, spec.id)),
    null,
  );
}

/** A miner has found a block. */
function timed(growing: Growing, _: unknown, { time }: { readonly time: Micros }): Growing {
  const gap = (time - growing.last) / SECOND;
  return { ...growing, last: time, gaps: [...growing.gaps, gap].slice(-GAPS) };
}

/** How the chain grows: blocks in it and beside it, who agrees, and whether blocks come as a Poisson process. */
export const chainMetric = defineMetric<Growing>({
  id: "chain",
  start: ({ settings, time }) => ({
    found: 0,
    height: 0,
    agreeing: 0,
    peers: 0,
    deepest: 0,
    interval: intervalIn(settings),
    last: time,
    gaps: [],
    fault: null,
  }),
  on: {
    intervention(before, event, world) {
      const interval = intervalIn(world.settings);
      const growing =
        interval === before.interval
          ? before
          : { ...before, interval, last: event.time, gaps: [], fault: null };
      const fault = growing.fault ?? faultInStep([event], world, miningFault);
      return fault === growing.fault ? growing : { ...growing, fault };
    },
    log: {
      found: (growing, data, event) => ({
        ...timed(growing, data, event),
        found: growing.found + 1,
      }),
      attacks: timed,
      "mined-in-secret": timed,
      published: (growing, { secret }) => ({ ...growing, found: growing.found + secret }),
      reorganised: (growing, { depth }) => ({
        ...growing,
        deepest: Math.max(growing.deepest, depth),
      }),
    },
  },
  step(growing, { events }, world) {
    if (events.length === 0) return growing;
    const chains = honestChains(world);
    const peers = chains.length;
    // A block is still part of the chain while the peers that have it are down.
    const height = Math.max(growing.height, ...chains.map(({ chain }) => heightOf(chain)));
    const tips = new Map<string, number>();
    for (const { chain } of chains) tips.set(chain.tip, (tips.get(chain.tip) ?? 0) + 1);
    const agreeing = Math.max(0, ...tips.values());
    return height === growing.height && agreeing === growing.agreeing && peers === growing.peers
      ? growing
      : { ...growing, height, agreeing, peers };
  },
  read: ({ found, height, agreeing, peers, deepest }) => [
    metricValue("height", "blocks", height),
    shareOf("stale", "stale", Math.max(0, found - height), found),
    metricValue("apart", "on another tip", peers === 0 ? null : peers - agreeing, {
      kind: "current",
      tone: peers > 0 && peers === agreeing ? "good" : "plain",
    }),
    metricValue("deepest", "deepest reorganisation", deepest),
  ],
  plots({ gaps, interval, fault }) {
    const mean = interval / SECOND;
    const end = 5 * mean;
    const within = gaps
      .toSorted((a, b) => a - b)
      .map((gap, i) => [gap, (100 * (i + 1)) / gaps.length] as const)
      .filter(([gap]) => gap <= end);
    const poisson = Array.from({ length: 51 }, (_, i) => {
      const x = (end * i) / 50;
      return [x, 100 * (1 - Math.exp(-x / mean))] as const;
    });
    return [
      {
        id: "gaps",
        title: "Time between two blocks of anybody: how many come within so long",
        x: axis("seconds", { from: 0, to: end }),
        y: axis("share of blocks", { unit: "%", from: 0, to: 100 }),
        ...(fault !== null && { note: formulaNote(fault) }),
        series: [
          measuredSeries("measured", "this run", "steps", within),
          ...(fault === null
            ? [publishedSeries("exponential", "Poisson process", "line", poisson)]
            : []),
        ],
      },
    ];
  },
});

// ── Attacks ───────────────────────────────────────────────────────────────────────────────────────────────────

interface Tally {
  readonly won: number;
  readonly lost: number;
}

interface Attack {
  readonly coin: number;
  /** The confirmations that the shop waits for, or has waited for. */
  readonly awaited: number;
  /** How far it is. An attack is open until it has succeeded or failed for good, also when the next one has begun. */
  readonly stage: "racing" | "delivered" | "published";
  readonly outcome: keyof Tally | null;
}

interface Attacks {
  /** The share under which attacks are counted; another begins anew. */
  readonly share: number;
  /** What the shop waits for now. */
  readonly awaited: number;
  /** The last attacks, the oldest first. */
  readonly attacks: readonly Attack[];
  /** By how many confirmations the shop waited for. */
  readonly tallies: Readonly<Record<number, Tally>>;
  /** The first assumption of the published odds that failed while these attacks were counted, or null. */
  readonly fault: string | null;
}

const NONE: Tally = { won: 0, lost: 0 };
/** So many attacks are remembered. */
const REMEMBERED = 8;

/** The attacks with another one for this coin. */
function withAttack(state: Attacks, coin: number, change: Partial<Attack>): Attacks {
  const attacks = state.attacks.map((attack) =>
    attack.coin === coin ? { ...attack, ...change } : attack,
  );
  return { ...state, attacks };
}

/** An attack has ended. One that was taken for lost may still win: the published branch can get ahead again. */
function ended(state: Attacks, attack: Attack | undefined, outcome: keyof Tally): Attacks {
  if (!attack || attack.outcome === outcome || attack.outcome === "won") return state;
  const { awaited, coin } = attack;
  const { won, lost } = state.tallies[awaited] ?? NONE;
  const tally =
    outcome === "lost"
      ? { won, lost: lost + 1 }
      : { won: won + 1, lost: lost - (attack.outcome === "lost" ? 1 : 0) };
  return {
    ...withAttack(state, coin, { outcome }),
    tallies: { ...state.tallies, [awaited]: tally },
  };
}

const endedAs =
  (outcome: keyof Tally) =>
  (state: Attacks, { coin }: { readonly coin: number }): Attacks =>
    ended(
      state,
      state.attacks.find((attack) => attack.coin === coin),
      outcome,
    );

/** The published odds are drawn up to at least this many confirmations. */
const PLOTTED_CONFIRMATIONS = 12;

function asPercentage(probability: number): number {
  return Math.round(10_000 * probability) / 100;
}

/** The formulas subtract from 1, so they can't resolve probabilities below this one. */
const RESOLUTION = 1e-12;

/** What a paper says of an attack: a percentage, or the odds against it. */
function publishedProbability(
  id: string,
  paper: string,
  probability: number,
  fault: string | null,
): MetricValue {
  if (probability >= 0.01 || fault !== null)
    return computedValue(id, paper, asPercentage(probability), fault, { unit: "%" });
  return probability < RESOLUTION
    ? computedValue(id, paper, null, null, { note: "The chance is less than one in a trillion." })
    : computedValue(id, `to 1: ${paper}`, Math.round((1 - probability) / probability), null);
}

/** The published odds assume that there are no faults, and that blocks travel in a small part of the block interval. */
function raceFault(world: World): string | null {
  const { settings } = world;
  if (!followsMostWork(settings)) return "the longest chain rule is off";
  const delay = intervalIn(settings) / 10;
  if (delayIn(settings) > delay)
    return "the network delay is more than a tenth of the block interval";
  return anyFault(world, { maxDelay: 1.2 * delay + 1 });
}

/** The published odds are for an attacker that never gives up. This returns a clause if that changes them noticeably. */
function patienceFault({ share, awaited }: Attacks, world: World): string | null {
  const { maxDeficit } = nodeSelectors(ATTACKER).one(world).spec.config as AttackerConfig;
  const difference =
    rosenfeldProbability(share, awaited) - boundedDeficitProbability(share, awaited, maxDeficit);
  return difference > 0.05 ? `this attacker gives up when it’s ${maxDeficit} blocks behind` : null;
}

/** Many runs' attacks beside the white paper's odds. */
const MEASURED_PROBABILITIES: Plot = {
  id: "counted",
  title: `Attacks that succeed, with ${100 * COUNTED_SHARE} % of the hash power`,
  x: axis("confirmations", { from: 0, to: COUNTED.length }),
  y: axis("succeed", { unit: "%", from: 0, to: 100 }),
  series: [
    publishedSeries(
      "whitepaper",
      "white paper",
      "line",
      COUNTED.map(([z]) => [z, 100 * whitepaperProbability(COUNTED_SHARE, z)]),
    ),
    measuredSeries(
      "counted",
      "measured",
      "points",
      COUNTED.map(([z, succeeded, all]) => [z, (100 * succeeded) / all]),
    ),
  ],
};

/** How often an attack wins, beside Nakamoto's and Rosenfeld's odds. */
export const attackMetric = defineMetric<Attacks>({
  id: "attacks",
  start: (world) => ({
    share: shareIn(world.settings),
    awaited: awaitedIn(world.settings),
    fault: raceFault(world),
    attacks: [],
    tallies: {},
  }),
  on: {
    intervention(state, event, world) {
      const { settings } = world;
      const share = shareIn(settings);
      const awaited = awaitedIn(settings);
      const counted = share === state.share ? state : { ...state, share, attacks: [], tallies: {} };
      // A fault that ends before the first attack affects nothing that is counted.
      const fault =
        counted.attacks.length === 0
          ? raceFault(world)
          : (counted.fault ?? faultInStep([event], world, raceFault));
      const next = fault === counted.fault ? counted : { ...counted, fault };
      if (awaited === next.awaited) return next;
      // Turned while the shop waits, the new number holds for this payment, too.
      const attacks = next.attacks.map((attack) =>
        attack.stage === "racing" ? { ...attack, awaited } : attack,
      );
      return { ...next, attacks, awaited };
    },
    log: {
      attacks(state, { coin }) {
        // An attacker that races for another coin without having published has lost its secret branch in a crash.
        const crashed = state.attacks.findLast(({ stage }) => stage !== "published");
        const { attacks, ...rest } = ended(state, crashed, "lost");
        const next: Attack = { coin, awaited: state.awaited, stage: "racing", outcome: null };
        const fault =
          state.attacks.length === 0 && rest.fault !== null
            ? `an assumption failed during the first attack (${rest.fault})`
            : rest.fault;
        return { ...rest, fault, attacks: [...attacks, next].slice(-REMEMBERED) };
      },
      delivered: (state, { coin }) =>
        state.attacks.some((attack) => attack.coin === coin && attack.stage === "racing")
          ? withAttack(state, coin, { stage: "delivered" })
          : state,
      published: (state, { coin }) => withAttack(state, coin, { stage: "published" }),
      "gave-up": endedAs("lost"),
      outpaced: endedAs("lost"),
      reversed: endedAs("won"),
    },
  },
  read(state, world) {
    const { tallies, awaited, share } = state;
    const fault = state.fault ?? patienceFault(state, world);
    const { won, lost } = tallies[awaited] ?? NONE;
    const all = won + lost;
    return [
      metricValue("attacks", "attacks", all),
      metricValue("won", "won", all === 0 ? null : asPercentage(won / all), {
        unit: "%",
        tone: won > 0 ? "bad" : "good",
      }),
      ...(share === 0
        ? []
        : [
            publishedProbability(
              "rosenfeld",
              "Rosenfeld",
              rosenfeldProbability(share, awaited),
              fault,
            ),
            publishedProbability(
              "whitepaper",
              "whitepaper",
              whitepaperProbability(share, awaited),
              fault,
            ),
          ]),
    ];
  },
  plots(state, world) {
    const { tallies, share, awaited } = state;
    const fault = state.fault ?? patienceFault(state, world);
    const last = Math.max(PLOTTED_CONFIRMATIONS, awaited, ...Object.keys(tallies).map(Number));
    const succeeded = Object.entries(tallies).map(
      ([z, { won, lost }]) => [Number(z), (100 * won) / (won + lost)] as const,
    );
    const probabilityBy = (f: (q: number, z: number) => number) =>
      Array.from(
        { length: share === 0 || fault !== null ? 0 : last + 1 },
        (_, z) => [z, 100 * f(share, z)] as const,
      );
    return [
      {
        id: "odds",
        title: `Attacks that succeed, by confirmations waited for (q = ${asPercentage(share)} %)`,
        x: axis("confirmations z", { from: 0, to: last }),
        ...(fault !== null && { note: formulaNote(fault) }),
        y: axis("attacks that succeed", { unit: "%", from: 0, to: 100 }),
        series: [
          measuredSeries("measured", "this run", "points", succeeded),
          publishedSeries(
            "whitepaper",
            "Nakamoto 2008",
            "line",
            probabilityBy(whitepaperProbability),
          ),
          publishedSeries(
            "rosenfeld",
            "Rosenfeld 2014",
            "points",
            probabilityBy(rosenfeldProbability),
          ),
        ],
      },
      ...(share === COUNTED_SHARE ? [MEASURED_PROBABILITIES] : []),
    ];
  },
});
