import { Checkpoints, type Checkpoint } from "./checkpoints.ts";
import { Engine } from "./engine.ts";
import type { BreakReason, JournalOptions } from "./journal.ts";
import type { Intervention, Script, TimedIntervention } from "./intervention.ts";
import { UNCHANGEABLE, type Driver } from "./driver.ts";
import { rejectionReason } from "./rejection.ts";
import { formatIntervention } from "./script-text.ts";
import type { Scenario } from "./scenario.ts";
import { startingSettings, type Settings } from "./settings.ts";
import type { Micros } from "./time.ts";
import type { EventId, TraceEvent } from "./trace.ts";
import { isOfClient, TraceLog } from "./trace-log.ts";
import { scenarioAt } from "./variant.ts";
import type { World } from "./world.ts";

/** One future: the interventions that lead through it and what has been played of it. */
export interface Branch {
  readonly id: number;
  readonly parent: number | null;
  /** Where it left its parent, and the last trace event that both share. */
  readonly from: Micros;
  readonly fromEvent: EventId;
  /** What the hand did that started it (`crash n1`, `undo crash n1`); null for the first. */
  readonly startedBy: string | null;
  /** What the hand did that left it behind, if it did. */
  leftFor: string | null;
  /** What the learner calls it; null while it has no name of its own. */
  name: string | null;
  /** It was only gone over to, by undo or redo, and nothing has been done in it. */
  untouched: boolean;
  /** In the order of time; those beyond `end` are still to come. */
  steps: readonly TimedIntervention[];
  readonly checkpoints: Checkpoints;
  readonly trace: TraceLog;
  /** How far it has been played. */
  end: Micros;
  endStep: number;
}

/** An action that makes no sense at this moment; nothing was done. The message is one sentence. */
export class ActionError extends Error {
  override readonly name = "ActionError";
}

function sharedSteps(a: readonly TimedIntervention[], b: readonly TimedIntervention[]): number {
  let shared = 0;
  while (shared < a.length && shared < b.length && sameStep(a[shared]!, b[shared]!)) shared++;
  return shared;
}

/** Whether two lists lead through the same future. */
export function sameSteps(
  a: readonly TimedIntervention[],
  b: readonly TimedIntervention[],
): boolean {
  return a === b || (a.length === b.length && sharedSteps(a, b) === a.length);
}

function sameStep(a: TimedIntervention, b: TimedIntervention): boolean {
  return a === b || (a.at === b.at && formatIntervention(a.what) === formatIntervention(b.what));
}

/** How many trace events a lane keeps at hand; older ones are made again when asked for. */
const TRACE_BUDGET = 400_000;
/** How many futures are kept; beyond that the oldest is let go. */
const MAX_BRANCHES = 40;

/**
 * One step if it falls at `limit` or before: queue entries of an instant come before interventions of it. Answers
 * how many interventions have been applied then, or null when there was no step.
 */
function stepOnce(
  engine: Driver,
  steps: readonly TimedIntervention[],
  applied: number,
  limit: Micros,
): number | null {
  const next = steps[applied];
  if (engine.next(next === undefined ? limit : Math.min(limit, next.at))) return applied;
  if (next === undefined || next.at > limit) return null;
  engine.apply(next.at, next.what);
  return applied + 1;
}

/**
 * A run with its past: plays on, goes to any moment, forks when a hand acts in the past, and returns to the
 * futures left behind. What it shows depends on the script and the playhead alone.
 */
export class Run<S extends Scenario = Scenario> {
  /** As it stands under the script's choices at the start. */
  readonly scenario: S;
  readonly branches: Branch[];
  branch: Branch;
  private readonly engine: Driver;
  private readonly initial: Settings;
  /** How many of the lane's interventions lie behind the playhead. */
  private applied = 0;
  private branchCount = 1;
  /** Set while a stretch is played only to see where it leads. */
  private muted = false;

  /** @param script must have been checked against the scenario's vocabulary. */
  constructor(
    scenario: S,
    readonly script: Script,
    traceBudget = TRACE_BUDGET,
  ) {
    this.scenario = scenarioAt(scenario, script.parameters, script.seed);
    this.initial = startingSettings(scenario, script);
    let trace = TraceLog.empty(traceBudget);
    this.engine = this.newEngine({
      sink: (event) => {
        if (!this.muted) trace.append(event);
      },
    });
    this.follow = (branch) => (trace = branch.trace);
    this.engine.start(script.initially);
    const checkpoints = Checkpoints.starting({
      step: 0,
      time: 0,
      world: this.engine.world.copy(),
      applied: 0,
    });
    this.branch = {
      id: 1,
      parent: null,
      from: 0,
      fromEvent: 0,
      startedBy: null,
      leftFor: null,
      name: null,
      untouched: false,
      steps: script.steps,
      checkpoints,
      trace,
      end: 0,
      endStep: 0,
    };
    this.branches = [this.branch];
  }

