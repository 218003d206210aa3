/** The text that this protocol shows to learners. */
import {
  plural,
  workloadParameter,
  integerRange,
  type LogEvents,
  type Parameter,
  type Rule,
} from "#sdk";
import { formatAmount, formatMoney } from "./account.ts";

// What the nodes tell. To a child, a pocket-money book is kept, and a blackboard shows the total.

interface At {
  readonly version: number;
  readonly balance: number;
}
interface Checked {
  readonly version: number;
  readonly expected: number;
}

export const FOWLER = "Fowler 2005, Event Sourcing";
export const OUTBOX = "Richardson, Transactional outbox";
export const EXPECTED = "optimistic concurrency control";

export const logEvents = {
  folded: (
    n,
    { version, balance, events, snapshot }: At & Record<"events" | "snapshot", number>,
  ) => ({
    eli5: `${n} adds up the book: ${formatMoney(balance)} coins.`,
    expert: `${n} folds ${plural(events, "{n} event", "{n} events")}${snapshot > 0 ? ` onto the snapshot of v${snapshot}` : ""}: the balance at v${version} is ${formatMoney(balance)}.`,
    source: FOWLER,
  }),
  refused: (n, { balance, amount }: Record<"balance" | "amount", number>) => ({
    eli5: `${n} says no: there are only ${formatMoney(balance)} coins.`,
    expert: `${n} refuses to withdraw ${-amount} from a balance of ${formatMoney(balance)}. No event is written.`,
    source: FOWLER,
    weight: "turn",
  }),
  appended: (
    n,
    { version, amount, outbox }: Checked & { readonly amount: number; readonly outbox: boolean },
  ) => ({
    eli5: `Line ${version} of the book now says ${formatAmount(amount)}.`,
    expert: `${n} appends ${formatAmount(amount)} as v${version}${outbox ? ", and puts it into the outbox in the same transaction" : ""}.`,
    source: outbox ? OUTBOX : FOWLER,
  }),
  conflict: (n, { version, expected }: Checked) => ({
    eli5: `Somebody else has written in the book meanwhile. ${n} says: “Add it up again!”`,
    expert: `${n} rejects an append that expects v${expected}: the log is at v${version}.`,
    source: EXPECTED,
    weight: "turn",
  }),
  "snapshot-saved": (n, { version, balance }: At) => ({
    eli5: `A sticky note goes into the book: ${formatMoney(balance)} coins up to line ${version}.`,
    expert: `${n} saves a snapshot: the balance at v${version} is ${formatMoney(balance)}.`,
    source: FOWLER,
  }),
  applied: (n, { version, balance }: At) => ({
    eli5: `The blackboard now says ${formatMoney(balance)}.`,
    expert: `${n} applies v${version}, and shows a balance of ${formatMoney(balance)}.`,
    source: FOWLER,
  }),
  skipped: (n, { version }: Pick<At, "version">) => ({
    eli5: `The blackboard is at line ${version} or further already, and stays as it is.`,
    expert: `${n} skips v${version}: it is at that version or a later one.`,
    source: OUTBOX,
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  projectionIsFold: {
    id: "projection-is-fold",
    title: "The projection equals a fold over the log, up to its version",
    eli5: "The blackboard may be late, but it is never wrong.",
    source: FOWLER,
  },
  noLostUpdate: {
    id: "no-lost-update",
    title: "No lost update: each event was decided on all events before it",
    eli5: "Nobody writes in the book without having read all of it.",
    source: EXPECTED,
  },
  savedIsPublished: {
    id: "saved-is-published",
    title: "Every saved event is in the queue, or on its way there",
    eli5: "The blackboard hears of every line in the book.",
    source: OUTBOX,
  },
};

export const verdicts = {
  unsaved: (version: number) => ({
    eli5: `The blackboard counts a line ${version} that is not in the book.`,
    expert: `The projection has applied v${version}, which is not in the log.`,
  }),
  differs: (version: number, shown: number, fold: number) => ({
    eli5: `The blackboard says ${formatMoney(shown)}, but the book adds up to ${formatMoney(fold)} at that line.`,
    expert: `The projection shows ${formatMoney(shown)} at v${version}, but the log folds to ${formatMoney(fold)} there.`,
  }),
  lostUpdate: (version: number, seen: number, balance: number) => ({
    eli5: `Line ${version} was written by somebody who had read only ${seen} lines. Now there are ${formatMoney(balance)} coins.`,
    expert: `v${version} was decided at v${seen}, without what came in between. The balance is now ${formatMoney(balance)}.`,
  }),
  unpublished: (version: number) => ({
    eli5: `Line ${version} is in the book, and nobody is going to tell the blackboard.`,
    expert: `v${version} is saved, but it is not in the queue and nobody is going to publish it.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  command: "What the command that it is handling would add to the balance.",
  version: "The number of the latest event that it has.",
  outbox: "Events that are saved, and that the queue has not confirmed yet.",
  snapshot: "The account at one version. A handler folds only the events after it.",
  entries: "All that it has been sent. An event that was sent twice counts twice.",
  balance: "What it answers to a read.",
  offset: "How many entries of the queue it has dealt with.",
  backlog: "Events that it has fetched and not yet applied.",
};

// What each rule is for, and what history knows it by.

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

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "speed",
    label: "Events applied per second",
    help: "How fast the projection works. Steady traffic brings one event a second.",
    values: ["4", "2", "1.5", "1.1", "1.05", "1"].map((value) => ({ value, label: value })),
    range: { min: "0.1", max: "20" },
  },
  {
    id: "snapshots",
    label: "Snapshots",
    help: "How often the account’s state is saved, so that a handler need not fold the whole log.",
    values: [
      { value: "5", label: "Every 5 events" },
      { value: "0", label: "Never" },
    ],
    range: integerRange(0, 100, "events apart"),
  },
  {
    id: "dual-write",
    label: "Write order without the outbox",
    help: "In which order a handler writes to store and queue while the rule “outbox” is off.",
    values: [
      { value: "save-first", label: "Save first" },
      { value: "publish-first", label: "Publish first" },
    ],
  },
  {
    id: "traffic",
    label: "Workload type",
    help: "Who uses the account.",
    atStart: true,
    values: [
      { value: "mixed", label: "Mixed", help: "Two clients deposit, withdraw and read." },
      { value: "steady", label: "Steady", help: "One client deposits once a second." },
    ],
  },
  workloadParameter,
];
