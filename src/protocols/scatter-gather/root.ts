/**
 * The root of a search (Dean and Barroso 2013). It sends the query to one replica of each shard and merges their best
 * hits. After the hedge delay, it queries the other replica of each missing shard. At the deadline, it replies with
 * what it has.
 *
 * The only client runs one search at a time, so a newer search replaces one that the client has abandoned.
 */
import {
  protocol,
  ruleOn,
  type ClientRequest,
  type Micros,
  type ProtocolNode,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import type { Answer, Coverage, SearchMessage } from "./messages.ts";
import { COUNT_ONCE, DEADLINE, HEDGE, timeTo, tuning } from "./settings.ts";
import { best, firstReplica, scoresOf, secondReplica, shardsUpTo, type Hit } from "./shards.ts";

/** The root's ID, which is also its kind. */
export const ROOT = "root";
export const USER = "c1";

/** The root's context: the search in progress, or else the last one. */
export interface Root extends Coverage {
  readonly settings: Settings;
  readonly op: number;
  readonly word: string;
  /** The deadline, in µs on the root's monotonic clock. */
  readonly due: Micros;
  readonly missing: readonly number[];
  readonly hits: readonly Hit[];
}

function search(settings: Settings, op: number, word: string, now: Micros): Root {
  const shards = tuning(settings).fanOut;
  const due = now + timeTo("deadline", settings);
  return { settings, op, word, due, shards, searched: 0, missing: shardsUpTo(shards), hits: [] };
}

const { machine, action } = protocol<SearchMessage, typeof logEvents, Root>()({
  initialContext: ({ settings }) => search(settings, 0, "", 0),
  guards: {
    "a newer search": ({ op }, request: ClientRequest) => request.op > op,
    "first response for its shard": ({ op, missing, settings }, answer: Answer) =>
      answer.op === op && (missing.includes(answer.shard) || !ruleOn(settings, COUNT_ONCE)),
    "every shard responded": ({ searched, shards }) => searched === shards,
    hedges: ({ settings }) => ruleOn(settings, HEDGE),
    "has a deadline": ({ settings }) => ruleOn(settings, DEADLINE),
  },
  delays: {
    hedgeDelay: ({ settings }) => timeTo("hedge", settings),
    deadline: ({ due }, _, { monotonic }) => Math.max(1, due - monotonic),
  },
});

function queryMissing(
  node: ProtocolNode<SearchMessage, typeof logEvents, Root>,
  hedged: boolean,
): void {
  const { op, word, missing, settings } = node.context;
  const { servers } = tuning(settings);
  for (const shard of missing) {
    const replica = hedged ? secondReplica(shard, servers) : firstReplica(shard);
    node.send(replica, { type: "Query", op, word, shard, hedged });
  }
}

const scatter = action((node, { op, operation }: ClientRequest) => {
  node.assign(search(node.context.settings, op, operation.key!, node.monotonic));
  node.log("scattered", { word: node.context.word, shards: node.context.shards });
  queryMissing(node, false);
});

const hedge = action((node) => {
  node.log("hedged", { queries: node.context.missing.length });
  queryMissing(node, true);
});

const merge = action((node, answer: Answer) => {
  const { searched, missing, hits } = node.context;
  node.assign({
    searched: searched + 1,
    missing: missing.filter((shard) => shard !== answer.shard),
    hits: best([...hits, ...answer.hits]),
  });
});

const discard = action((node, { shard }: Answer) => node.log("discarded", { shard }));

const reply = action((node) => {
  const { op, hits, searched, shards } = node.context;
  const value = scoresOf(hits);
  const coverage: Coverage = { searched, shards };
  node.log("replied", { ...coverage, scores: value });
  node.send(USER, { type: "ClientReply", op, ok: true, value, leader: null, about: coverage });
});

export const root = machine({
  id: "root",
  on: {
    ClientRequest: { guard: "a newer search", target: ".gathering", actions: scatter },
    Answer: { actions: discard },
  },
  initial: "idle",
  states: {
    idle: {},
    gathering: {
      on: { Answer: { guard: "first response for its shard", actions: merge } },
      always: { guard: "every shard responded", target: "idle", actions: reply },
      initial: "early",
      states: {
        early: {
          after: {
            hedgeDelay: [{ guard: "hedges", target: "late", actions: hedge }, { target: "late" }],
          },
        },
        late: {
          after: { deadline: { guard: "has a deadline", target: "#root.idle", actions: reply } },
        },
      },
    },
  },
});
