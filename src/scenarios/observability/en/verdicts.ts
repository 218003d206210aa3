/** What the learner is told after naming a service. */
import { BUG, CALLS, type Fault } from "../shop.ts";

export function verdictOn(node: string, fault: Fault | null) {
  if (fault?.[0] !== node)
    return {
      word: "innocent",
      eli5: `No, ${node} cooks as well as ever.`,
      expert: `No, ${node} has no bug. ${fault ? "Look at a bad order: where does the trouble begin?" : "No fault is hidden in this run."}`,
    };
  const did = {
    slow: `takes ${BUG.delay / 1_000} ms longer`,
    fails: "fails with too many open files",
    repeats: `calls ${CALLS[node]![0]} ${BUG.repeats} times`,
  }[fault[1]];
  return {
    word: "culprit",
    eli5: `Yes, it was ${node}! It goes back to its old recipe.`,
    expert: `Right: in some orders, ${node}’s new version ${did}. It is now rolled back.`,
  };
}
