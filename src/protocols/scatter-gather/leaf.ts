/**
 * A leaf server as in the example of Dean & Barroso 2013: it answers most queries at once, and a few after a second. Each query is slow
 * by its own chance and delays no other, so there is no queue.
 */
import { drawAgain, happens, listProtocol, SECOND, type Received, type Settings } from "#sdk";
import type { logEvents } from "./text.ts";
import type { Answer, Query } from "./messages.ts";
import { ROOT } from "./root.ts";
import { tuning } from "./settings.ts";
import { best, scored } from "./shards.ts";

export const LEAF = "leaf";

/** How long a slow answer takes, in local µs. */
export const STALL = SECOND;

export interface Leaf {
  readonly settings: Settings;
  /** How many slow queries it has had, and how many of them it is still working on. */
  readonly stalls: number;
  readonly pending: number;
  readonly last: Answer | null;
}

interface Done {
  readonly type: "done";
  readonly query: Query;
}

function answerTo({ op, shard, word }: Query): Answer {
  return { type: "Answer", op, shard, hits: best(scored(shard, word)) };
}

const { machine, assign, send, setTimer, log } = listProtocol<Leaf, typeof logEvents, Answer>()({
  guards: {
    "slow by chance": ({ settings }, { random, shard }: Received<Query>) =>
      happens(drawAgain(random, shard), tuning(settings).slow),
    "all answered": ({ pending }) => pending === 0,
  },
  delays: {},
});

const answer = send(({ last }) => ({ to: ROOT, message: last! }));

const stall = [
  assign(({ stalls, pending }) => ({ stalls: stalls + 1, pending: pending + 1, last: null })),
  setTimer(({ stalls }, query: Query) => {
    const event: Done = { type: "done", query };
    return { id: `stall.${stalls}`, label: "stall", delay: STALL, event };
  }),
  log("stalled", (_, { shard }: Query) => ({ shard })),
];

export const leaf = machine({
  id: "leaf",
  context: ({ input }) => ({ settings: input.settings, stalls: 0, pending: 0, last: null }),
  on: {
    Query: [
      { guard: "slow by chance", target: ".slow", actions: stall },
      { actions: [assign((_, query: Query) => ({ last: answerTo(query) })), answer] },
    ],
    done: {
      actions: [
        assign(({ pending }, { query }: Done) => ({ pending: pending - 1, last: answerTo(query) })),
        answer,
      ],
    },
  },
  initial: "ready",
  states: { ready: {}, slow: { always: { guard: "all answered", target: "ready" } } },
});