  private newEngine(options: JournalOptions = {}): Driver {
    const { scenario, script, initial } = this;
    return scenario.player?.(options) ?? new Engine(scenario, script.seed, initial, options);
  }

  /** Sends the trace to a lane's log. */
  private readonly follow: (branch: Branch) => void;

  /** The world at the playhead. Read only. */
  get world(): World {
    return this.engine.world;
  }

  get time(): Micros {
    return this.engine.world.time;
  }

  get trace(): TraceLog {
    return this.branch.trace;
  }

  /** The fingerprint of the run at the playhead. */
  hash(): string {
    return this.engine.hash();
  }

  // ── Moving ──────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Plays on to `to`. Stops early at an alarm (the step that raised it has happened), or when `enough`, which is asked
   * after every 64 steps, says so: then the playhead stands where it got to.
   */
  advance(to: Micros, enough?: () => boolean): BreakReason | null {
    this.engine.breakReason = null;
    let since = 0;
    while (this.stepWithin(to)) {
      if (this.engine.breakReason) return this.engine.breakReason;
      if (enough && ++since % 64 === 0 && enough()) return null;
    }
    this.rest(to);
    return null;
  }

  /**
   * Goes to a time, past or future, whatever happens on the way. Everything due at that time has happened. False when `enough`,
   * which is asked after every 64 steps, has stopped it before: the same call then goes on from there.
   */
  seek(to: Micros, enough?: () => boolean): boolean {
    const checkpoint = this.branch.checkpoints.beforeTime(to);
    if (to < this.time || checkpoint.step > this.world.steps) this.restore(checkpoint);
    while (this.stepWithin(to)) if (enough && this.world.steps % 64 === 0 && enough()) return false;
    this.rest(to);
    this.engine.breakReason = null;
    return true;
  }

  /** One queue entry or intervention on. Answers what alarm it raised; false when nothing is ever due again. */
  stepForward(): BreakReason | null | false {
    this.engine.breakReason = null;
    if (!this.stepWithin(Number.MAX_SAFE_INTEGER)) return false;
    return this.engine.breakReason;
  }

  /** To before the last queue entry or intervention. False at the beginning. */
  stepBack(): boolean {
    if (this.world.steps === 0) {
      if (this.time > 0) this.restore(this.branch.checkpoints.beforeStep(0));
      return false;
    }
    this.seekStep(this.world.steps - 1);
    return true;
  }

  /** To just after the given step. */
  seekStep(step: number): void {
    if (step < this.world.steps) this.restore(this.branch.checkpoints.beforeStep(step));
    while (this.world.steps < step && this.stepWithin(Number.MAX_SAFE_INTEGER)) continue;
    this.engine.breakReason = null;
  }

  /** To just after a trace event that has been played. */
  seekEvent(id: EventId): void {
    const last = Math.min(id, this.trace.last);
    if (last <= this.world.lastEvent) this.restore(this.branch.checkpoints.beforeEvent(last));
    while (this.world.lastEvent < last && this.stepWithin(Number.MAX_SAFE_INTEGER)) continue;
    this.engine.breakReason = null;
  }

  private stepWithin(limit: Micros): boolean {
    const applied = stepOnce(this.engine, this.branch.steps, this.applied, limit);
    if (applied === null) return false;
    this.applied = applied;
    this.remember();
    return true;
  }

  private rest(time: Micros): void {
    this.engine.idle(time);
    if (this.branch.end < this.time) this.branch.end = this.time;
  }

  private remember(): void {
    const world = this.engine.world;
    const branch = this.branch;
    if (world.steps > branch.endStep) {
      branch.endStep = world.steps;
      if (branch.end < world.time) branch.end = world.time;
    }
    if (branch.checkpoints.wants(world.steps)) {
      branch.checkpoints.add({
        step: world.steps,
        time: world.time,
        world: world.copy(),
        applied: this.applied,
      });
    }
  }

