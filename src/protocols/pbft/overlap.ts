/** Close-ups of two quorums that overlap as little as they can, which is the reason for 3f + 1. */
import { figureMetric, valueColor, type Card, type Cards, type NodeId, type World } from "#sdk";
import { replicas } from "./selectors.ts";

interface Banks {
  readonly liars: readonly NodeId[];
  readonly honest: readonly NodeId[];
}

function banksIn(world: World): Banks {
  const ids = replicas.names(world);
  const liars = ids.filter((id) => world.node(id).traitor !== null);
  return { liars, honest: ids.filter((id) => !liars.includes(id)) };
}

/**
 * Returns the cards of two quorums of n − f replicas, with a column for each replica. The f liars are in both, and
 * `shared` has each row's changes to the card of a correct replica that is also in both.
 */
function quorums({ liars, honest }: Banks, shared: readonly Card[]): (Card | null)[][] {
  const needed = Math.max(0, honest.length - liars.length);
  const groups = [honest.slice(0, needed), honest.slice(honest.length - needed)];
  return groups.map((group, row) => [
    ...liars.map((title): Card => ({ title, emblem: "smiling-face-with-horns", severity: "bad" })),
    ...honest.map((title): Card | null =>
      group.includes(title)
        ? { title, emblem: "bank", ...(groups[1 - row]!.includes(title) && shared[row]) }
        : null,
    ),
  ]);
}

/** Shows two cities that each try to collect a quorum. A correct replica that signed the first refuses the second. */
function contest(banks: Banks): Cards {
  const { liars, honest } = banks;
  const rows = quorums(banks, [{}, { state: "gone", emblem: "no-entry", stamp: "refuses" }]);
  const isSafe = rows[1]!.some((card) => card?.state === "gone");
  return {
    type: "cards",
    title: `A quorum is ${honest.length} of ${honest.length + liars.length} banks`,
    rows: ["Oslo", "Rome"].map((label, row) => ({
      label,
      cards: rows[row]!.map((card) => card && { epoch: valueColor(label), ...card }),
    })),
    below: isSafe ? "Only Oslo wins." : "Both win. The gold splits!",
    severity: isSafe ? "good" : "bad",
  };
}

/** Shows whether the run's faulty replicas could get quorums of n − f for two different requests. */
export const overlap = figureMetric("overlap", (world) => contest(banksIn(world)));

/** Shows the same contest with one correct replica fewer. */
export const tooFew = figureMetric("too-few", (world) => {
  const { liars, honest } = banksIn(world);
  return contest({ liars, honest: honest.slice(0, -1) });
});

/** Shows that every view change hears from a correct replica that sent a commit. */
export const handover = figureMetric("handover", (world) => {
  const witness = { state: "current", severity: "good", emblem: "ticket" } as const;
  const rows = quorums(banksIn(world), [
    { ...witness, stamp: "shows it" },
    { ...witness, stamp: "has it" },
  ]);
  return {
    type: "cards",
    title: "Who passes on the certificate?",
    rows: [
      { label: "Sent\ncommit", cards: rows[1]! },
      { label: "View\nchange", cards: rows[0]! },
    ],
  };
});
