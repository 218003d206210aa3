/** Close-ups of two quorums that overlap as little as they can, which is the reason for 3f + 1. */
import { figureMetric, valueColor, type Card, type CardRow, type NodeId } from "#sdk";
import { replicas } from "./selectors.ts";
import { faultsOf } from "./state.ts";

/**
 * Returns a row for each of two quorums of n − f replicas, with a column for each replica. The first f replicas are the
 * liars, and they're in both quorums. `honest` is the stamp of a correct replica that is also in both.
 */
function quorums(
  ids: readonly NodeId[],
  f: number,
  labels: readonly string[],
  honest: string,
): CardRow[] {
  const [liars, others] = [ids.slice(0, f), ids.slice(f)];
  const seats = [...others.slice(0, f), ...liars, ...others.slice(f)];
  return labels.map((label, row) => ({
    label,
    cards: seats.map((title, i): Card | null => {
      const isIn = [i < seats.length - f, i >= f];
      if (!isIn[row]) return null;
      const card = { title, emblem: "bank", epoch: valueColor(label) };
      if (liars.includes(title))
        return { ...card, emblem: "smiling-face-with-horns", severity: "bad", stamp: "liar" };
      return isIn[1 - row] ? { ...card, state: "current", severity: "good", stamp: honest } : card;
    }),
  }));
}

const CITIES = ["Oslo", "Rome"];

/** Shows that certificates for two different requests would need the same correct replica. */
export const overlap = figureMetric("overlap", (world) => {
  const ids = replicas.names(world);
  return {
    type: "cards",
    title: "Could both cities get a quorum?",
    rows: quorums(ids, faultsOf({ replicas: ids }), CITIES, "honest"),
    below: "No. An honest bank backs only one.",
    severity: "good",
  };
});

/** Shows the same two quorums in a group of only 3f replicas. */
export const tooFew = figureMetric("too-few", (world) => {
  const ids = replicas.names(world);
  const f = faultsOf({ replicas: ids });
  return {
    type: "cards",
    title: `What if there were only ${3 * f} banks?`,
    rows: quorums(ids.slice(0, 3 * f), f, CITIES, "honest"),
    below: "Both cities win, and the gold splits.",
    severity: "bad",
  };
});

/** Shows that every view change hears from a correct replica that sent a commit. */
export const handover = figureMetric("handover", (world) => {
  const ids = replicas.names(world);
  return {
    type: "cards",
    title: "Who remembers the certificate?",
    rows: quorums(
      ids,
      faultsOf({ replicas: ids }),
      ["View\nchange", "Sent\ncommit"],
      "has it",
    ).toReversed(),
    below: "An honest bank is always in both groups.",
    severity: "good",
  };
});
