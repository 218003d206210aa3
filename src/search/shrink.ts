/**
 * Simplifies a counterexample. It first removes interventions, then reduces the number of events, and finally rounds
 * the times. A change is kept only if the same failure still occurs (delta debugging: Zeller & Hildebrandt 2002).
 */
import type { Intervention, LinkRef } from "../sim/intervention.ts";
import type { NodeId } from "../sim/behavior.ts";
import { areSettingsValid, startingSettings } from "../sim/settings.ts";
import { MILLISECOND, SECOND, type Micros } from "../sim/time.ts";
import type { Start } from "./play.ts";
import type { Step } from "../sim/message-ref.ts";
import { replay, type Replayed, type ReplayConfig } from "./replay.ts";

/** The simplest version of a counterexample found so far. */
export interface Shrunk extends Replayed {
  readonly start: Start;
}

/** A simplified run is accepted only if it fails at most this much later than the best run so far, in simulated µs. */
const SLACK = 2 * SECOND;

/**
 * If a run has at most this many interventions, shrinking tries to remove every pair of them. Otherwise, it tries only
 * related pairs, such as a crash and its restart.
 */
const FEW = 4;

/** The units to round times to, coarsest first. */
const GRAINS: readonly Micros[] = [
  SECOND,
  500 * MILLISECOND,
  100 * MILLISECOND,
  10 * MILLISECOND,
  MILLISECOND,
];

/**
 * Shrinks a failing run and returns the result. Yields the number of steps played after each replay, so the caller can
 * stop early.
 * @param own The parameters that the user set, which stay unchanged.
 * @param better Called whenever the best run changes.
 */
export function* shrink(
  config: ReplayConfig,
  first: Replayed,
  own: Readonly<Record<string, string>>,
  better: (run: Shrunk) => void,
): Generator<number, Shrunk> {
  const shrinker = new Shrinker(config, first, own, better);
  yield* shrinker.shrink();
  return shrinker.best;
}

class Shrinker {
  best: Shrunk;
  private readonly kept: number;
  private readonly tried = new Set<string>();

  constructor(
    private readonly config: ReplayConfig,
    first: Replayed,
    private readonly own: Readonly<Record<string, string>>,
    private readonly better: (run: Shrunk) => void,
  ) {
    this.kept = config.base?.steps.length ?? 0;
    this.best = { ...first, start: config.start };
  }

  /** The interventions that the search added. Only these can be removed or changed. */
  private get steps(): readonly Step[] {
    return this.best.steps.slice(this.kept);
  }

  *shrink(): Generator<number, void> {
    yield* this.ownSettings();
    for (;;) {
      const before = this.best;
      yield* this.chunks();
      yield* this.singles();
      yield* this.pairs();
      yield* this.simpler();
      if (this.steps.length === before.steps.length - this.kept) break;
    }
    yield* this.earlier();
    yield* this.rounder();
    yield* this.singles();
  }

  /**
   * Replays a simplified run and returns whether it's now the best run. To qualify, it must still fail and must not
   * have more interventions.
   */
  private *attempt(
    steps: readonly Step[],
    start: Start = this.best.start,
  ): Generator<number, boolean> {
    const key = JSON.stringify([start.parameters, steps.map(({ at, what }) => [at, what])]);
    if (this.tried.has(key)) return false;
    this.tried.add(key);
    const limit = Math.min(this.config.limit, this.best.at + SLACK);
    const shared = start === this.best.start ? this.lastShared(steps) : -1;
    const base = this.best.checkpoints[shared] ?? this.config.base;
    const run = replay({ ...this.config, start, base, limit }, steps.slice(Math.max(0, shared)));
    yield run.played;
    if (run.failure === null) return false;
    if (run.steps.length > this.best.steps.length) return false;
    const earlier = this.best.checkpoints.slice(0, Math.max(0, shared));
    this.best = { ...run, start, checkpoints: [...earlier, ...run.checkpoints] };
    this.better(this.best);
    return true;
  }

  /**
   * Finds a checkpoint of the best run from which `steps` can be replayed, to avoid starting over. Returns the index of
   * the last checkpoint before the two runs diverge, or -1 if there is none.
   */
  private lastShared(steps: readonly Step[]): number {
    const own = this.steps;
    const differs = own.findIndex((step, i) => step !== steps[i]);
    return this.best.checkpoints.findLastIndex(
      ({ world }, i) => (differs < 0 || i <= differs) && world.time <= (steps[i]?.at ?? Infinity),
    );
  }

  /** Tries resetting each parameter that the search changed to its default. */
  private *ownSettings(): Generator<number, void> {
    for (const parameter of Object.keys(this.best.start.parameters)) {
      if (Object.hasOwn(this.own, parameter)) continue;
      const { [parameter]: _, ...parameters } = this.best.start.parameters;
      const start = { ...this.best.start, parameters };
      const { scenario } = this.config;
      if (areSettingsValid(scenario, startingSettings(scenario, start)))
        yield* this.attempt(this.steps, start);
    }
  }

  /**
   * Tries removing half of the interventions at a time, then a quarter, and so on, because most of them are irrelevant.
   */
  private *chunks(): Generator<number, void> {
    for (let size = Math.ceil(this.steps.length / 2); size > 1; size = Math.floor(size / 2)) {
      for (let i = 0; i < this.steps.length;) {
        const rest = this.steps.toSpliced(i, size);
        if (!(yield* this.attempt(rest))) i += size;
      }
    }
  }

