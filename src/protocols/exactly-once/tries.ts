/** A close-up of one client's tries at a payment, which the lesson on the two generals shows instead of the bank. */
import { defineChecks, type Card, type NodeId } from "#sdk";
import type { BankMessage } from "./messages.ts";
import type { bankLogEvents } from "./text.ts";

interface Try {
  readonly client: NodeId;
  readonly request: string;
  readonly bank?: Card;
  readonly ack?: "arrived" | "lost";
}

const UNKNOWN: Card = { value: "?", state: "open" };
const ACKS: Readonly<Record<NonNullable<Try["ack"]>, Card>> = {
  lost: {
    emblem: "thinking-face",
    severity: "warning",
    stamp: "Did I pay?",
    link: { sign: "broken", text: "ack" },
  },
  arrived: {
    emblem: "grinning-face",
    severity: "good",
    stamp: "Paid!",
    link: { sign: "to", text: "ack" },
  },
};

const updateLast = (all: readonly Try[], change: Partial<Try>): readonly Try[] =>
  all.map((one) => (one === all.at(-1) ? { ...one, ...change } : one));

/** Shows the last two requests, what the bank did with each, and whether its response arrived. They must not overlap. */
export const tries = defineChecks<typeof bankLogEvents, BankMessage>().defineMetric<readonly Try[]>(
  {
    id: "tries",
    start: () => [],
    on: {
      send: {
        Transfer: (all, { id, amount }, { node }) => [
          ...all.slice(-1),
          { client: node, request: `${id === null ? "" : `#${id}: `}pay ${amount}` },
        ],
      },
      log: {
        moved: (all, { amount }) =>
          updateLast(all, { bank: { emblem: "coin", stamp: `moves ${amount}` } }),
        "answered-again": (all) =>
          updateLast(all, { bank: { emblem: "ledger", severity: "good", stamp: "seen it" } }),
      },
      deliver: { Done: (all) => updateLast(all, { ack: "arrived" }) },
      drop: { Done: (all) => updateLast(all, { ack: "lost" }) },
    },
    read: () => [],
    figure(all) {
      if (all.length === 0) return null;
      const rows = all.map(({ client, request, bank = UNKNOWN, ack }) => {
        const cards: Card[] = [
          { title: client, emblem: "mobile-phone", tone: "client", stamp: request },
          { title: "bank", tone: "follower", link: { sign: "to" }, ...bank },
          { title: client, tone: "client", ...(ack ? ACKS[ack] : UNKNOWN) },
        ];
        return { cards };
      });
      return { type: "cards", title: "Each try at the payment", rows };
    },
  },
);
