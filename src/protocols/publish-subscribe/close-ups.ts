/** A close-up of what deduplication would do with the processed events. */
import { defineChecks, valueColor, type Card, type NodeId, type Token } from "#sdk";
import type { Entry } from "./messages.ts";
import { MAIL } from "./metrics.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** The most attempts that the close-up has room for. */
const MAX_TRIES = 3;

/** Shows what a shared table of order IDs would do with the first few processed events. The protocol keeps no table. */
export const savedIds = defineMetric<readonly (Entry & { readonly node: NodeId })[]>({
  id: "saved-ids",
  start: () => [],
  on: {
    log: {
      processed: (tries, { group, ...entry }, { node }) =>
        group === MAIL && tries.length < MAX_TRIES ? [...tries, { ...entry, node }] : tries,
    },
  },
  read: () => [],
  figure(tries) {
    if (tries.length === 0) return null;
    const idOf = ({ offset, key }: Entry): Token => ({
      text: `${offset}: ${key}`,
      epoch: valueColor(key),
    });
    const link = { sign: "to" } as const;
    const rows = tries.map((one, i) => {
      const before = tries.slice(0, i);
      const saved = before.map((it): Token =>
        it.op === one.op ? { ...idOf(it), state: "current" } : idOf(it),
      );
      const result: Card = before.some(({ op }) => op === one.op)
        ? { title: "Seen it", value: "skip", severity: "warning" }
        : { title: "New", value: "$20", severity: "good" };
      const cards: Card[] = [
        { title: one.node, tone: "follower", tokens: [idOf(one)] },
        { title: "Saved IDs", tokens: i > 0 ? saved : [{ text: "none", state: "open" }], link },
        { ...result, link },
      ];
      return { cards };
    });
    return { type: "cards", title: "Check the ID before each coupon", rows };
  },
});
