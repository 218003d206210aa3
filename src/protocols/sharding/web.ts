/**
 * The web server makes the load: each second it sends its visitors' reads, in one batch for each shard. If keys are refused, it
 * fetches the map and asks again. Reads that are still open after that second are given up.
 */
import {
  between,
  drawAgain,
  happens,
  listProtocol,
  SECOND,
  type NodeId,
  type RandomValue,
  type Settings,
  type StepInput,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { DIRECTORY, SHARD, type ReceivedMessage, type ShardingMessage } from "./messages.ts";
import { evenMap, rangeAt, slotOf, SLOTS, type RangeMap } from "./ranges.ts";

const READS_PER_SHARD = 100;
const HOT_KEY = 420;
export const HOT_SHARE = 0.1;
export const SCANNED = [420, 421, 422, 423, 424, 425];

export interface Web extends Pick<Settings, "parameters"> {
  readonly map: RangeMap;
  readonly version: number;
  readonly batch: number;
  /** Keys of this batch, by the shard that has refused them. */
  readonly refused: Readonly<Record<NodeId, readonly number[]>>;
}

/** The keys that visitors read in this second. */
function visits({ parameters, batch }: Web, random: RandomValue): readonly number[] {
  /** `share` of the reads go to `count` keys from `first` on, the rest to any key. */
  const skewed = (share: number, first: number, count: number) =>
    Array<number>(READS_PER_SHARD * Number(parameters["shards"]))
      .fill(0)
      .map((_, i) =>
        happens(drawAgain(random, 2 * i), share)
          ? between(drawAgain(random, 2 * i + 1), first, first + count - 1) % SLOTS
          : between(drawAgain(random, 2 * i + 1), 0, SLOTS - 1),
      );
  const patterns: Record<string, () => readonly number[]> = {
    "hot-range": () => skewed(0.6, 0, 100),
    even: () => skewed(0, 0, 1),
    newest: () => skewed(1, 740 + 20 * batch, 20),
    "hot-key": () => skewed(HOT_SHARE, HOT_KEY, 1),
    salted: () => skewed(HOT_SHARE, HOT_KEY, 10),
    scan: () => SCANNED,
  };
  return patterns[parameters["traffic"]!]?.() ?? [];
}

function route(web: Web, keys: readonly number[]) {
  const byShard: Record<NodeId, number[]> = {};
  for (const key of keys) (byShard[rangeAt(web.map, slotOf(key, web))!.owner] ??= []).push(key);
  return Object.entries(byShard).map(([to, own]) => ({
    to,
    message: { type: "Read", batch: web.batch, keys: own } as const,
  }));
}

const { machine, assign, send, sendEach, restart } = listProtocol<
  Web,
  typeof logEvents,
  ShardingMessage
>()({
  guards: {
    "keys refused": (web, { batch, refused }: ReceivedMessage<"Values">) =>
      batch === web.batch && refused.length > 0,
    "not older": (web, { version }: ReceivedMessage<"Map">) => version >= web.version,
  },
  delays: { nextBatch: () => SECOND },
});

const sendBatch = [
  assign(({ batch }) => ({ batch: batch + 1, refused: {} })),
  sendEach((web, { random }: StepInput) => route(web, visits(web, random))),
  restart("nextBatch"),
];
const fetchMap = [
  assign((web, { from, refused }: ReceivedMessage<"Values">) => ({
    refused: { ...web.refused, [from]: refused },
  })),
  send(() => ({ to: DIRECTORY, message: { type: "GetMap" } })),
];
const retry = [
  assign((_, { map, version }: ReceivedMessage<"Map">) => ({ map, version })),
  sendEach((web) => route(web, Object.values(web.refused).flat())),
  assign(() => ({ refused: {} })),
];

export const webNode = machine({
  id: "web",
  context: ({ input: { settings, members, monotonic } }) => {
    const batch = Math.floor(monotonic / SECOND);
    return {
      parameters: settings.parameters,
      map: evenMap(members[SHARD]!),
      version: 0,
      batch,
      refused: {},
    };
  },
  after: { nextBatch: { actions: sendBatch } },
  on: {
    Values: { guard: "keys refused", target: ".outdated", actions: fetchMap },
    Map: { guard: "not older", target: ".routing", actions: retry },
  },
  initial: "routing",
  states: { routing: {}, outdated: {} },
});
