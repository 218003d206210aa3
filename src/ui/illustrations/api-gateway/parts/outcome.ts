/** Decides who comes out ahead in the theater, so that its faces and colors agree. */
import type { Booth, Theater } from "../../../../protocols/api-gateway/theater.ts";

type Visits = Pick<Theater, "visits">;

/** A service handles this many requests before the gateway times out. */
const IN_TIME = 100;

/** Returns whether a service's queue is too long to clear in time, or has already made Alice time out. */
export const isBuried = ({ waiting }: Pick<Booth, "waiting">, { visits }: Visits): boolean =>
  waiting > IN_TIME || (waiting > 1 && visits["alice"]?.status === "504");

/** Returns whether Eve got in, Alice timed out, or a flood has buried a service. */
export function isBreached(facts: Visits & Pick<Theater, "booths">): boolean {
  const { visits, booths } = facts;
  return (
    visits["eve"]?.status === "200" ||
    visits["alice"]?.status === "504" ||
    booths.some((booth) => isBuried(booth, facts))
  );
}

interface Attack extends Pick<Theater, "gates" | "limit" | "limiter" | "visits" | "throttled"> {
  readonly booths: readonly Pick<Booth, "waiting">[];
}

/** Returns what Eve or the bot has to say about how the attack is going. */
export function remarkOn(
  { booths, gates, limit, limiter, visits, throttled }: Attack,
  isPaying: boolean,
): string | null {
  if (isPaying) return gates.some(({ isShut }) => isShut) ? "But I’ll pay!" : null;
  const { waiting } = booths[1]!;
  if (visits["eve"]?.status === "200") return "That worked?";
  if (visits["alice"]?.status === "504") return "Not sorry!";
  if (waiting > 100) return "All mine!";
  if (throttled <= 90 || waiting >= 2) return null;
  // Only a token bucket lets requests trickle in after a burst.
  return limiter === "bucket" && gates[0]!.forwarded > 1.1 * limit ? "Drip, drip…" : "Foiled!";
}
