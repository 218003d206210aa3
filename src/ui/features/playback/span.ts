import type { BranchFrame, TraceRow } from "../../../worker/messages/frame.ts";

/** The lengths that the timeline can have, in simulated µs. It grows in steps instead of continuously. */
const SPANS = [5, 10, 20, 30, 60, 120, 300, 600, 1_800, 3_600].map((value) => value * 1_000_000);

/** Returns the length of the timeline, in simulated µs. */
export function timelineSpan(time: number, branches: readonly BranchFrame[], end: number): number {
  const reached = Math.max(time, end, ...branches.map((branch) => branch.end));
  return SPANS.find((span) => reached <= span * 0.96) ?? reached * 1.2;
}

/**
 * Returns a histogram of event times, dividing the timeline's length (`span`) into `bins` equal parts. Each value is
 * `sqrt(count / largest count)`, so it's between 0 and 1.
 */
export function density(rows: readonly TraceRow[], span: number, bins: number): readonly number[] {
  const counts = Array.from({ length: bins }, () => 0);
  for (const row of rows) {
    const bin = Math.min(bins - 1, Math.floor((row.time / span) * bins));
    counts[bin]! += 1;
  }
  const maxCount = Math.max(1, ...counts);
  return counts.map((count) => Math.sqrt(count / maxCount));
}

type Action = BranchFrame["interventions"][number];

/** Interventions that are so close in time that they share one mark on the timeline. */
export interface InterventionGroup {
  readonly at: number;
  readonly actions: readonly Action[];
}

/**
 * The minimum distance between two intervention marks, as a fraction of the timeline's width. Closer marks would
 * overlap.
 */
const MIN_MARK_GAP = 0.022;

/** Groups time-ordered interventions whose marks would overlap. */
export function groupInterventions(
  actions: readonly Action[],
  span: number,
): readonly InterventionGroup[] {
  const groups: { at: number; actions: Action[] }[] = [];
  for (const action of actions) {
    // Moving a component on the canvas doesn't change the run.
    if (action.text.startsWith("place ")) continue;
    const last = groups.at(-1);
    if (last && action.at - last.at < span * MIN_MARK_GAP) last.actions.push(action);
    else groups.push({ at: action.at, actions: [action] });
  }
  return groups;
}

/** A branch of the run other than the current one, as drawn on the timeline. */
export interface InactiveBranch {
  readonly id: number;
  /** The time at which it diverges from the current branch, in simulated µs. */
  readonly from: number;
  readonly end: number;
  /** The branch's name, such as `before you cut n1-n2`. */
  readonly label: string;
}

/** Returns every branch except the current one, newest first. */
export function inactiveBranches(branches: readonly BranchFrame[]): readonly InactiveBranch[] {
  const byId = new Map(branches.map((branch) => [branch.id, branch]));
  const forks = new Map<number, BranchFrame>();
  let branch = branches.find((candidate) => candidate.current);
  while (branch && branch.parent !== null && !forks.has(branch.parent)) {
    forks.set(branch.parent, branch);
    branch = byId.get(branch.parent);
  }
  return branches
    .filter((candidate) => !candidate.current)
    .map((other) => {
      const fork = forks.get(other.id);
      return {
        id: other.id,
        from: fork?.from ?? other.from,
        end: other.end,
        label: other.label,
      };
    })
    .toReversed();
}
