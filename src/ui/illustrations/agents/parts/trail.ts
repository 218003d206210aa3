import type { Restaurant } from "../../../../protocols/agents/restaurant.ts";
import type { Traveler } from "../../kit/index.ts";

/** An earlier message that explains the one on the link. */
export interface Cause {
  readonly kind: "award" | "poll" | "report";
  readonly label: string;
}

/** The picture has room for this many earlier messages. */
const MAX_CAUSES = 2;

export const isPoll = ({ label }: Pick<Traveler, "label">): boolean => label.startsWith("how’s");

/** Returns the earlier messages that stay in view between Alice and a lone agent, oldest first. */
export function trailOf(
  { detail, copies, job, reported }: Pick<Restaurant, "detail" | "copies" | "job" | "reported">,
  messages: readonly Pick<Traveler, "label" | "fate">[],
): Cause[] {
  const latest = messages.at(-1);
  // Each award can start a task, so the ones that arrived stay in view as the cause of the bill.
  const isOnLink = latest?.fate === "arrived" && latest.label.startsWith("award");
  const awards = detail === "bill" ? Math.max(0, copies - Number(isOnLink)) : 0;
  const poll = messages.slice(0, -1).findLast((one) => isPoll(one) && one.fate === "arrived");
  return [
    ...Array.from({ length: awards }, (): Cause => ({ kind: "award", label: `award, ID ${job}` })),
    ...(poll ? [{ kind: "poll", label: poll.label } as const] : []),
    ...reported.slice(0, -1).map((label): Cause => ({ kind: "report", label })),
  ].slice(-MAX_CAUSES);
}
