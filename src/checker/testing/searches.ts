import { checkLinearizable } from "../offline/linearizable/check.ts";
import { checkSequential } from "../offline/sequential/check.ts";

/** The bare searches, without the prechecks that normally handle the easy cases. */
export const SEARCHES = { linearizable: checkLinearizable, sequential: checkSequential };
