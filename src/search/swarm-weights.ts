import type { Scenario } from "../sim/scenario.ts";
import { MILLISECOND, SECOND, type Micros } from "../sim/time.ts";
import type { TraceEvent } from "../sim/trace.ts";
import type { Rng } from "./rng.ts";
import type { Hint } from "./hints.ts";
import { MOVES, type Move } from "./moves.ts";
import { PROBABILITIES } from "./probabilities.ts";

/**
 * Draws a new random configuration for each walk: which moves it favors or omits, when it makes them, and which events
 * trigger them (swarm testing, Groce et al. 2012). A walk that does a bit of everything rarely reaches a corner case.
 */
export interface SwarmWeights {
  /** The relative weight of each move type. */
  readonly often: Readonly<Record<Move, number>>;
  /** The preferred operation types. Empty means no preference. */
  readonly operations: readonly string[];
  /** The probability that an event of each type triggers a move. A step triggers at most one. */
  readonly triggers: Partial<Record<TraceEvent["type"], number>>;
  /** The probability of making a move right after a disabled rule would have changed a node's behavior. */
  readonly onMissingRule: number;
  /** The minimum and maximum delay between a triggering event and its move. */
  readonly reaction: readonly [Micros, Micros];
  /** The mean time between spontaneous moves, or null for no spontaneous moves. */
  readonly pace: Micros | null;
  /** The quiet period before the first move. */
  readonly quietPeriod: Micros;
  /** Whether the first move happens immediately, regardless of `pace`. */
  readonly immediate: boolean;
  /** The maximum number of moves. */
  readonly moves: number;
  /** The probability that another move follows at the same time. */
  readonly burst: number;
  /** How long the walk continues after repairing all faults at the end, or null to skip the repair. */
  readonly afterRepair: Micros | null;
  /** How long the walk continues after its last move. */
  readonly timeout: Micros;
  /** Moves scheduled at fixed offsets from the walk's start, in simulated µs, or null for none. */
  readonly outline: readonly { readonly after: Micros; readonly move: Move }[] | null;
}

/** Families of related moves. Each walk uses a few. Partitions have a high weight because they expose the most bugs. */
const FAMILIES: readonly { readonly often: number; readonly moves: readonly Move[] }[] = [
  {
    often: 4,
    moves: ["isolate", "isolate with company", "split", "split and ask", "split by data"],
  },
  { often: 2, moves: ["crash", "reboot"] },
  { often: 1, moves: ["cut", "cut one way"] },
  { often: 1, moves: ["pause"] },
  { often: 1, moves: ["drop", "duplicate", "delay", "deliver"] },
  { often: 2, moves: ["drift", "skew"] },
  { often: 1, moves: ["fire", "fire twins"] },
  { often: 0.6, moves: ["request"] },
  { often: 0.3, moves: ["turn"] },
  { often: 4, moves: ["betray"] },
];
const REPAIRS: readonly Move[] = ["restart", "heal", "resume"];

/** If a fault model allows at least this much drift, clocks are central to the lesson and get more weight. */
const LARGE_DRIFT = 0.2;

/**
 * Draws the weights for one walk. `midway` means that it starts from a corpus entry, and `tries` means that it opens
 * with one targeted move.
 */
export function weightsFor(
  scenario: Scenario,
  { hint, midway, tries }: { hint: Hint | null; midway: boolean; tries: boolean },
  rng: Rng,
): SwarmWeights {
  const any = drawSwarmWeights(rng, scenario);
  const drawn = hint ? forHint(any, hint, rng) : any;
  if (!midway)
    return hint && rng.chance(PROBABILITIES.followsOutline) ? forOutline(drawn, hint, rng) : drawn;
  const later = forMidway(drawn, rng);
  if (!tries) return later;
  // A hinted walk's timeout is already short.
  return forOneTry(hint ? later : { ...later, timeout: Math.round(later.timeout / 2) }, rng);
}

