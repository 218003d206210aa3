/** The text that this protocol shows to learners. */
import { formatSeconds, plural, type LogEvents, type Micros } from "#sdk";
import type { Answer } from "./messages.ts";
import { named } from "./names.ts";
import type { Request } from "./state.ts";

// Each note of the bank or a client as a sentence: to a child (an old banker keeps everybody's coins in a thick book; slips of paper come and go by pigeon), and to an expert with the source.

/** What has been written of a transfer. */
export type Part = "all" | "debit" | "credit";

/** What the bank notes. `left`, `holds`: coins in the payer's account. */
export const bankLogEvents = {
  moved(_, request: Request & { readonly part: Part; readonly left: number }) {
    const { op, id, amount, part, left } = request;
    const [client, to] = [named(request.client), named(request.to)];
    const descriptions = {
      debit: {
        eli5: plural(
          amount,
          `The banker takes {n} coin from ${client} in the book. She has not given it to ${to} yet.`,
          `The banker takes {n} coins from ${client} in the book. She has not given them to ${to} yet.`,
        ),
        expert: `The debit of ${amount} from ${client} is on disk; the credit is another write.`,
      },
      credit: {
        eli5: `The banker gives ${to} the ${plural(amount, "{n} coin", "{n} coins")} in the book.`,
        expert: `The credit of ${amount} to ${to} is on disk; a crash from here on leaves a transfer that is done and not recorded as done.`,
      },
      all: {
        eli5: `One line in the book: ${plural(amount, "{n} coin goes", "{n} coins go")} from ${client} to ${to}. ${client} has ${left} left.`,
        expert:
          id === null
            ? `${client}'s request ${op} took effect: ${amount} to ${to}, debit and credit in one write. It bears no id, so nothing is recorded of it.`
            : `${client}'s request ${op} took effect: ${amount} to ${to}; debit, credit and its id in one write.`,
      },
    }[part];
    return { ...descriptions, source: "Gray 1981" };
  },
  refused: (_, { client, op, id, amount, holds }: Request & { readonly holds: number }) => ({
    eli5: `${named(client)} wants to pay ${plural(amount, "{n} coin", "{n} coins")} and has only ${holds}. The banker says no.`,
    expert:
      id === null
        ? `${named(client)}'s request ${op} for ${amount} is not covered by ${holds}: refused.`
        : `${named(client)}'s request ${op} for ${amount} is not covered by ${holds}: refused, and the refusal is recorded, so that no copy of it is done later.`,
    source: "Stripe API, idempotent requests",
  }),
  "answered-again": (_, { client, id, answer }: Request & { readonly answer: Answer["type"] }) => ({
    eli5: `“Number ${id} from ${named(client)}? I have done that one.” The banker sends the same answer again and moves nothing.`,
    expert: `A copy of ${named(client)}'s request ${id}: the dedupe table has its answer (${answer}), which is sent again; nothing takes effect.`,
    source: "Birrell & Nelson 1984 §3",
    weight: "turn",
  }),
  "ignored-old": (_, { client, id, last }: Request & { readonly last: number }) => ({
    eli5: `An old slip: number ${id} from ${named(client)}, who is at number ${last} already. The banker throws it away.`,
    expert: `A late copy of ${named(client)}'s request ${id}: it has answered ${last} since, so the client waits for nothing; dropped.`,
    source: "Birrell & Nelson 1984 §3",
  }),
  woke: (_, { rows }: { readonly rows: number }) => ({
    eli5: `The banker wakes up. Her head is empty; in the book stand the coins and the last ${plural(rows, "number of {n} child", "numbers of {n} children")}.`,
    expert: `The bank restarts from disk: the accounts, and ${plural(rows, "{n} row", "{n} rows")} of the dedupe table. What it was writing is as its last write left it.`,
    source: "Lampson & Sturgis 1979",
  }),
} satisfies LogEvents;

/** The payment that a client waits for, and how often it has asked for it. */
interface PendingPayment {
  readonly op: number;
  readonly to: string;
  readonly amount: number;
  readonly attempts: number;
}

