import { DEFAULT_MEMORY_LIMIT, type Budget } from "../../verdict.ts";
import type { Dependency } from "./dependencies.ts";
import { Execution } from "./execution.ts";
import type { Transactions } from "./transaction.ts";

export interface Found {
  readonly answer: "yes" | "no" | "unknown";
  /** For "yes", the transaction indexes in commit order. */
  readonly order: readonly number[];
  readonly explored: number;
}

/** Returns true if the transactions can be replayed in the given order. */
export function canRun(
  transactions: Transactions,
  order: readonly number[],
  serial: boolean,
): boolean {
  const execution = new Execution(transactions, serial);
  return order.every((index) => {
    const fits = execution.fits(index);
    execution.commit(index);
    return fits;
  });
}

/**
 * Searches for a commit order in which replaying the transactions gives their recorded results. `first` lists pairs
 * that must commit in a given order. If `serial` is true, the search skips any state with the same committed
 * transactions and data as one it has already visited.
 */
export function searchOrder(
  transactions: Transactions,
  first: readonly Pick<Dependency, "from" | "to">[],
  serial: boolean,
  budget: Budget,
): Found {
  const { list } = transactions;
  const before = list.map(() => new Set<number>());
  for (const { from, to } of first) before[to]!.add(from);
  const execution = new Execution(transactions, serial);
  const done = new Uint8Array(list.length);
  const seen = new Set<string>();
  let missing = list.filter(({ optional }) => !optional).length;
  let explored = 0;
  let room = budget.memory ?? DEFAULT_MEMORY_LIMIT;
  let spent = false;
  // This is an iterative depth-first search. `tries` holds the next transaction index to try at each depth.
  const tries = [0];
  while (tries.length > 0) {
    if (missing === 0) return { answer: "yes", order: [...execution.order], explored };
    const index = tries[tries.length - 1]!++;
    if (index >= list.length) {
      tries.pop();
      if (execution.order.length === 0) break;
      const last = execution.order.at(-1)!;
      execution.undo();
      done[last] = 0;
      if (!list[last]!.optional) missing++;
      continue;
    }
    if (done[index] || [...before[index]!].some((value) => !done[value] && !list[value]!.optional))
      continue;
    if (++explored > budget.states || budget.stop?.()) {
      spent = true;
      break;
    }
    if (!execution.fits(index)) continue;
    execution.commit(index);
    done[index] = 1;
    if (!list[index]!.optional) missing--;
    if (serial) {
      const state = `${done.join("")} ${execution.contents()}`;
      if (seen.has(state)) {
        execution.undo();
        done[index] = 0;
        if (!list[index]!.optional) missing++;
        continue;
      }
      // When memory runs out, keep searching without memoizing, at the cost of revisiting some states.
      room -= 100 + 2 * state.length;
      if (room > 0) seen.add(state);
    }
    tries.push(0);
  }
  return { answer: spent ? "unknown" : "no", order: [], explored };
}
