/**
 * Runs the search's random walks, choosing a starting state and a strategy for each. Rarely visited states are
 * preferred.
 */
import { streamOf } from "../sim/random.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import type { FaultBudget } from "./fault-budget.ts";
import type { SearchTarget } from "./target.ts";
import { isRisky, type Corpus, type CorpusEntry } from "./corpus.ts";
import { Rng } from "./rng.ts";
import { drawParameters } from "./draw-parameters.ts";
import { hintsFor, type Hint } from "./hints.ts";
import { MissingRules } from "./missing-rule.ts";
import type { Move } from "./moves.ts";
import { PROBABILITIES } from "./probabilities.ts";
import { Play, startOf, type FailureEvent, type Start } from "./play.ts";
import type { Step } from "../sim/message-ref.ts";
import type { Checkpoint } from "./replay.ts";
import type { SearchRequest } from "./request.ts";
import { Situations } from "./situations.ts";
import { weightsFor } from "./swarm-weights.ts";
import { Walk, type Search } from "./walk.ts";

/** A failing run as it was found, before shrinking. */
export interface FailingRun {
  readonly start: Start;
  readonly steps: readonly Step[];
  readonly failure: FailureEvent;
}

/**
 * After this many simulation steps without a result, the search trusts its hints less and spends only half its work on
 * them.
 */
const HINT_TRIAL_STEPS = 500_000;

/** The actions to try first when a random walk starts from a state that looks close to a violation. */
const FIRST = ["split", "split and ask", "split and ask", "split by data", "request"] as const;
/**
 * The actions to try first when a node has just misbehaved because a rule is off. They keep the system from repairing
 * the damage.
 */
const DECISIVE = [
  "reboot",
  "isolate",
  "isolate",
  "isolate with company",
  "split and ask",
  "split by data",
  "split by data",
] as const;

export class Walks {
  runs = 0;
  /** The amount of work done, as the number of queued events and interventions processed. */
  played = 0;
  private readonly search: Search;
  /** The hints from stored counterexamples. Each has a separate pool of saved states for its random walks. */
  private readonly hinted: readonly { readonly hint: Hint; readonly search: Search }[];
  private playedByHints = 0;

  /** @param base The checkpoint to start from, or null to start at time zero with random seeds and parameters. */
  constructor(
    private readonly scenario: LessonScenario,
    private readonly request: SearchRequest,
    faultBudget: FaultBudget,
    private readonly target: SearchTarget,
    private readonly base: Checkpoint | null,
  ) {
    const fixed = base ? base.world.settings.parameters : request.script.parameters;
    const { hunting = false } = request;
    const given = base?.steps.length ?? 0;
    this.search = {
      from: base?.world.time ?? 0,
      given,
      hunting,
      allowance: faultBudget,
      fixed: hunting ? null : fixed,
      situations: new Situations(given),
      missingRules: new MissingRules(),
    };
    const hints = request.unaided || hunting ? [] : hintsFor(scenario, request);
    this.hinted = hints.map((hint) => ({
      hint,
      // Don't save a state that took many more interventions than the stored counterexample. Such states rarely lead to
      // a violation.
      search: { ...this.search, situations: new Situations(given, 2 * hint.steps.length + 6) },
    }));
  }

  get corpus(): Corpus {
    return this.search.situations.corpus;
  }

  /**
   * How many kinds of states the random walks have seen. Walks are counted separately for each hint and for no hint,
   * and the counts are added up.
   */
  get situations(): number {
    const all = [this.search, ...this.hinted.map(({ search }) => search)];
    return all.reduce((sum, { situations }) => sum + situations.corpus.situations, 0);
  }

  /** Plays the next walk. Returns its failing run, or null if nothing failed. */
  walk(): FailingRun | null {
    const { seed, worker } = this.request;
    const number = worker.index + this.runs * worker.of;
    this.runs++;
    const rng = new Rng(streamOf(seed, `walk ${number}`) >>> 0);
    const share = this.played < HINT_TRIAL_STEPS ? PROBABILITIES.followsHint : 1 / 2;
    const follows = this.hinted.length > 0 && this.playedByHints <= share * this.played;
    const { hint, search } = follows ? rng.pick(this.hinted) : { hint: null, search: this.search };
    const from = rng.chance(hint ? PROBABILITIES.hintedStartsMidway : PROBABILITIES.startsMidway)
      ? search.situations.corpus.pick(rng)
      : null;
    const start = from?.start ?? this.freshStart(rng, hint);
    const play = new Play(this.scenario, start, this.target);
    if (from) play.resume(from.world, from.steps);
    else if (this.base) play.resume(this.base.world, this.base.steps);
    else play.begin();
    // If the starting state looks close to a violation, usually try to trigger it right away.
    const first =
      from && isRisky(from) && rng.chance(PROBABILITIES.triesFirst)
        ? rng.pick(firstMoves(from, hint, rng))
        : null;
    const weights = weightsFor(
      play.scenario,
      { hint, midway: from !== null, tries: first !== null },
      rng,
    );
    const missed = from && from.missed !== "never" ? "earlier" : "never";
    new Walk(search, play, weights, rng, missed).run(from?.focus ?? null, first);
    this.played += play.played;
    if (hint) this.playedByHints += play.played;
    const failure = play.reproduced ?? play.broken;
    return failure && { start, steps: play.steps, failure };
  }

  private freshStart(rng: Rng, hint: Hint | null): Start {
    const { script, hunting = false } = this.request;
    if (this.base) return startOf(script);
    if (hunting) return startOf(script, { seed: rng.between(1, 9_999) });
    if (hint) return startOf(script, { seed: rng.between(1, 9_999), parameters: hint.parameters });
    const promising = rng.chance(PROBABILITIES.promisingSettings)
      ? this.corpus.promising(rng)
      : null;
    const parameters = promising?.start.parameters ?? drawParameters(this.scenario, script, rng);
    return startOf(script, { seed: rng.between(1, 9_999), parameters });
  }
}

function firstMoves({ missed }: CorpusEntry, hint: Hint | null, rng: Rng): readonly Move[] {
  if (hint && hint.steps.length > 0 && rng.chance(PROBABILITIES.triesHintFirst))
    return rng.pick(hint.steps).moves;
  return missed === "now" ? DECISIVE : FIRST;
}
