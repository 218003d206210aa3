import type { BranchFrame, TraceRow } from "../../../worker/messages/frame.ts";

/** Lengths that the time line may have, in simulated µs: it grows by whole steps, not all the time. */
const SPANS = [5, 10, 20, 30, 60, 120, 300, 600, 1_800, 3_600].map((value) => value * 1_000_000);

/** How much time the line shows. */
export function spanOf(time: number, branches: readonly BranchFrame[], end: number): number {
  const reached = Math.max(time, end, ...branches.map((branch) => branch.end));
  return SPANS.find((span) => reached <= span * 0.96) ?? reached * 1.2;
}

/** How many events fell into each of `bins` equal parts of the span, as shares of the fullest. */
export function density(rows: readonly TraceRow[], span: number, bins: number): readonly number[] {
  const counts = Array.from({ length: bins }, () => 0);
  for (const row of rows) {
    const bin = Math.min(bins - 1, Math.floor((row.time / span) * bins));
    counts[bin]! += 1;
  }
  const most = Math.max(1, ...counts);
  return counts.map((count) => Math.sqrt(count / most));
}

type Action = BranchFrame["interventions"][number];

/** Interventions so close together that one mark stands for them. */
export interface InterventionGroup {
  readonly at: number;
  readonly actions: readonly Action[];
}

/** Marks nearer than this share of the line would cover each other. */
const TOO_NEAR = 0.022;

/** The interventions in order, those together that lie too close to tell apart. */
export function groupInterventions(
  actions: readonly Action[],
  span: number,
): readonly InterventionGroup[] {
  const groups: { at: number; actions: Action[] }[] = [];
  for (const action of actions) {
    const last = groups.at(-1);
    if (last && action.at - last.at < span * TOO_NEAR) last.actions.push(action);
    else groups.push({ at: action.at, actions: [action] });
  }
  return groups;
}

/** A future left behind, as the time line draws it. */
export interface LeftBehind {
  readonly id: number;
  /** Where it parts from what is played now. */
  readonly from: number;
  readonly end: number;
  /** `before you cut n1-n2`. */
  readonly label: string;
}

/** Every lane but the current one, the latest first. */
export function leftBehind(branches: readonly BranchFrame[]): readonly LeftBehind[] {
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
