/** The IDs of the rules that a learner can turn off. */

/** Off: a message of an earlier night counts tonight, too. */
export const TONIGHT_ONLY = "tonight-only";
/** Off: a general that knows the plan attacks, however many confirmations are missing. */
export const WAIT_FOR_CONFIRMATION = "wait-for-confirmation";
