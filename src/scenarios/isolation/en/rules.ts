import type { Rule } from "../../../kernel/settings.ts";
import { RULES } from "../settings.ts";

export const rules: readonly Rule[] = [
  {
    id: RULES.firstCommitterWins,
    label: "first committer wins",
    eli5: "If somebody has changed your line since you looked, you must start again. Without it you write over their change.",
    expert:
      "Snapshot isolation: a transaction aborts if another one has committed a write to the same row since its snapshot. Off: it overwrites what it has not seen.",
    source: "Berenson and others 1995",
    realWorld:
      "Oracle Database keeps it at its level “serializable”: error ORA-08177 says that the data have changed since the transaction began.",
  },
  {
    id: RULES.serializable,
    label: "serializable",
    eli5: "If you have decided by something that somebody else was changing, you must start again. Without it two can decide by an old list.",
    expert:
      "Serializable level: a transaction aborts if it would complete two read–write antidependencies in a row. Off: the level is no more than snapshot isolation.",
    source: "Cahill, Röhm & Fekete 2008",
    realWorld:
      "PostgreSQL had no such check before version 9.1 of 2011: a transaction that asked for “serializable” got snapshot isolation (README-SSI in its source).",
  },
];