  private restore(checkpoint: Checkpoint): void {
    this.engine.world = checkpoint.world.copy();
    this.engine.breakReason = null;
    this.applied = checkpoint.applied;
  }

  // ── Acting ──────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * A hand acts. At the playhead at once; at an earlier time the playhead goes back there; at a later one it is
   * written into the script and the playhead stays. Where that would change what has been played, a new lane
   * begins and the old one stays. @throws ActionError when it would do nothing at the playhead.
   */
  intervene(action: TimedIntervention): BreakReason | null {
    if (this.scenario.player) throw new ActionError(UNCHANGEABLE);
    if (action.at > this.time) {
      this.schedule(action);
      return null;
    }
    if (action.at < this.time) this.seek(action.at);
    while (this.settleInstant()) continue;
    const why = rejectionReason(this.world, action.what, this.scenario);
    if (why !== null) throw new ActionError(why);
    this.forkIfPlayed(action.what);
    this.branch.untouched = false;
    this.branch.steps = [
      ...this.branch.steps.slice(0, this.applied),
      action,
      ...this.branch.steps.slice(this.applied),
    ];
    this.engine.breakReason = null;
    this.engine.apply(action.at, action.what);
    this.applied++;
    this.remember();
    this.rest(this.time);
    return this.engine.breakReason;
  }

  /** What is due at this very instant happens before a hand acts in it. */
  private settleInstant(): boolean {
    const next = this.branch.steps[this.applied];
    if (next !== undefined && next.at <= this.time) return this.stepWithin(this.time);
    if (!this.engine.next(this.time)) return false;
    this.remember();
    return true;
  }

  private schedule(action: TimedIntervention): void {
    const back = this.time;
    if (action.at < this.branch.end) {
      this.seek(action.at);
      this.forkIfPlayed(action.what);
    }
    const place = this.branch.steps.findIndex((step) => step.at > action.at);
    const steps = this.branch.steps.slice();
    steps.splice(place < 0 ? steps.length : place, 0, action);
    this.branch.steps = steps;
    this.branch.untouched = false;
    if (this.time !== back) this.seek(back);
  }

  private forkIfPlayed(what: Intervention): void {
    const old = this.branch;
    const world = this.world;
    if (old.end <= world.time && old.endStep <= world.steps) return;
    this.fork(formatIntervention(what), old.steps.slice(0, this.applied));
  }

  /** Begins a lane here; `because` says what the hand did. */
  private fork(because: string, steps: readonly TimedIntervention[]): void {
    const old = this.branch;
    const world = this.world;
    old.leftFor = because;
    this.branch = {
      id: ++this.branchCount,
      parent: old.id,
      from: world.time,
      fromEvent: world.lastEvent,
      startedBy: because,
      leftFor: null,
      name: null,
      untouched: false,
      steps,
      checkpoints: old.checkpoints.fork(world.steps),
      trace: old.trace.fork(world.lastEvent, (from, to) => this.events(from, to)),
      end: world.time,
      endStep: world.steps,
    };
    this.follow(this.branch);
    this.branches.push(this.branch);
    if (this.branches.length > MAX_BRANCHES)
      this.branches.splice(
        this.branches.findIndex((branch) => branch !== this.branch),
        1,
      );
  }

  /** Goes over to another lane, at the same time where it reaches so far. @throws ActionError when there is none. */
  switchBranch(id: number): void {
    const branch = this.branchOf(id);
    this.goOver(branch, Math.min(this.time, branch.end));
  }

  /** Gives a lane a name of its own, or with null takes it away. @throws ActionError when there is no such lane. */
  nameBranch(id: number, name: string | null): void {
    this.branchOf(id).name = name;
  }

  /** Lets a lane go for good. @throws ActionError when it is the one that is shown. */
  dropBranch(id: number): void {
    const branch = this.branchOf(id);
    if (branch === this.branch)
      throw new ActionError(
        "you’re viewing this branch. Switch to another one before you delete it",
      );
    this.branches.splice(this.branches.indexOf(branch), 1);
  }

