/** What the nodes tell. To a child, a pocket-money book is kept, and a blackboard shows the total. */
import type { LogEvents } from "../../../protocols/notes.ts";
import { plural } from "../../../text/plural.ts";
import { formatAmount, formatMoney } from "../account.ts";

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
