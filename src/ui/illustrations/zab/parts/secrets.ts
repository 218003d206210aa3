/** This file works out what the learner's server can't know in a role-play. */
import type { BoxOffice } from "../../../../protocols/zab/box-office.ts";
import type { Traveler } from "../../kit/index.ts";

/** Returns whether a server has yet to adopt a history, so that it can't know who sits where. */
export const isUninformed = (viewer: string | null, { booths }: BoxOffice): boolean =>
  booths.some(
    ({ id, state }) => id === viewer && !["synchronization", "broadcast"].includes(state),
  );

/** Returns whether the viewer can't know what a server holds. */
export function isHiddenFrom(
  viewer: string | null,
  server: string,
  facts: BoxOffice,
  messages: readonly Traveler[],
): boolean {
  if (viewer === null || viewer === server) return false;
  return isUninformed(viewer, facts)
    ? !messages.some(({ from, label }) => from === server && label.startsWith("my history"))
    : facts.booths.some(({ id, state }) => id === server && state === "down");
}