/** What a client notes. */
export const payerLogEvents = {
  "asks-again": (client, { op, attempts }: PendingPayment) => ({
    eli5: `${named(client)} has heard nothing. Did the slip get lost, or the answer? Pigeon number ${attempts} goes off with the same slip.`,
    expert: `${named(client)} sends request ${op} again, attempt ${attempts}: a lost request, a lost answer and a slow bank look alike.`,
    source: "Spector 1982",
  }),
  "no-payment": (client, { to, amount }: { readonly to: string; readonly amount: string }) => ({
    eli5: `${named(client)} cannot pay ${named(to)} “${amount}”: it takes another child, and a whole number of coins.`,
    expert: `${named(client)} does not send transfer ${named(to)} ${amount}: a payment goes to another account, and moves a whole positive number of coins.`,
    weight: "detail",
  }),
  "gave-up": (client, { op, to, amount }: PendingPayment) => ({
    eli5: `${named(client)} has heard nothing and will not ask again. Has ${named(to)} got the ${amount} coins? Nobody here can tell.`,
    expert: `${named(client)} gave up on request ${op} after a single attempt: its outcome is unknown.`,
    source: "Spector 1982",
    weight: "turn",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  moneyConserved: {
    id: "conserved",
    title: "Total money conserved",
    eli5: "Coins go from one to another; none appear, none get lost.",
    source: "Gray 1981, consistency of a transaction",
  },
  atMostOnce: {
    id: "at-most-once",
    title: "At most once",
    eli5: "Nobody pays twice for one request, and nobody pays who was told no.",
    source: "Spector 1982; Birrell & Nelson 1984 §3",
  },
  atLeastOnce: {
    id: "at-least-once",
    title: "At least once",
    eli5: "Who wants to pay and has the coins, pays in the end.",
    source: "Spector 1982; Birrell & Nelson 1984 §3",
  },
};

export const verdicts = {
  wrongTotal: (total: number, opening: number, time: Micros) => ({
    eli5:
      total < opening
        ? `There were ${opening} coins, and now there are ${total}: ${opening - total} have been taken from somebody and given to nobody.`
        : `There were ${opening} coins, and now there are ${total}.`,
    expert: `The accounts add up to ${total} at ${formatSeconds(time)}; they held ${opening} at the start.`,
  }),
  tooOften: (
    isTwice: boolean,
    client: string,
    to: string,
    amount: string,
    op: number,
    guarantee: string,
  ) => ({
    eli5: isTwice
      ? `${named(client)} asked once to pay ${named(to)} ${amount}, and the bank has done it twice.`
      : `${named(client)} was told no, and yet the bank has paid ${named(to)} ${amount}.`,
    expert: isTwice
      ? `${named(client)}'s request ${op} (${amount} to ${named(to)}, ${guarantee}) has taken effect a second time.`
      : `${named(client)}'s request ${op} (${amount} to ${named(to)}, ${guarantee}) was answered “refused” although it has taken effect: the answer was that of a copy.`,
  }),
  neverDone: (
    isAcknowledged: boolean,
    client: string,
    to: string,
    amount: string,
    op: number,
    guarantee: string,
  ) => ({
    eli5: isAcknowledged
      ? `${named(client)} was told “done”, but ${named(to)} never got the ${amount}.`
      : `${named(client)} wanted to pay ${named(to)} ${amount} and has given up; it was never done, and never will be.`,
    expert: isAcknowledged
      ? `${named(client)}'s request ${op} (${amount} to ${named(to)}, ${guarantee}) was acknowledged without having taken effect.`
      : `${named(client)}'s request ${op} (${amount} to ${named(to)}, ${guarantee}) was sent once and given up; no copy of it is left, and it has not taken effect.`,
  }),
};

// What the meters point out on the stage.

export const annotations = {
  paidTwice: (client: string, to: string, amount: string, op: number, times: number) => ({
    word: "paid twice",
    eli5: `${named(client)} wanted to pay ${named(to)} ${amount} once. It has been done twice.`,
    expert: `${named(client)}'s request ${op} has taken effect ${times} times.`,
  }),
  notPaid: (client: string, to: string, amount: string, op: number) => ({
    word: "not paid",
    eli5: `${named(client)} has given up, and ${named(to)} will never get the ${amount}.`,
    expert: `${named(client)}'s request ${op} was lost: given up without having taken effect.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  writes:
    "The request that is being written down. A crash forgets it; what of it is on disk stays.",
  waiting: "Requests that wait for their turn, copies among them.",
  pays: "The transfer that it waits to be answered.",
  attempts: "How often it has sent this request.",
  guarantee: "What is promised of the transfer under way. The knob counts from the next one on.",
  "last id": "The number of its last request. It is kept, so that no number is used twice.",
};

/** For rows that their name does not identify. */
export const rowHelp = {
  account: "Coins in this account.",
};
