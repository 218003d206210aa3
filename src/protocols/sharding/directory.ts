/**
 * The directory stores the map and tells clients which shard owns a key. It also polls the shards for their load and
 * orders one move at a time.
 */
import { protocol, ruleOn, SECOND, type NodeId, type Settings } from "#sdk";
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

/** The directory's context. `map`, `version`, and `move` are durable. */
export interface Directory extends Settings {
  readonly shards: readonly NodeId[];
  readonly map: RangeMap;
  readonly version: number;
  readonly move: Move | null;
  /** The client that requested the move, if any. */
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

const IDLE = { move: null, caller: null, hot: null };

const { machine, action, restartTimer } = protocol<ShardingMessage, typeof logEvents, Directory>()({
  initialContext({ members, settings, monotonic }) {
    const shards = members[SHARD]!;
    // Numbering rounds from the clock keeps a late report from matching a poll after a restart.
    return {
      ...settings,
      ...IDLE,
      shards,
      map: evenMap(shards),
      version: 0,
      round: monotonic,
      reports: {},
    };
  },
  durable: ["map", "version", "move"],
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
    "is the current move": ({ move }, moved: ReceivedMessage<"Moved">) =>
      moved.move.version === move?.version,
  },
  delays: { nextPoll: () => 2.5 * SECOND, pollTimeout: () => POLL_TIMEOUT, resend: () => RESEND },
});

const sendOwner = action((node, request: Request) => {
  node.reply(answer(request.op, { ok: false, leader: lookUp(node.context, request).owner }));
});

const refuse = action((node, { op }: Request) => {
  node.reply(answer(op, { ok: false, reason: "no-such-shard" }));
});

const acknowledge = action((node, { op }: Request) => node.reply(answer(op)));

const sendMap = action((node) => {
  const { version, map } = node.context;
  node.reply({ type: "Map", version, map });
});

/** Starts a client's move. For example, `move 420 s3` gives s3 key 420 and the rest of its range. */
const moveManually = action((node, request: Request) => {
  const dir = node.context;
  const { key, value } = request.operation;
  const range = { ...lookUp(dir, request), low: slotOf(key!, dir), owner: value as NodeId };
  node.assign({ move: moveOf(dir, range), caller: { to: request.from, op: request.op } });
});

const poll = action((node) => {
  const round = node.context.round + 1;
  node.assign({ round, reports: {} });
  node.send(node.context.shards, { type: "Poll", round });
});

const collect = action((node, { from, hits }: ReceivedMessage<"Load">) => {
  node.assign({ reports: { [from]: hits, ...node.context.reports } });
});

/** Ends a poll, and plans a move if that would relieve a hot shard. */
const balance = action((node) => {
  const dir = node.context;
  const hot = hotSpot(dir.map, dir.reports, ruleOn(dir, SPLIT));
  node.assign({ hot, reports: {}, move: hot?.relief ? moveOf(dir, hot.relief) : null });
  if (hot) node.log("hot", hot);
  else node.log("balanced");
});

const logOrder = action((node) => node.log("ordered", node.context.move!));

const sendOrder = action((node) => {
  const move = node.context.move!;
  node.send(move.source, { type: "Move", move });
});

const finishMove = action((node) => {
  const { map, caller } = node.context;
  const move = node.context.move!;
  node.assign({ map: assign(map, move.range), version: move.version, ...IDLE });
  node.log("moved", move);
  if (caller) node.send(caller.to, answer(caller.op));
});

const startMove = { guard: "has a move", target: "moving" } as const;

export const directoryNode = machine({
  id: "directory",
  entry: action((node) => node.persist()),
  on: {
    // A move request that arrives during another move is ignored, so the client retries it.
    ClientRequest: [
      { guard: "lookup", actions: sendOwner },
      { guard: "no such shard", actions: refuse },
      { guard: "already there", actions: acknowledge },
      { guard: "has no move", actions: moveManually },
    ],
    GetMap: { actions: sendMap },
  },
  initial: "idle",
  states: {
    idle: {
      always: startMove,
      after: {
        nextPoll: [
          { guard: "balancer on", target: "polling" },
          { actions: restartTimer("nextPoll") },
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
      entry: [logOrder, sendOrder],
      on: { Moved: { guard: "is the current move", target: "idle", actions: finishMove } },
      after: { resend: { actions: [sendOrder, restartTimer("resend")] } },
    },
  },
});
