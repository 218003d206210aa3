import type { TimedIntervention } from "./intervention.ts";
import { ActionError, sameSteps, type Run } from "./run.ts";
import { formatIntervention } from "./script-text.ts";
import type { Micros } from "./time.ts";

type Steps = readonly TimedIntervention[];

/** One undoable user action. It stores the run's list of interventions from before and after the action. */
interface Change {
  readonly what: string;
  readonly before: Steps;
  readonly after: Steps;
  /** The playhead's time before and after the action. */
  readonly from: Micros;
  readonly to: Micros;
  /** The run's step count just after the action, or null if it's unknown. */
  readonly step: number | null;
}

/** The maximum number of changes that can be undone. */
const MAX_UNDO_STEPS = 500;

/**
 * Provides undo and redo for the user's actions on a run. Undo switches to a branch without the action and keeps the
 * original branch, so nothing is lost. The user can leave a branch, return later, and still undo its last action.
 */
export class UndoHistory {
  /**
   * Every recorded change, oldest first. Undone changes stay in the list, because the user can switch back to their
   * branches.
   */
  private readonly done: Change[] = [];
  private readonly undone: Change[] = [];

  constructor(private readonly run: Run) {}

  /** Calls `act` and records its interventions as one undoable change. `what` is the label, such as `crash n1`. */
  doing<T>(what: string, act: () => T): T {
    const { branch, time: from } = this.run;
    const before = branch.steps;
    try {
      return act();
    } finally {
      const after = this.run.branch.steps;
      if (!sameSteps(before, after)) {
        const { time: to, world } = this.run;
        this.done.push({ what, before, after, from, to, step: world.steps });
        if (this.done.length > MAX_UNDO_STEPS) this.done.shift();
        this.undone.length = 0;
      }
    }
  }

  /** Makes the interventions that the run was opened with undoable. Those that share a time count as one change. */
  includeScript(): void {
    const { steps } = this.run.branch;
    let start = Math.max(0, steps.length - MAX_UNDO_STEPS);
    for (let end = start + 1; end <= steps.length; end++) {
      const { at } = steps[start]!;
      if (steps[end]?.at === at) continue;
      const what = steps
        .slice(start, end)
        .map((step) => formatIntervention(step.what))
        .join("; ");
      const [before, after] = [steps.slice(0, start), steps.slice(0, end)];
      this.done.push({ what, before, after, from: at, to: at, step: null });
      start = end;
    }
  }

  /** The labels of the next changes to undo and redo. Each is null if there is none. */
  get next(): { readonly undo: string | null; readonly redo: string | null } {
    return { undo: this.toUndo?.what ?? null, redo: this.toRedo?.what ?? null };
  }

  private get toUndo(): Change | undefined {
    return this.done.findLast((change) => sameSteps(change.after, this.run.branch.steps));
  }

  private get toRedo(): Change | undefined {
    const change = this.undone.at(-1);
    return change && sameSteps(change.before, this.run.branch.steps) ? change : undefined;
  }

  /** Undoes the last change and returns the playhead to where it was before. @throws ActionError if there is none. */
  undo(): void {
    const change = this.toUndo;
    if (!change) throw new ActionError("there is nothing to undo");
    this.run.adopt(change.before, change.from, `undo ${change.what}`);
    this.undone.push(change);
  }

  /**
   * Moves the playhead to `margin` before the last change, but not before `earliest`. Removes every change from that
   * time on, so that none of them happens again when the run plays forward.
   *
   * @throws ActionError if there is no change to take back.
   */
  takeBack(margin: Micros, earliest: Micros): void {
    const last = this.toUndo;
    if (!last) throw new ActionError("there is nothing to take back");
    const time = Math.max(earliest, last.from - margin);
    let steps = last.before;
    for (const { from, before, after } of this.done.toReversed())
      if (from >= time && sameSteps(after, steps)) steps = before;
    this.run.adopt(steps, time, `undo ${last.what}`);
  }

  /** Redoes the last undone change. @throws ActionError if there is none. */
  redo(): void {
    const change = this.toRedo;
    if (!change) throw new ActionError("there is nothing to redo");
    this.run.adopt(change.after, change.to, `redo ${change.what}`);
    if (change.step !== null) this.run.seekStep(change.step);
    this.undone.pop();
  }
}
