/** What each promise is called, and what is said when it is broken. */
import { formatSeconds, type Micros } from "../../../kernel/time.ts";
import { named } from "../names.ts";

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
