/** Collects the facts for a picture of what deduplication would do with the processed events. */
import { figureMetric, defineChecks, type Illustration, type NodeId } from "#sdk";
import type { Entry } from "./messages.ts";
import { MAIL, topicIn } from "./metrics.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** The most attempts that the picture has room for. */
const MAX_TRIES = 3;

/** One time that a mailer processed an event, and whether the table would already have had its ID. */
export interface Attempt {
  readonly node: NodeId;
  readonly offset: number;
  readonly key: string;
  readonly isRepeat: boolean;
}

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
  figure: (tries): Illustration<readonly Attempt[]> => ({
    type: "illustration",
    name: "publish-subscribe/ledger",
    title: "What if each mailer checks the order’s ID first?",
    facts: tries.map(({ node, offset, key, op }, i) => ({
      node,
      offset,
      key,
      isRepeat: tries.slice(0, i).some((one) => one.op === op),
    })),
  }),
});

/** Lists the customers in the first log, for a picture of what other subscriptions would deliver. */
export const filters = figureMetric("filters", (world): Illustration<readonly string[]> => ({
  type: "illustration",
  name: "publish-subscribe/filters",
  title: "What if there were other subscriptions?",
  facts: topicIn(world)
    .logs[0]!.slice(0, 3)
    .map(({ key }) => key),
}));
