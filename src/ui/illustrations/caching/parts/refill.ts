/** The rules of refreshing early. Time is counted in columns of 10 ms. */
export const RECENT_REFILLS = [7, 13, 10];
export const AVERAGE = RECENT_REFILLS.reduce((sum, refill) => sum + refill) / RECENT_REFILLS.length;
export const SLOWEST = Math.max(...RECENT_REFILLS);

/** Checks a refill that starts `lead` columns before the copy expires, on the slowest day. */
export function verdictOn(lead: number): "late" | "early" | "right" {
  return lead < SLOWEST ? "late" : lead > SLOWEST ? "early" : "right";
}
