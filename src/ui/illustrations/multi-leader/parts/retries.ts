import type { Traveler } from "../../kit/index.ts";

type Attempt = Pick<Traveler, "from" | "to" | "label" | "fate">;

/** Leaves out a client's lost request once its retry reaches another leader, because that write is no longer lost. */
export function withoutRetried<T extends Attempt>(messages: readonly T[]): T[] {
  const isRetryOf = (lost: T, { from, to, label, fate }: T) =>
    fate === "arrived" && from === lost.from && to !== lost.to && label === lost.label;
  return messages.filter(
    (one, i) =>
      one.fate !== "lost" ||
      !one.from.startsWith("c") ||
      !messages.slice(i + 1).some((later) => isRetryOf(one, later)),
  );
}
