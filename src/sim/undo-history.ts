import type { TimedIntervention } from "./intervention.ts";
import { ActionError, sameSteps, type Run } from "./run.ts";
import type { Micros } from "./time.ts";

type Steps = readonly TimedIntervention[];

/** One thing that a hand did: it led from one list of interventions to another. */
interface Change {
  readonly what: string;
  readonly before: Steps;
  readonly after: Steps;
  /** Where the playhead stood, before and after. */
  readonly from: Micros;
  readonly to: Micros;
  /** How many steps of the run had happened just after it. */
  readonly step: number;
}

/** How many changes can be undone at most. */
const MAX_UNDO_STEPS = 500;

/**
 * What a hand has done to a run, so that it can be undone and done again. Nothing is lost by undoing: it goes over to
 * the future without the change, and the run keeps the other one as a lane. A change can be undone while the run is in the
 * future that it led to, also after one has been elsewhere.
 */
export class UndoHistory {
  /** Also what has been undone: its future can be returned to. */
  private readonly done: Change[] = [];
  private readonly undone: Change[] = [];

  constructor(private readonly run: Run) {}

  /** Runs `act`, which acts on the run, as one change. @param what as the hand would say it: `crash n1`. */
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

  /** What would be undone, and what done again; null where nothing would. */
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

  /** Goes back to where the hand was before its last change, in the future without it. @throws ActionError */
  undo(): void {
    const change = this.toUndo;
    if (!change) throw new ActionError("there is nothing to undo");
    this.run.adopt(change.before, change.from, `undo ${change.what}`);
    this.undone.push(change);
  }

  /** Does again what was undone last. @throws ActionError */
  redo(): void {
    const change = this.toRedo;
    if (!change) throw new ActionError("there is nothing to redo");
    this.run.adopt(change.after, change.to, `redo ${change.what}`);
    this.run.seekStep(change.step);
    this.undone.pop();
  }
}
