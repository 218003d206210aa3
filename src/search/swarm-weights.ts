import type { Scenario } from "../sim/scenario.ts";
import { MILLISECOND, SECOND, type Micros } from "../sim/time.ts";
import type { TraceEvent } from "../sim/trace.ts";
import type { Rng } from "./rng.ts";
import type { Hint } from "./hints.ts";
import { MOVES, type Move } from "./moves.ts";
import { PROBABILITIES } from "./probabilities.ts";

/**
 * What a walk does how often, drawn anew for each: some moves often and others never, soon or late, after one kind of event or
 * another (swarm testing, Groce et al. 2012). A walk with a bit of everything rarely gets far into any one corner.
 */
export interface SwarmWeights {
  /** How often it makes each kind of move, in proportion to the others. */
  readonly often: Readonly<Record<Move, number>>;
  /** The kinds of operation that it mostly asks for; none: any. */
  readonly operations: readonly string[];
  /** How likely it is to act when an event of a kind happens, at most once an instant. */
  readonly alert: Partial<Record<TraceEvent["type"], number>>;
  /** How likely it is to act when a rule that is off has just been missed. */
  readonly onMissingRule: number;
  /** How long after an event it acts. */
  readonly reaction: readonly [Micros, Micros];
  /** Mean time between two moves that no event called for; null: never. */
  readonly pace: Micros | null;
  /** It watches for so long before its first move. */
  readonly calm: Micros;
  /** Its first move comes at once, whatever the pace. */
  readonly atOnce: boolean;
  /** How many moves it makes at most. */
  readonly moves: number;
  /** How likely another move follows in the same instant. */
  readonly burst: number;
  /** In the end it repairs everything, and watches for so long; null: it does not. */
  readonly afterRepair: Micros | null;
  /** How long it watches after its last move. */
  readonly timeout: Micros;
  /** Moves that it makes at fixed times after its start, in simulated µs; null: none. */
  readonly outline: readonly { readonly after: Micros; readonly move: Move }[] | null;
}

/** Kinds of move that go together; a walk has a few families in mind. Partitions undo more than anything else. */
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

/** Clocks that may be so far apart are part of what a lesson is about. */
const WILD_DRIFT = 0.2;

/** The weights of a walk. `midway`: it starts where another one was. `tries`: it tries one thing there. */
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
  // A hint's wait is short already.
  return forOneTry(hint ? later : { ...later, timeout: Math.round(later.timeout / 2) }, rng);
}

/** @param scenario how long it takes to be well again, how far its clocks may be off, and whether anything can be asked in it. */
function drawSwarmWeights(rng: Rng, scenario: Scenario): SwarmWeights {
  const { faults, recovery, operations } = scenario;
  const often = Object.fromEntries(MOVES.map((move) => [move, 0])) as Record<Move, number>;
  for (let i = rng.pick([1, 2, 2, 3]); i > 0; i--) {
    const family = rng.weighted(FAMILIES, ({ often: usual, moves }) => {
      // What names no key concerns the service as a whole: there requests are half of the lesson.
      if (moves.includes("request")) {
        if (operations.length === 0) return 0;
        return operations.some((spec) => !spec.arguments.includes("key")) ? 2.5 * usual : usual;
      }
      if (moves.includes("betray")) return (faults.traitors ?? 0) > 0 ? usual : 0;
      return moves.includes("skew") && faults.drift >= WILD_DRIFT ? 3 * usual : usual;
    });
    for (const move of family?.moves ?? []) often[move] = rng.pick([0, 1, 1, 3]);
  }
  const zeal = rng.pick([0, 0.2, 0.6]);
  for (const move of REPAIRS) often[move] = zeal;
  const alert: SwarmWeights["alert"] = {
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
    alert,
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
    calm: rng.pick([0, 0, 1, 3, 6]) * SECOND + rng.between(0, 1_000) * MILLISECOND,
    atOnce: false,
    moves: rng.pick([2, 4, 6, 10, 16]),
    burst: rng.pick([0, 0.2, 0.5]),
    afterRepair: rng.chance(0.3) ? recovery : null,
    timeout: Math.round((recovery * rng.between(2, 6)) / 10),
    outline: null,
  };
}

/** For a walk that follows a hint: the kinds of move that have worked, not many more of them, and about as long a wait. */
function forHint(weights: SwarmWeights, { steps, operations, wait }: Hint, rng: Rng): SwarmWeights {
  // A record is as short as can be. What made it likely may be missing, so some walks keep their own moves too.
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
    calm: Math.round(weights.calm / 2),
    moves: steps.length * rng.pick([1, 2, 3]) + (keeps ? 2 : 0),
    timeout,
  };
}

/** For a walk that makes a hint's kinds of move in their order and at about their distances, and no others. */
function forOutline(weights: SwarmWeights, { steps }: Hint, rng: Rng): SwarmWeights {
  let after = 0;
  const outline = steps.map(({ gap, moves }) => {
    after += Math.round((gap * rng.between(50, 150)) / 100);
    return { after, move: rng.pick(moves) };
  });
  return {
    ...weights,
    outline,
    alert: {},
    onMissingRule: 0,
    pace: null,
    burst: 0,
    calm: 0,
    moves: steps.length,
  };
}

/** For a walk that tries one thing in a tense moment: it does little else, and repairs nothing. */
function forOneTry(weights: SwarmWeights, rng: Rng): SwarmWeights {
  const asks = rng.chance(PROBABILITIES.asksAfterwards);
  return {
    ...weights,
    atOnce: true,
    outline: asks ? [{ after: rng.between(50, 500) * MILLISECOND, move: "request" }] : null,
    moves: rng.pick([1, 1, 2, 3]) + Number(asks),
    pace: weights.pace && Math.min(weights.pace, weights.timeout),
    afterRepair: null,
  };
}

/** For a walk that starts midway: it waits less, often not at all. */
function forMidway(weights: SwarmWeights, rng: Rng): SwarmWeights {
  return {
    ...weights,
    calm: rng.chance(PROBABILITIES.skipsCalm) ? 0 : Math.round(weights.calm / 8),
    atOnce: rng.chance(PROBABILITIES.actsAtOnce),
  };
}
