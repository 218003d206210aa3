/** The rules’ names, and the knobs as numbers. */
import { parseDuration, type Micros, type Settings } from "#sdk";

/** Off: pages may take all of the shop’s threads. */
export const BULKHEAD = "bulkhead";
/** Off: queues have no limit. */
export const SHED_LOAD = "shed-load";
/** Off: first come, first served. */
export const NEWEST_FIRST = "newest-first";

/** The bulkhead: so many threads may wait for recommendations. */
export const PAGE_THREADS = 3;

type Parameters = Pick<Settings, "parameters">;

/** The size of the shop’s pool; Infinity if calls do not block. */
export const threadsOf = ({ parameters }: Parameters): number =>
  Number(parameters["threads"]) || Infinity;
/** How long the shop waits for one call, in local µs. */
export const timeoutOf = ({ parameters }: Parameters): Micros =>
  parseDuration(parameters["timeout"]!)!;
/** How many requests may wait at a service that sheds load. */
export const limitOf = ({ parameters }: Parameters): number => Number(parameters["limit"]);
