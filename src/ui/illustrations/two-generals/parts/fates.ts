import type { Valley } from "../../../../protocols/two-generals/valley.ts";

/**
 * Returns the fate of the plan and of each ack, or null where it's still open. A learner who is `deciding` for a general
 * sees only which messages reached that general.
 */
export function fatesOf(
  { acks, arrivals, captures, copies, generals }: Valley,
  deciding: string | null,
): ("arrived" | "lost" | null)[] {
  return Array.from({ length: acks + 1 }, (_, number) => {
    if (deciding === generals[number % 2]) return null;
    if (arrivals.includes(number)) return "arrived";
    const lost = captures.filter((capture) => capture.number === number).length;
    return deciding === null && lost >= copies ? "lost" : null;
  });
}
