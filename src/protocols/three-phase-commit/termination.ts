/**
 * The termination rule: what a backup coordinator concludes from the states that it has collected. Without quorums it is the one of
 * BHG ch. 7, with them that of Keidar and Dolev's E3PC (1995).
 */
import type { Settings } from "#sdk";
import type { Report } from "./messages.ts";

/** The values of the knob `protocol`. */
export const PROTOCOLS = { three: "3PC", two: "2PC", quorums: "E3PC" } as const;

export const needsQuorum = ({ parameters }: Pick<Settings, "parameters">): boolean =>
  parameters["protocol"] === PROTOCOLS.quorums;

/** Whether so many of all participants may go on alone. Without quorums one is enough: a silent node counts as crashed. */
export function isEnough(
  settings: Pick<Settings, "parameters">,
  some: number,
  all: number,
): boolean {
  return needsQuorum(settings) ? 2 * some > all : some > 0;
}

export type Step = "wait" | "abort" | "pre-commit" | "pre-abort";

/** @param reports of the participants that have answered, its own among them. None of them has decided. */
export function nextStep(
  settings: Pick<Settings, "parameters">,
  reports: readonly Report[],
  all: number,
): Step {
  if (needsQuorum(settings)) {
    if (!isEnough(settings, reports.length, all)) return "wait";
    const latest = reports.reduce((a, b) => (b.accepted > a.accepted ? b : a));
    return latest.stance === "committable" ? "pre-commit" : "pre-abort";
  }
  const survivors = reports.filter(({ restarted }) => !restarted);
  // A total failure: one of those that are still down may have decided.
  if (survivors.length === 0 && reports.length < all) return "wait";
  const counted = survivors.length > 0 ? survivors : reports;
  return counted.some(({ stance }) => stance === "committable") ? "pre-commit" : "abort";
}
