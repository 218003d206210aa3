import { checkLinearizable } from "../offline/linearizable/check.ts";
import { checkSequential } from "../offline/sequential/check.ts";

/** The searches by themselves, without the pass that spares them the plain cases. */
export const SEARCHES = { linearizable: checkLinearizable, sequential: checkSequential };