  /**
   * Goes to the future of exactly these interventions: a lane that has them, or else a new one that parts where they
   * differ from the present lane's. A lane that was only gone over to in this way is let go when it is left.
   * @param steps in the order of time. @param because what the hand did, for the lanes' names.
   */
  adopt(steps: readonly TimedIntervention[], time: Micros, because: string): void {
    const old = this.branch;
    if (sameSteps(old.steps, steps)) {
      this.seek(time);
      return;
    }
    const known = this.branches.find((branch) => sameSteps(branch.steps, steps));
    if (known) this.goOver(known, time);
    else {
      const shared = sharedSteps(old.steps, steps);
      const parting = Math.min(time, old.steps[shared]?.at ?? time, steps[shared]?.at ?? time);
      if (parting > 0) this.seek(parting - 1);
      else this.restore(old.checkpoints.beforeStep(0));
      this.fork(because, steps);
      this.branch.untouched = true;
      this.seek(time);
    }
    if (old.untouched) this.branches.splice(this.branches.indexOf(old), 1);
  }

  private branchOf(id: number): Branch {
    const branch = this.branches.find((candidate) => candidate.id === id);
    if (!branch) throw new ActionError(`there is no branch ${id}`);
    return branch;
  }

  private goOver(branch: Branch, time: Micros): void {
    this.branch = branch;
    this.follow(branch);
    this.restore(branch.checkpoints.beforeTime(time));
    this.seek(time);
  }

  // ── Telling ─────────────────────────────────────────────────────────────────────────────────────────────────

  /** A trace event of this lane; one that was let go is made again. Null when it has not happened. */
  event(id: EventId): TraceEvent | null {
    return this.trace.get(id) ?? this.events(id, id)[0] ?? null;
  }

  /** The trace events numbered `from` to `to` that have been played. */
  events(from: EventId, to: EventId): TraceEvent[] {
    const kept = [...this.trace.range(from, to)];
    const missing = Math.min(to, this.trace.first - 1, this.trace.last);
    if (from > missing) return kept;
    return [...this.remake(Math.max(1, from), missing), ...kept];
  }

  /** The calls and returns of clients up to the playhead. */
  history(): readonly TraceEvent[] {
    const { lastEvent } = this.world;
    return this.trace.hasHistory(lastEvent)
      ? this.trace.history.filter(({ id }) => id <= lastEvent)
      : this.events(1, lastEvent).filter(isOfClient);
  }

  /** Plays a stretch again, aside, for its trace. */
  private remake(from: EventId, to: EventId): TraceEvent[] {
    const found: TraceEvent[] = [];
    const sink = (event: TraceEvent) => {
      if (event.id >= from && event.id <= to) found.push(event);
    };
    const aside = this.newEngine({ sink });
    const start = this.branch.checkpoints.beforeEvent(from);
    let applied: number | null = start.applied;
    if (start.world.lastEvent >= from) aside.start(this.script.initially);
    else aside.world = start.world.copy();
    while (applied !== null && aside.world.lastEvent < to)
      applied = stepOnce(aside, this.branch.steps, applied, this.branch.end);
    return found;
  }

  /** The world one step before the playhead, looked at aside; null at the beginning. Read only. */
  before(): World | null {
    const target = this.world.steps - 1;
    if (target < 0) return null;
    const aside = this.newEngine();
    const start = this.branch.checkpoints.beforeStep(target);
    aside.world = start.world.copy();
    let applied: number | null = start.applied;
    while (applied !== null && aside.world.steps < target)
      applied = stepOnce(aside, this.branch.steps, applied, this.branch.end);
    return aside.world;
  }

  /** The script of a whole lane, with all that is still to come in it. */
  scriptOf(id: number): Script {
    const { steps } = this.branchOf(id);
    return { ...this.script, version: this.scenario.version, steps };
  }

  /** The script up to the playhead, with the fingerprint of what it leads to. */
  record(): Script {
    const here = this.world;
    this.muted = true;
    this.engine.world = here.copy();
    while (this.engine.next(here.time)) continue;
    const hash = this.engine.hash();
    this.engine.world = here;
    this.engine.breakReason = null;
    this.muted = false;
    return {
      scenario: this.scenario.id,
      version: this.scenario.version,
      seed: this.script.seed,
      until: here.time,
      hash,
      parameters: this.script.parameters,
      rules: this.script.rules,
      ...(this.script.initially && { initially: this.script.initially }),
      steps: this.branch.steps.slice(0, this.applied),
    };
  }

  /** The lane's name: what left it behind, or what started it. */
  labelOf(branch: Branch): string {
    if (branch.name !== null) return branch.name;
    if (branch !== this.branch && branch.leftFor !== null) return `before you ${branch.leftFor}`;
    return branch.startedBy === null ? "from the beginning" : `after you ${branch.startedBy}`;
  }
}
