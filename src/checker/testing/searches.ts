import { checkLinearizable } from "../offline/linearizable/check.ts";
import { checkSequential } from "../offline/sequential/check.ts";

/**
 * The linearizability and sequential consistency checkers, without the quick prechecks that normally handle the easy
 * cases.
 */
export const SEARCHES = { linearizable: checkLinearizable, sequential: checkSequential };
