/**
 * The root of a search (Dean & Barroso 2013). It sends the query to one replica of each shard and merges their best hits. After the hedge
 * delay it asks the other replica of each shard that is still missing. At the deadline it replies with what it has.
 *
 * Its one client searches for one word at a time. So a newer search replaces an open one: the client has given that up.
 */
import { listProtocol, type ClientRequest, type Micros, type Received, type Settings } from "#sdk";
import type { logEvents } from "./text.ts";
import type { Answer, Coverage, SearchMessage } from "./messages.ts";
import { COUNT_ONCE, DEADLINE, HEDGE, timeTo, tuning } from "./settings.ts";
import { best, firstReplica, scoresOf, secondReplica, shardsUpTo, type Hit } from "./shards.ts";

/** Its name and its kind. */
export const ROOT = "root";
export const USER = "c1";

/** The open search, or the last one. */
export interface Root extends Coverage {
  readonly settings: Settings;
  readonly op: number;
  readonly word: string;
  /** The deadline, in local µs of the monotonic clock. */
  readonly due: Micros;
  readonly missing: readonly number[];
  readonly hits: readonly Hit[];
}

function search(settings: Settings, op: number, word: string, now: Micros): Root {
  const shards = tuning(settings).fanOut;
  const due = now + timeTo("deadline", settings);
  return { settings, op, word, due, shards, searched: 0, missing: shardsUpTo(shards), hits: [] };
}

const { machine, assign, log, sendEach, send } = listProtocol<
  Root,
  typeof logEvents,
  SearchMessage
>()({
  guards: {
    "a newer search": ({ op }, request: ClientRequest) => request.op > op,
    "first answer of its shard": ({ op, missing, settings }, answer: Answer) =>
      answer.op === op && (missing.includes(answer.shard) || !settings.rules[COUNT_ONCE]),
    "all have answered": ({ searched, shards }) => searched === shards,
    hedges: ({ settings }) => settings.rules[HEDGE]!,
    "has a deadline": ({ settings }) => settings.rules[DEADLINE]!,
  },
  delays: {
    hedgeDelay: ({ settings }) => timeTo("hedge", settings),
    deadline: ({ due }, _, { monotonic }) => Math.max(1, due - monotonic),
  },
});

const queryMissing = (hedged: boolean) =>
  sendEach(({ op, word, missing, settings }) =>
    missing.map((shard) => ({
      to: hedged ? secondReplica(shard, tuning(settings).servers) : firstReplica(shard),
      message: { type: "Query", op, word, shard, hedged },
    })),
  );

const scatter = [
  assign(({ settings }, { op, operation, monotonic }: Received<ClientRequest>) =>
    search(settings, op, operation.key!, monotonic),
  ),
  log("scattered", ({ word, shards }) => ({ word, shards })),
  queryMissing(false),
];

const hedge = [log("hedged", ({ missing }) => ({ queries: missing.length })), queryMissing(true)];

const merge = assign(({ searched, missing, hits }, answer: Answer) => ({
  searched: searched + 1,
  missing: missing.filter((shard) => shard !== answer.shard),
  hits: best([...hits, ...answer.hits]),
}));

const reply = [
  log("replied", ({ searched, shards, hits }) => ({ searched, shards, scores: scoresOf(hits) })),
  send(({ op, hits, searched, shards }) => {
    const value = scoresOf(hits);
    const coverage: Coverage = { searched, shards };
    return {
      to: USER,
      message: { type: "ClientReply", op, ok: true, value, leader: null, about: coverage },
    };
  }),
];

export const root = machine({
  id: "root",
  context: ({ input }) => search(input.settings, 0, "", 0),
  on: {
    ClientRequest: { guard: "a newer search", target: ".gathering", actions: scatter },
    Answer: { actions: log("discarded", (_, { shard }: Answer) => ({ shard })) },
  },
  initial: "idle",
  states: {
    idle: {},
    gathering: {
      on: { Answer: { guard: "first answer of its shard", actions: merge } },
      always: { guard: "all have answered", target: "idle", actions: reply },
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
