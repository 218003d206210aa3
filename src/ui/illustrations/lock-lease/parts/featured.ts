import type { Check, Depot } from "../../../../protocols/lease-lock/depot.ts";

/** Returns the decision that the storage's sign shows. The final challenge is about Alice's write, so its rejection stays up. */
export const featuredCheck = ({ check, firstWrite }: Depot, isChallenge: boolean): Check | null =>
  isChallenge && firstWrite?.isAccepted === false ? firstWrite : check;
