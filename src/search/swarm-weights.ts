import type { Scenario } from "../sim/scenario.ts";
import { MILLISECOND, SECOND, type Micros } from "../sim/time.ts";
import type { TraceEvent } from "../sim/trace.ts";
import type { Rng } from "./rng.ts";
import type { Hint } from "./hints.ts";
import { MOVES, type Move } from "./moves.ts";
import { PROBABILITIES } from "./probabilities.ts";

/**
 * The strategy for one random walk: which actions (moves) it favors or omits, when it takes them, and which events
 * trigger them. Each walk gets a different random strategy, because a walk that does a bit of everything rarely reaches
 * a corner case (swarm testing, Groce et al. 2012).
 */
export interface SwarmWeights {
  /** The relative probability of each kind of action (move), such as `crash` or `drop`. */
  readonly often: Readonly<Record<Move, number>>;
  /** The preferred operation types. Empty means no preference. */
  readonly operations: readonly string[];
  /**
   * For each event type, the probability that it triggers an action such as a crash. A step triggers at most one
   * action.
   */
  readonly triggers: Partial<Record<TraceEvent["type"], number>>;
  /**
   * The probability of injecting a fault or request right after a disabled rule would have changed a node's behavior.
   */
  readonly onMissingRule: number;
  /** The minimum and maximum delay between an event and the fault or request that it triggers. */
  readonly reaction: readonly [Micros, Micros];
  /** The mean time between the search's spontaneous actions, or null if it acts only in response to events. */
  readonly pace: Micros | null;
  /** How long the simulation runs undisturbed before the search's first action. */
  readonly quietPeriod: Micros;
  /** Whether the search takes its first action immediately, regardless of `pace`. */
  readonly immediate: boolean;
  /** The maximum number of actions (faults, repairs, and requests) to take in the run. */
  readonly moves: number;
  /** The probability that an action is followed by another one at the same simulated time. */
  readonly burst: number;
  /** How long the run continues after the search repairs all faults at the end. If null, the faults aren't repaired. */
  readonly afterRepair: Micros | null;
  /** How long the run continues after the search's last action. */
  readonly timeout: Micros;
  /** Actions to take at fixed times, or null for none. `after` is the time since the walk began, in simulated µs. */
  readonly outline: readonly { readonly after: Micros; readonly move: Move }[] | null;
}

/**
 * Groups of related actions (moves). Each random walk uses only a few groups, chosen with the weight `often`.
 * Partitions have a high weight because they expose the most bugs.
 */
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

/**
 * If a lesson allows at least this much clock drift, clocks are central to it and the search tries clock faults more
 * often.
 */
const LARGE_DRIFT = 0.2;

/**
 * Chooses the strategy for one random walk. `midway` means that the walk starts from a saved state, and `tries` means
 * that it immediately tries to trigger a violation.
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
  // Halve how long the run continues after its last action, unless a hint already set a short time.
  return forOneTry(hint ? later : { ...later, timeout: Math.round(later.timeout / 2) }, rng);
}

/** Chooses a random search strategy that suits the scenario's recovery time, fault model, and client operations. */
function drawSwarmWeights(rng: Rng, scenario: Scenario): SwarmWeights {
  const { faults, recovery, operations } = scenario;
  const often = Object.fromEntries(MOVES.map((move) => [move, 0])) as Record<Move, number>;
  for (let i = rng.pick([1, 2, 2, 3]); i > 0; i--) {
    const family = rng.weighted(FAMILIES, ({ often: usual, moves }) => {
      // Send more requests if the lesson has operations without a key, because those affect the whole service.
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

/**
 * Adapts a strategy to imitate a stored counterexample (the hint). The new strategy uses similar kinds and numbers of
 * faults, and waits about as long for the violation.
 */
function forHint(weights: SwarmWeights, { steps, operations, wait }: Hint, rng: Rng): SwarmWeights {
  // The stored counterexample was shrunk, so it may lack faults that helped find it. Sometimes allow other faults too.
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

/**
 * Adapts a strategy to inject only the kinds of faults that the hint lists, in the same order and with similar timing.
 */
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

/**
 * Adapts a strategy for a state that is close to a violation. The run immediately makes one attempt to trigger the
 * violation, does little else, and doesn't repair its faults at the end.
 */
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

/**
 * Adapts a strategy for a run that resumes from a saved state, by shortening or skipping the wait before its first
 * fault.
 */
function forMidway(weights: SwarmWeights, rng: Rng): SwarmWeights {
  return {
    ...weights,
    quietPeriod: rng.chance(PROBABILITIES.skipsQuietPeriod)
      ? 0
      : Math.round(weights.quietPeriod / 8),
    immediate: rng.chance(PROBABILITIES.movesImmediately),
  };
}
