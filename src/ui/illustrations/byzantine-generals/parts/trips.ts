/** What a message says, and where its token ends up. */
import type { Point, Traveler } from "../../kit/index.ts";

export const planIn = ({ label }: Traveler): "attack" | "retreat" =>
  label.endsWith("attack") ? "attack" : "retreat";

/** Returns the message that is on its way from one general to another, if there is one. */
export const inFlight = (messages: readonly Traveler[], from: string | undefined, to: string) =>
  messages.find((one) => one.fate === "flying" && one.from === from && one.to === to);

export interface Path {
  readonly from: Point;
  readonly to: Point;
  readonly bend: number;
  readonly gap: number;
}

/** Returns how far along its path a token of this size stops, so that it doesn't cover the arrowhead. */
export function restOn({ from, to, bend, gap }: Path, size: number): number {
  const limit = 1 - (gap + size) / Math.hypot(to[0] - from[0], to[1] - from[1]);
  return Math.max(0.5, Math.min(bend === 0 ? 0.6 : 0.72, limit));
}
