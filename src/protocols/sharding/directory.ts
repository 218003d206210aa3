/** The directory keeps the map, tells clients whom to ask, polls the shards for their load, and orders one move at a time. */
import { listProtocol, ruleOn, SECOND, type NodeId, type Settings } from "#sdk";
import { hotSpot, type HotSpot } from "./balancer.ts";
import type { logEvents } from "./text.ts";
import {
  answer,
  SHARD,
  SPLIT,
  type Hits,
  type Move,
  type ReceivedMessage,
  type ShardingMessage,
} from "./messages.ts";
import { assign, evenMap, rangeAt, slotOf, type Range, type RangeMap } from "./ranges.ts";

/** `map`, `version` and `move` are on disk. */
export interface Directory extends Settings {
  readonly shards: readonly NodeId[];
  readonly map: RangeMap;
  readonly version: number;
  readonly move: Move | null;
  /** The client that has asked for the move, if any. */
  readonly caller: { readonly to: NodeId; readonly op: number } | null;
  readonly round: number;
  readonly reports: Readonly<Record<NodeId, Hits>>;
  readonly hot: HotSpot | null;
}

/** How long the directory waits for the shards’ loads, and before it repeats an order, in µs on its clock. */
export const POLL_TIMEOUT = SECOND / 2;
export const RESEND = 2 * SECOND;

type Request = ReceivedMessage<"ClientRequest">;

const lookUp = (dir: Directory, { operation }: Request) =>
  rangeAt(dir.map, slotOf(operation.key!, dir))!;

function moveOf({ map, version }: Directory, range: Range): Move {
  return { version: version + 1, source: rangeAt(map, range.low)!.owner, range };
}

const builder = listProtocol<Directory, typeof logEvents, ShardingMessage>()({
  guards: {
    lookup: (_, { operation }: Request) => operation.f !== "move",
    "no such shard": ({ shards }, { operation }: Request) =>
      !shards.includes(operation.value as NodeId),
    "already there": (dir, request: Request) =>
      lookUp(dir, request).owner === request.operation.value,
    "has no move": ({ move }) => move === null,
    "has a move": ({ move }) => move !== null,
    "balancer on": ({ parameters }) => parameters["balancer"] === "on",
    "this round": ({ round }, load: ReceivedMessage<"Load">) => load.round === round,
    "this move": ({ move }, moved: ReceivedMessage<"Moved">) =>
      moved.move.version === move?.version,
  },
  delays: { nextPoll: () => 2.5 * SECOND, pollTimeout: () => POLL_TIMEOUT, resend: () => RESEND },
});
const { assign: change, reply, log } = builder;

const save = builder.persist(({ map, version, move }) => ({ map, version, move }));
const order = builder.send(
  ({ move }) => move && { to: move.source, message: { type: "Move", move } },
);
const direct = reply((dir, request: Request) =>
  answer(request.op, { ok: false, leader: lookUp(dir, request).owner }),
);
const refuse = reply((_, { op }: Request) => answer(op, { ok: false, reason: "no-such-shard" }));

/** `move 420 s3` gives s3 the rest of a range, from that key on. */
const moveManually = change((dir, request: Request) => {
  const { key, value } = request.operation;
  const range = { ...lookUp(dir, request), low: slotOf(key!, dir), owner: value as NodeId };
  return { move: moveOf(dir, range), caller: { to: request.from, op: request.op } };
});

const poll = [
  change(({ round }) => ({ round: round + 1, reports: {} })),
  builder.broadcast(({ shards, round }) => ({ to: shards, message: { type: "Poll", round } })),
];
const collect = change(({ reports }, { from, hits }: ReceivedMessage<"Load">) => ({
  reports: { [from]: hits, ...reports },
}));
const balance = [
  change((dir) => {
    const hot = hotSpot(dir.map, dir.reports, ruleOn(dir, SPLIT));
    return { hot, reports: {}, move: hot?.relief ? moveOf(dir, hot.relief) : null };
  }),
  log("hot", ({ hot }) => hot),
  log("balanced", ({ hot }) => (hot ? null : {})),
];

const finish = [
  log("moved", ({ move }) => move),
  change(({ map, move }) => ({ map: assign(map, move!.range), version: move!.version })),
  builder.send(({ caller }) => caller && { to: caller.to, message: answer(caller.op) }),
  change(() => ({ move: null, caller: null, hot: null })),
  save,
];

const startMove = { guard: "has a move", target: "moving" } as const;
const IDLE = { move: null, caller: null, reports: {}, hot: null };

export const directoryNode = builder.machine({
  id: "directory",
  context: ({ input: { members, settings, disk, monotonic: round } }) => {
    const shards = members[SHARD]!;
    return { ...settings, ...IDLE, shards, map: evenMap(shards), version: 0, round, ...disk };
  },
  on: {
    // A client that asks for a move during another one gets no answer, and asks again.
    ClientRequest: [
      { guard: "lookup", actions: direct },
      { guard: "no such shard", actions: refuse },
      { guard: "already there", actions: reply((_, { op }: Request) => answer(op)) },
      { guard: "has no move", actions: moveManually },
    ],
    GetMap: { actions: reply(({ version, map }) => ({ type: "Map", version, map })) },
  },
  initial: "idle",
  states: {
    idle: {
      always: startMove,
      after: {
        nextPoll: [
          { guard: "balancer on", target: "polling" },
          { actions: builder.restart("nextPoll") },
        ],
      },
    },
    polling: {
      entry: poll,
      always: startMove,
      on: { Load: { guard: "this round", actions: collect } },
      after: { pollTimeout: { target: "idle", actions: balance } },
    },
    moving: {
      entry: [save, log("ordered", ({ move }) => move), order],
      on: { Moved: { guard: "this move", target: "idle", actions: finish } },
      after: { resend: { actions: [order, builder.restart("resend")] } },
    },
  },
});
