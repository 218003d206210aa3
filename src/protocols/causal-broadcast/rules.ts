/** The IDs of the rules that a learner can turn off. */

/** When this rule is off, a message is delivered as soon as it's received. */
export const HOLD_BACK_QUEUE = "hold-back-queue";
