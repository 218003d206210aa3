import type { Street } from "../../../../protocols/two-phase-commit/street.ts";

/** Marks the aborted shops as missing, for a client who heard “Booked” even if no log says so. */
export function withBrokenPromise(facts: Street): Street {
  // In the lab, the shops can be at someone else's transaction.
  if (facts.isLab) return facts;
  const shops = facts.shops.map((shop) =>
    shop.state === "aborted" ? { ...shop, isMissing: true } : shop,
  );
  return { ...facts, shops };
}