  /** Tries removing each intervention, starting with the last because fewer others depend on it. */
  private *singles(): Generator<number, void> {
    for (let i = this.steps.length - 1; i >= 0; i--) {
      if (i < this.steps.length) yield* this.attempt(this.steps.toSpliced(i, 1));
    }
  }

  /** Tries removing pairs of interventions, such as a crash and its restart, or a cut and its heal. */
  private *pairs(): Generator<number, void> {
    for (let i = 0; i < this.steps.length; i++) {
      for (let j = i + 1; j < this.steps.length; j++) {
        const { steps } = this;
        if (steps.length > FEW && !belongTogether(steps[i]!.what, steps[j]!.what)) continue;
        if (yield* this.attempt(steps.toSpliced(j, 1).toSpliced(i, 1))) j = i;
      }
    }
  }

  /** Tries replacing each intervention with a simpler one. */
  private *simpler(): Generator<number, void> {
    for (let i = 0; i < this.steps.length; i++) {
      const step = this.steps[i]!;
      for (const what of simplerThan(step.what)) {
        if (
          i < this.steps.length &&
          (yield* this.attempt(this.steps.with(i, { at: step.at, what })))
        )
          break;
      }
    }
  }

  /**
   * Tries to shorten the wait before each intervention. Keeps a change if the run still fails and has no extra events.
   */
  private *earlier(): Generator<number, void> {
    for (let i = 0; i < this.steps.length; i++) {
      for (const by of [8, 4, 2, 1].map((seconds) => seconds * SECOND)) {
        const floor = Math.max(this.steps[i - 1]?.at ?? 0, this.config.base?.world.time ?? 0);
        const step = this.steps[i];
        if (!step || step.at - by < floor) continue;
        const before = this.best;
        const moved = this.steps.map((other, j) =>
          j < i ? other : { ...other, at: other.at - by },
        );
        if ((yield* this.attempt(moved)) && this.best.events > before.events) this.back(before);
      }
    }
  }

  private back(run: Shrunk): void {
    this.best = run;
    this.better(run);
  }

  /** Tries rounding intervention times and message delays. */
  private *rounder(): Generator<number, void> {
    for (let i = 0; i < this.steps.length; i++) {
      const low = Math.max(this.steps[i - 1]?.at ?? 0, this.config.base?.world.time ?? 0);
      for (const grain of GRAINS) {
        const at = this.steps[i]?.at;
        if (at === undefined || at % grain === 0) break;
        const high = this.steps[i + 1]?.at ?? Number.MAX_SAFE_INTEGER;
        const times = [Math.round(at / grain), Math.floor(at / grain), Math.ceil(at / grain)]
          .map((count) => count * grain)
          .filter((time) => time >= low && time <= high);
        let done = false;
        for (const time of new Set(times)) {
          const step = this.steps[i];
          done = step ? yield* this.attempt(this.steps.with(i, { ...step, at: time })) : true;
          if (done) break;
        }
        if (done) break;
      }
      const step = this.steps[i];
      if (step?.what.type !== "delay") continue;
      for (const grain of GRAINS) {
        const by = Math.max(grain, Math.round(step.what.by / grain) * grain);
        if (by === step.what.by) break;
        const what = { ...step.what, by };
        if (yield* this.attempt(this.steps.with(i, { ...step, what }))) break;
      }
    }
  }
}

/** Whether the later intervention may undo or repeat the earlier one. */
function belongTogether(earlier: Intervention, later: Intervention): boolean {
  if ("node" in earlier) return "node" in later && later.node === earlier.node;
  if (later.type === "heal") return earlier.type === "cut" || earlier.type === "partition";
  return later.type === earlier.type;
}

/** Yields simpler replacements for an intervention, simplest first. */
function* simplerThan(what: Intervention): Generator<Intervention> {
  switch (what.type) {
    case "cut":
      if (!what.link.both) return;
      yield { type: "cut", link: { ...what.link, both: false } };
      yield { type: "cut", link: { from: what.link.to, to: what.link.from, both: false } };
      return;
    case "partition":
      yield* smallerPartitions(what.groups);
      return;
    case "pause":
      yield { type: "crash", node: what.node };
      return;
    case "heal":
      return;
    default:
      return;
  }
}

/**
 * Yields simpler versions of a partition with two sides, each with one node left out. If both sides have a single node,
 * yields a cut between those nodes instead.
 */
function* smallerPartitions(groups: readonly (readonly NodeId[])[]): Generator<Intervention> {
  const [left, right, ...more] = groups;
  if (!left || !right || more.length > 0) return;
  const link = (from: NodeId, to: NodeId): LinkRef => ({ from, to, both: true });
  if (left.length === 1 && right.length === 1) {
    yield { type: "cut", link: link(left[0]!, right[0]!) };
    return;
  }
  for (const [i, group] of groups.entries()) {
    for (const node of group) {
      if (group.length === 1) continue;
      yield {
        type: "partition",
        groups: groups.with(
          i,
          group.filter((other) => other !== node),
        ),
      };
    }
  }
}
