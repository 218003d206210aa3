/**
 * A leaf server, as in the example by Dean and Barroso (2013). It answers most queries immediately, and a few after one
 * second. Each query is slow independently and doesn't delay any other, so there is no queue.
 */
import {
  drawAgain,
  happens,
  protocol,
  SECOND,
  type ProtocolNode,
  type Received,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import type { Answer, Query } from "./messages.ts";
import { ROOT } from "./root.ts";
import { tuning } from "./settings.ts";
import { best, scored, shardsOn } from "./shards.ts";

export const LEAF = "leaf";

/** How long a slow response takes, in µs on the leaf's clock. */
export const STALL = SECOND;

export interface Leaf {
  readonly settings: Settings;
  /** The shards that it stores. */
  readonly shards: readonly number[];
  /** How many slow queries it has had, and how many of them it is still working on. */
  readonly stalls: number;
  readonly pending: number;
  /** Its latest response, or null if it has stalled since then. */
  readonly last: Answer | null;
}

const { machine, action } = protocol<Answer, typeof logEvents, Leaf>()({
  initialContext: ({ id, settings }) => ({
    settings,
    shards: shardsOn(id, tuning(settings).servers),
    stalls: 0,
    pending: 0,
    last: null,
  }),
  guards: {
    "randomly slow": ({ settings }, { random, shard }: Received<Query>) =>
      happens(drawAgain(random, shard), tuning(settings).slow),
    "all answered": ({ pending }) => pending === 0,
  },
});

function respond(
  node: ProtocolNode<Answer, typeof logEvents, Leaf>,
  { op, shard, word }: Query,
): void {
  const last: Answer = { type: "Answer", op, shard, hits: best(scored(shard, word)) };
  node.assign({ last });
  node.send(ROOT, last);
}

const respondNow = action((node, query: Query) => respond(node, query));

const stall = action((node, query: Query) => {
  const stalls = node.context.stalls + 1;
  node.assign({ stalls, pending: node.context.pending + 1, last: null });
  node.setTimer("stall", STALL, { id: `stall.${stalls}`, data: { query } });
  node.log("stalled", { shard: query.shard });
});

const respondLate = action((node, { query }: { readonly query: Query }) => {
  node.assign({ pending: node.context.pending - 1 });
  respond(node, query);
});

export const leaf = machine({
  id: "leaf",
  on: {
    Query: [{ guard: "randomly slow", target: ".slow", actions: stall }, { actions: respondNow }],
    stall: { actions: respondLate },
  },
  initial: "ready",
  states: { ready: {}, slow: { always: { guard: "all answered", target: "ready" } } },
});
