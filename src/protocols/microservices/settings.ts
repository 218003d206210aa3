/** The IDs of the rules, and functions that read the numeric parameters. */
import { numberOf, type Micros, type Settings } from "#sdk";

/** If this rule is off, page views can take all of the shop's threads. */
export const BULKHEAD = "bulkhead";
/** If this rule is off, queues have no limit. */
export const SHED_LOAD = "shed-load";
/** If this rule is off, queues are first in, first out. */
export const NEWEST_FIRST = "newest-first";

type Parameters = Pick<Settings, "parameters">;

/** The size of the shop's thread pool, or Infinity if calls don't block. */
export const threadsOf = ({ parameters }: Parameters): number =>
  numberOf(parameters["threads"]) || Infinity;
/** How long the shop waits for one call, in local µs. */
export const timeoutOf = ({ parameters }: Parameters): Micros => numberOf(parameters["timeout"]);
/** How many requests may wait at a service that sheds load. */
export const limitOf = ({ parameters }: Parameters): number => numberOf(parameters["limit"]);
/** How many threads the bulkhead lets wait for recommendations. */
export const bulkheadOf = ({ parameters }: Parameters): number =>
  numberOf(parameters["bulkhead-size"]);
/** How many orders or pages arrive per second. */
export const rateOf = ({ parameters }: Parameters, what: "orders" | "pages"): number =>
  numberOf(parameters[what]);
