/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { EXPECTED, OUTBOX } from "./notes.ts";

export const rules: readonly Rule[] = [
  {
    id: "expected-version",
    label: "expected version",
    eli5: "Write in the book only if nobody has written in it since you added it up.",
    expert:
      "The store appends an event only if the log is still at the version that the handler has folded. Off: two handlers decide on the same state, and both events are stored.",
    source: EXPECTED,
    realWorld:
      "EventStoreDB answers such an append with WrongExpectedVersion. Elixir’s EventStore has the same check, and switches it off for an append with :any_version.",
  },
  {
    id: "outbox",
    label: "outbox",
    eli5: "Write the note for the blackboard together with the line in the book, and keep it until it has arrived.",
    expert:
      "The event goes into an outbox in the transaction that saves it, and a relay publishes it from there. Off: the handler writes to store and queue itself, and one of the two writes may be missing.",
    source: OUTBOX,
    realWorld:
      "Debezium is used as such a relay: it reads the inserts into an outbox table from the database’s own log, and publishes them to Kafka.",
  },
];