/** Draws random weights that suit the scenario's recovery time, fault model, and client operations. */
function drawSwarmWeights(rng: Rng, scenario: Scenario): SwarmWeights {
  const { faults, recovery, operations } = scenario;
  const often = Object.fromEntries(MOVES.map((move) => [move, 0])) as Record<Move, number>;
  for (let i = rng.pick([1, 2, 2, 3]); i > 0; i--) {
    const family = rng.weighted(FAMILIES, ({ often: usual, moves }) => {
      // Keyless operations affect the whole service, so requests matter more in lessons that have them.
      if (moves.includes("request")) {
        if (operations.length === 0) return 0;
        return operations.some((spec) => !spec.arguments.includes("key")) ? 2.5 * usual : usual;
      }
      if (moves.includes("betray")) return (faults.traitors ?? 0) > 0 ? usual : 0;
      return moves.includes("skew") && faults.drift >= LARGE_DRIFT ? 3 * usual : usual;
    });
    for (const move of family?.moves ?? []) often[move] = rng.pick([0, 1, 1, 3]);
  }
  const repairWeight = rng.pick([0, 0.2, 0.6]);
  for (const move of REPAIRS) often[move] = repairWeight;
  const triggers: SwarmWeights["triggers"] = {
    stateName: rng.pick([0, 0.3, 0.7]),
    log: rng.pick([0, 0.1, 0.3, 0.6]),
    persist: rng.pick([0, 0, 0.1, 0.3]),
    call: rng.pick([0, 0.1, 0.4]),
    return: rng.pick([0, 0.1, 0.4]),
    send: rng.pick([0, 0, 0.02, 0.1]),
    deliver: rng.pick([0, 0, 0.02, 0.1]),
    restart: rng.pick([0, 0.5]),
  };
  return {
    often,
    operations: [],
    triggers,
    onMissingRule: rng.pick([0, 0.3, 0.8]),
    reaction: rng.pick([
      [0, 0],
      [0, 0],
      [0, 50 * MILLISECOND],
      [0, 300 * MILLISECOND],
    ] as const),
    pace: rng.pick([
      null,
      100 * MILLISECOND,
      400 * MILLISECOND,
      1_000 * MILLISECOND,
      2_500 * MILLISECOND,
    ]),
    quietPeriod: rng.pick([0, 0, 1, 3, 6]) * SECOND + rng.between(0, 1_000) * MILLISECOND,
    immediate: false,
    moves: rng.pick([2, 4, 6, 10, 16]),
    burst: rng.pick([0, 0.2, 0.5]),
    afterRepair: rng.chance(0.3) ? recovery : null,
    timeout: Math.round((recovery * rng.between(2, 6)) / 10),
    outline: null,
  };
}

/** Adapts weights to a hint by using its move types, a similar number of moves, and a similar timeout. */
function forHint(weights: SwarmWeights, { steps, operations, wait }: Hint, rng: Rng): SwarmWeights {
  // A stored counterexample is minimal and may lack the moves that made it likely, so some walks keep their own too.
  const keeps = rng.chance(PROBABILITIES.keepsOwnMoves);
  const often = { ...weights.often };
  for (const move of MOVES) if (!keeps && !REPAIRS.includes(move)) often[move] = 0;
  for (const { moves } of steps) often[rng.pick(moves)] += rng.pick([1, 1, 3]);
  const timeout = Math.round((wait + SECOND / 4) * rng.pick([1, 1, 1.3, 1.3, 2]));
  return {
    ...weights,
    often,
    operations,
    afterRepair: weights.afterRepair && timeout,
    quietPeriod: Math.round(weights.quietPeriod / 2),
    moves: steps.length * rng.pick([1, 2, 3]) + (keeps ? 2 : 0),
    timeout,
  };
}

/** Adapts weights so that the walk makes only the hint's move types, in order and with similar timing. */
function forOutline(weights: SwarmWeights, { steps }: Hint, rng: Rng): SwarmWeights {
  let after = 0;
  const outline = steps.map(({ gap, moves }) => {
    after += Math.round((gap * rng.between(50, 150)) / 100);
    return { after, move: rng.pick(moves) };
  });
  return {
    ...weights,
    outline,
    triggers: {},
    onMissingRule: 0,
    pace: null,
    burst: 0,
    quietPeriod: 0,
    moves: steps.length,
  };
}

/** Adapts weights for one targeted move from a risky world. The walk does little else and skips the final repair. */
function forOneTry(weights: SwarmWeights, rng: Rng): SwarmWeights {
  const sendsRequest = rng.chance(PROBABILITIES.requestsAfterward);
  return {
    ...weights,
    immediate: true,
    outline: sendsRequest ? [{ after: rng.between(50, 500) * MILLISECOND, move: "request" }] : null,
    moves: rng.pick([1, 1, 2, 3]) + Number(sendsRequest),
    pace: weights.pace && Math.min(weights.pace, weights.timeout),
    afterRepair: null,
  };
}

/** Adapts weights for a walk that starts from a corpus entry by shortening or skipping its quiet period. */
function forMidway(weights: SwarmWeights, rng: Rng): SwarmWeights {
  return {
    ...weights,
    quietPeriod: rng.chance(PROBABILITIES.skipsQuietPeriod)
      ? 0
      : Math.round(weights.quietPeriod / 8),
    immediate: rng.chance(PROBABILITIES.movesImmediately),
  };
}
