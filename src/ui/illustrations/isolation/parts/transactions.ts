/** Groups a schedule's steps into transactions. */
import type { Ward } from "../../../../protocols/isolation/ward.ts";

type Steps = Ward["steps"];

const ends = ({ kind }: Steps[number]): boolean => kind === "commit" || kind === "abort";

/**
 * Returns each transaction's first and last step, as indexes among the steps that follow the hidden ones.
 * A transaction that began in the hidden steps has a negative first index. One that is still running reaches the latest step.
 */
export function transactionsIn(steps: Steps, hidden: number) {
  return steps.flatMap(({ by }, first) => {
    const previous = steps.slice(0, first).findLast((step) => step.by === by);
    if (previous && !ends(previous)) return [];
    const end = steps.findIndex((step, i) => i >= first && step.by === by && ends(step));
    const last = end >= 0 ? end : steps.length - 1;
    return last < hidden ? [] : [{ by, first: first - hidden, last: last - hidden }];
  });
}
