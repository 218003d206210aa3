/**
 * The termination rule, which tells a backup coordinator what to do with the states that it has collected. The
 * version without quorums is from BHG ch. 7, and the version with quorums is Keidar and Dolev's E3PC (1995).
 */
import type { Settings } from "#sdk";
import type { Report } from "./messages.ts";

/** The values of the `protocol` parameter. */
export const PROTOCOLS = { three: "3PC", two: "2PC", quorums: "E3PC" } as const;

export const needsQuorum = ({ parameters }: Pick<Settings, "parameters">): boolean =>
  parameters["protocol"] === PROTOCOLS.quorums;

/**
 * Returns whether `some` of `all` participants can proceed. Without quorums, one is enough, because silent nodes are
 * presumed to have crashed.
 */
export function isEnough(
  settings: Pick<Settings, "parameters">,
  some: number,
  all: number,
): boolean {
  return needsQuorum(settings) ? 2 * some > all : some > 0;
}

export type Step = "wait" | "abort" | "pre-commit" | "pre-abort";

/** Returns the next step, given the reports of the undecided participants that answered, including the backup's own. */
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
  // After a total failure, a participant that is still down may have decided.
  if (survivors.length === 0 && reports.length < all) return "wait";
  const counted = survivors.length > 0 ? survivors : reports;
  return counted.some(({ stance }) => stance === "committable") ? "pre-commit" : "abort";
}
