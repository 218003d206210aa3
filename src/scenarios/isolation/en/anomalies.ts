/** The judge's anomalies by the names that Berenson and others gave them in 1995, and what has happened in each. */
import type { NodeId } from "../../../kernel/behavior.ts";

interface Named {
  readonly name: string;
  readonly eli5: string;
  readonly expert: string;
}

const named = (name: string, eli5: string, expert: string): Named => ({ name, eli5, expert });

const DIRTY_READ = named(
  "dirty read",
  "somebody has read a line that was only written in pencil",
  "one of them has read what another one had written but not committed",
);

const ANOMALIES: Readonly<Record<string, Named>> = {
  G0: named(
    "dirty write",
    "they have written over each other in turns",
    "they have overwritten each other before either had committed",
  ),
  G1a: DIRTY_READ,
  G1b: DIRTY_READ,
  G1c: DIRTY_READ,
  internal: named(
    "non-repeatable read",
    "the same line said something else at the second look",
    "the same transaction has read the same row twice, with two results",
  ),
  "lost update": named(
    "lost update",
    "both have counted on from the same number, so one of them is missing",
    "both have read the same version and written the next one, so one of the two updates is lost",
  ),
  "G-single": named(
    "read skew",
    "somebody has seen one half of a change and not the other",
    "one of them has seen a part of what another one did, and missed a part",
  ),
  "G2-item": named(
    "write skew",
    "each has decided by what the other was just changing",
    "each has read what the other one overwrites, so neither can have come last",
  ),
};
const OTHER = named(
  "not serializable",
  "no order of them explains what they have read",
  "no serial order explains what they have read",
);

const together = (who: readonly NodeId[]): string =>
  who.length > 1 ? `${who.slice(0, -1).join(", ")} and ${who.at(-1)}` : (who[0] ?? "");

/** @param anomaly by the judge's name. */
export function describeAnomaly(anomaly: string, who: readonly NodeId[]): Named {
  const { name, eli5, expert } = ANOMALIES[anomaly] ?? OTHER;
  const whose = together(who);
  return {
    name,
    eli5: `${whose}: ${eli5}.`,
    expert: `A ${name} in the transactions of ${whose}: ${expert}.`.replace("A not", "Not"),
  };
}
