/** The IDs of the rules that a learner can turn off. */

/** Off: a message is delivered the moment it is received. */
export const HOLD_BACK_QUEUE = "hold-back-queue";
