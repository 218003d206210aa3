/** The IDs of the rules that a learner can turn off. */

/** When this rule is off, a message from an earlier night counts tonight. */
export const TONIGHT_ONLY = "tonight-only";
/** When this rule is off, a general attacks as soon as it knows the plan. */
export const WAIT_FOR_CONFIRMATION = "wait-for-confirmation";
