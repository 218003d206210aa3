import type { Traveler } from "../../kit/index.ts";

/** Returns which of a call's trips a message is making. */
export const kindOf = ({ from, value }: Traveler) =>
  from === "s1" ? "response" : value === "retry" ? "retry" : "request";
