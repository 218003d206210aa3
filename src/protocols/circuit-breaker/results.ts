/** Counts what the shoppers got and how long they waited, for the final challenge's picture. */
import { SECOND, type Micros } from "#sdk";

type Counts = Readonly<Record<"page" | "quickError" | "slowError", number>>;

export interface Results {
  readonly total: Counts;
  /** The results of the shoppers who arrived in each of the run's first seconds. */
  readonly bySecond: readonly Counts[];
  /** The sum of all waits. */
  readonly waited: Micros;
}

const NONE: Counts = { page: 0, quickError: 0, slowError: 0 };

/** The length of the final challenge's longest round, in seconds. */
const SECONDS = 20;

/** The final challenge measures only the requests that end after a round opens. */
const OPENS = SECOND;

export const NO_RESULTS: Results = {
  total: NONE,
  bySecond: Array.from({ length: SECONDS }, () => NONE),
  waited: 0,
};

/** Adds a finished request. A rejected retry counts as a slow error, because its shopper has already waited. */
export function withResult(results: Results, isOk: boolean, began: Micros, ended: Micros): Results {
  if (ended < OPENS) return results;
  const kind = isOk ? "page" : ended - began < SECOND / 10 ? "quickError" : "slowError";
  const added = (counts: Counts): Counts => ({ ...counts, [kind]: counts[kind] + 1 });
  const second = Math.floor(began / SECOND);
  const counts = results.bySecond[second];
  return {
    total: added(results.total),
    bySecond: counts ? results.bySecond.with(second, added(counts)) : results.bySecond,
    waited: results.waited + ended - began,
  };
}
