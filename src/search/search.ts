/**
 * Finds a counterexample by random walks or exhaustive exploration. It then shrinks the counterexample and replays its
 * script to verify it.
 */
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { MAX_TIME, SECOND } from "../sim/time.ts";
import { scenarioAt } from "../sim/variant.ts";
import { unknownWord } from "../sim/suggest.ts";
import {
  neutralFaultBudget,
  validateFaultBudget,
  SearchError,
  type FaultBudget,
} from "./fault-budget.ts";
import { breadthFirst, type Exploration, type Progress } from "./breadth-first.ts";
import { SearchTarget } from "./target.ts";
import { foundRun } from "./counterexample.ts";
import { Play, startOf } from "./play.ts";
import { replay, type Checkpoint } from "./replay.ts";
import {
  FAULT,
  type Explored,
  type Found,
  type Outcome,
  type Report,
  type SearchRequest,
} from "./request.ts";
import { shrink } from "./shrink.ts";
import { Walks, type FailingRun } from "./walks.ts";
import { WorldSystem, type Situation } from "./world-system.ts";

/**
 * Runs a search, and yields a report after every random walk or every few states. Each report has the statistics and
 * the smallest counterexample so far, so the caller can stop at any point. The same request gives the same reports on
 * any machine.
 * @throws SearchError if the request is invalid.
 */
export function* search(
  scenario: LessonScenario,
  request: SearchRequest,
): Generator<Report, Outcome> {
  const runner = new SearchRunner(scenario, request);
  return yield* runner.run();
}

/** The `both` method explores exhaustively only if the lesson has at most this many servers. */
const SMALL = 3;
/**
 * In a combined search, random walks get this many simulation steps, and then exhaustive exploration gets the same
 * number.
 */
const SHARE = 400_000;
/** How far past its starting time an exhaustive exploration goes, in simulated µs. */
const SPAN = 15 * SECOND;
/**
 * The default limit on states to explore exhaustively. It bounds memory use, since each queued state is a full copy of
 * the simulation.
 */
const MAX_STATES = 400_000;
/**
 * While a counterexample is being shrunk, verifying it costs a full replay. To limit that cost, the search does this
 * many replays' worth of shrinking between verifications.
 */
const VERIFIES_EVERY = 32;

class SearchRunner {
  private readonly request: SearchRequest;
  private readonly allowance: FaultBudget;
  /** The parameters that the user set. */
  private readonly userParameters: SearchRequest["script"]["parameters"];
  private readonly target: SearchTarget;
  private readonly base: Checkpoint | null;
  private readonly walks: Walks;
  private played = 0;
  private best: Found | null = null;
  private exhausted: Progress | null = null;
  private complete = false;

  constructor(
    private readonly scenario: LessonScenario,
    request: SearchRequest,
  ) {
    const here = scenarioAt(scenario, request.script.parameters, request.script.seed);
    this.allowance = request.allowance ?? neutralFaultBudget(here);
    check(request, this.allowance, here);
    const steps = request.script.steps.filter((step) => step.at <= request.from);
    this.request = { ...request, script: { ...request.script, steps } };
    this.userParameters = request.hunting ? {} : request.script.parameters;
    const own = { ...this.request.script, parameters: this.userParameters };
    this.target = new SearchTarget(scenario, own, request.target, request.except);
    this.base = this.reach();
    this.walks = new Walks(scenario, this.request, this.allowance, this.target, this.base);
  }

  /** Plays the script up to `request.from` and returns a checkpoint, or null if the search starts from scratch. */
  private reach(): Checkpoint | null {
    const { script, from } = this.request;
    if (from === 0 && script.steps.length === 0) return null;
    const play = new Play(this.scenario, script, this.target);
    play.begin();
    for (const { at, what } of script.steps) play.act(at, what);
    play.settle(from);
    return { world: play.world, steps: play.steps };
  }

  *run(): Generator<Report, Outcome> {
    const { method } = this.request;
    const failing =
      method === "walks"
        ? yield* this.walk(null)
        : method === "exhaustive"
          ? yield* this.exhaust()
          : yield* this.both();
    if (failing) yield* this.shrinkFailure(failing);
    return { found: this.best, explored: this.explored() };
  }

  /**
   * Runs random walks. If the cluster is small, it pauses them once to try exhaustive exploration for as many steps.
   */
  private *both(): Generator<Report, FailingRun | null> {
    const servers = this.scenario.nodes.filter(({ kind }) => kind !== "client").length;
    const small = servers <= SMALL && this.request.worker.index === 0;
    const failing = yield* this.walk(small ? SHARE : null);
    if (failing || !small) return failing;
    return (yield* this.exhaust(SHARE)) ?? (yield* this.walk(null));
  }

