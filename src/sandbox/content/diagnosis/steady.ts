/** Keeps a diagnosis from flickering when a figure hovers around a threshold. */
import { SECOND, type Micros } from "../../../sim/time.ts";
import { byImportance, isProblem, type Finding } from "./finding.ts";

/** A measured finding stays, in the same words, until it hasn't been true for this long. */
const LINGER = 3 * SECOND;

/** A finding on display, with the simulated time at which it was last true. */
export type Shown = Finding & { readonly seen: Micros };

/**
 * Returns what to show next, most important first.
 *
 * @param shown - What is on display. Pass none after the playhead jumps or the design changes.
 * @param findings - The diagnosis at `time`.
 */
export function steady(
  shown: readonly Shown[],
  findings: readonly Finding[],
  time: Micros,
): readonly Shown[] {
  const added = findings
    .filter(({ topic }) => !shown.some((old) => old.topic === topic))
    .map((finding) => ({ ...finding, seen: time }));
  const kept = shown.flatMap((old): Shown | [] => {
    const now = findings.find(({ topic }) => topic === old.topic);
    const lingers = old.isMeasured && time >= old.seen && time - old.seen < LINGER;
    // Failures that a new finding explains are no longer listed on their own.
    if (!now && old.rank === "failures" && added.some(isProblem)) return [];
    // A finding that has become more important doesn't wait.
    const isUrgent = now && byImportance([old, now])[0] === now;
    if (lingers && !isUrgent && !(now && hasSameWords(old, now))) return old;
    return now ? { ...now, seen: time } : [];
  });
  const all = byImportance([...kept, ...added]) as Shown[];
  return all.some(isProblem) ? all.filter(({ topic }) => topic !== "summary") : all;
}

function hasSameWords(a: Finding, b: Finding): boolean {
  const words = ({ rank, title, text, suggestion }: Finding) =>
    [rank, title.student, text.student, suggestion?.text.student].join();
  return words(a) === words(b);
}
