import type { Traveler } from "../../kit/index.ts";

/** Returns whether a message is in flight to or from one node, or between two. */
export const isBusy = (messages: readonly Traveler[], ...ends: readonly string[]): boolean =>
  messages.some(
    ({ from, to, fate }) => fate === "flying" && ends.every((id) => id === from || id === to),
  );