  /**
   * Explores all runs with one intervention, then with two, and so on.
   * @param work The step limit, or null to use only the request's limits.
   */
  private *exhaust(work: number | null = null): Generator<Report, FailingRun | null> {
    const { script, states, worker } = this.request;
    // When searching from the start, each worker explores a different seed.
    const seed = this.base ? script.seed : script.seed + worker.index;
    const start = startOf(script, { seed });
    const kept = this.base?.steps.length ?? 0;
    const limit = states ?? MAX_STATES;
    for (let most = 1; ; most++) {
      const play = new Play(this.scenario, start, this.target);
      if (this.base) play.resume(this.base.world, this.base.steps);
      else play.begin();
      const system = new WorldSystem(play, this.allowance, kept, play.time + SPAN, most);
      const exploring = breadthFirst(system, { states: limit, depth: null });
      const before = this.played;
      let step: IteratorResult<Progress, Exploration<Situation, string>>;
      for (;;) {
        step = exploring.next();
        this.exhausted = step.value;
        this.played = before + system.played;
        if (step.done) break;
        yield this.report("exhaustive");
        if (work !== null && this.played > work) return null;
      }
      const { violation, complete } = step.value;
      if (violation?.state.failure) {
        const { steps, failure } = violation.state;
        return { start, steps, failure };
      }
      this.complete = complete && !system.bounded;
      if (!complete || this.complete) return null;
    }
  }

  /**
   * Runs random walks until one finds a violation.
   * @param work The step limit, or null to use only the request's limits.
   */
  private *walk(work: number | null): Generator<Report, FailingRun | null> {
    const { runs, target, except = [] } = this.request;
    const faultsCount = target === null && !except.includes(FAULT);
    if (work !== null) work += this.walks.played;
    let fault: FailingRun | null = null;
    while (
      (runs === null || this.walks.runs < runs) &&
      (work === null || this.walks.played < work)
    ) {
      const failing = this.walks.walk();
      if (failing?.failure.type === "verdict") return failing;
      // An error in protocol code is also a counterexample, but keep looking because a violation takes priority.
      if (failing && faultsCount && fault === null) {
        fault = failing;
        yield* this.shrinkFailure(failing);
      }
      yield this.report("walks");
    }
    return null;
  }

  /** Shrinks a failing run. `best` is updated only with runs whose script text reproduces the failure. */
  private *shrinkFailure({ start, steps, failure }: FailingRun): Generator<Report, void> {
    const kept = this.base?.steps.length ?? 0;
    const fault = failure.type === "error";
    const config = {
      scenario: this.scenario,
      start,
      target: fault ? this.target : this.target.of(failure.data.monitor),
      fault,
      base: this.base,
      limit: failure.time,
    };
    const first = replay(config, steps.slice(kept));
    this.played += first.played;
    if (first.failure === null)
      throw new Error("the counterexample didn’t reproduce, so the lesson is not deterministic");
    let latest = { ...first, start };
    const shrinking = shrink(
      { ...config, limit: MAX_TIME },
      first,
      this.userParameters,
      (better) => (latest = better),
    );
    let verified: unknown = null;
    let due = 0;
    for (;;) {
      const step = shrinking.next();
      if (verified !== latest && (step.done || this.played >= due)) {
        this.best = foundRun(this.scenario, latest, kept) ?? this.best;
        verified = latest;
        due = this.played + VERIFIES_EVERY * first.played;
      }
      if (step.done) return;
      this.played += step.value;
      yield this.report("shrinking");
    }
  }

  private explored(): Explored {
    return {
      runs: this.walks.runs,
      states: this.walks.situations + (this.exhausted?.states ?? 0),
      depth: this.exhausted?.depth ?? 0,
      frontier: this.exhausted?.frontier ?? 0,
      steps: this.walks.played + this.played,
      complete: this.complete,
    };
  }

  private report(phase: Report["phase"]): Report {
    return { phase, explored: this.explored(), best: this.best };
  }
}

function check(request: SearchRequest, faultBudget: FaultBudget, scenario: LessonScenario): void {
  const why = validateFaultBudget(faultBudget, scenario);
  if (why !== null) throw new SearchError(why);
  const monitors = scenario.monitors.map(({ id }) => id);
  if (request.target !== null && request.target !== FAULT && !monitors.includes(request.target))
    throw new SearchError(unknownWord("invariant", request.target, monitors));
  for (const [name, count] of [
    ["runs", request.runs],
    ["states", request.states],
  ] as const) {
    if (count !== null && (!Number.isSafeInteger(count) || count < 0))
      throw new SearchError(
        `${name}: “${count}” is not a valid limit; use a whole number, 0 or more`,
      );
  }
  const { index, of } = request.worker;
  if (!Number.isInteger(index) || !Number.isInteger(of) || index < 0 || index >= of)
    throw new SearchError(`there is no worker ${index} of ${of}`);
  if (!Number.isSafeInteger(request.from) || request.from < 0 || request.from > MAX_TIME)
    throw new SearchError(
      `from: “${request.from}” is not a valid time; use whole µs from 0 to ${MAX_TIME}`,
    );
}
