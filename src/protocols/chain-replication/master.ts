/**
 * The master decides which servers are in the chain. It removes servers that have been silent for longer than a lease
 * lasts, and adds returning servers at the tail, one at a time. It never handles data. The paper replicates it with
 * Paxos, but here it's one node with a disk.
 */
import { protocol, SECOND, type Micros, type NodeId, type StepInput } from "#sdk";
import type { logEvents } from "./text.ts";
import {
  SERVER,
  SILENCE,
  type Chain,
  type ChainMessage,
  type ReceivedMessage,
} from "./messages.ts";

/** The master's durable state. `joining` is a new tail that hasn't reported having its copy yet. */
export interface Decided extends Chain {
  readonly joining: NodeId | null;
}

export interface Master extends Decided {
  /**
   * When each server's last heartbeat arrived, in µs on the monotonic clock. A restart resets these to the present,
   * because the master may have just granted leases.
   */
  readonly heard: Readonly<Record<NodeId, Micros>>;
}

type Heartbeat = ReceivedMessage<"Heartbeat">;

const silent = ({ chain, heard }: Master, { monotonic }: Pick<StepInput, "monotonic">) =>
  chain.filter((id) => monotonic - heard[id]! > SILENCE);
const chainMessage = ({ epoch, chain }: Master, at: number | null = null) =>
  ({ type: "Chain", epoch, chain, at }) as const;

const { machine, action, restartTimer } = protocol<ChainMessage, typeof logEvents, Master>()({
  initialContext: ({ members, monotonic }) => {
    const chain = members[SERVER]!;
    const heard = Object.fromEntries(chain.map((id) => [id, monotonic]));
    return { epoch: 1, chain, joining: null, heard };
  },
  durable: ["epoch", "chain", "joining"],
  writeUnchanged: true,
  guards: {
    // If every server with a copy is silent, the chain stays unchanged, because any of them could return first.
    "some silent, a copy left": (master, step: StepInput) => {
      const gone = silent(master, step);
      const left = master.chain.filter((id) => id !== master.joining && !gone.includes(id));
      return gone.length > 0 && left.length > 0;
    },
    // A head that lost its disk has no predecessor to copy from.
    "head without a copy": ({ chain }, { from, complete }: Heartbeat) =>
      chain[0] === from && !complete,
    // A server discards its old copy only after it learns that it was removed.
    "knows it was removed": ({ chain, epoch }, message: Heartbeat) =>
      !chain.includes(message.from) && message.epoch === epoch,
    "has its copy": ({ joining, epoch }, message: Heartbeat) =>
      message.from === joining && message.epoch === epoch && message.complete,
    "a server is joining": ({ joining }) => joining !== null,
    "no server is joining": ({ joining }) => joining === null,
  },
  delays: { check: () => SECOND / 4 },
});

const grantLease = action((node, { from, at }: Heartbeat) => {
  node.assign({ heard: { ...node.context.heard, [from]: node.monotonic } });
  node.reply(chainMessage(node.context, at));
});

const logRemoval = action((node) => node.log("removed", { servers: silent(node.context, node) }));
const removeSilent = action((node) => {
  const { epoch, joining, heard } = node.context;
  const servers = silent(node.context, node);
  const chain = node.context.chain.filter((id) => !servers.includes(id));
  node.assign({ epoch: epoch + 1, chain, joining: chain.find((id) => id === joining) ?? null });
  node.send(Object.keys(heard), chainMessage(node.context));
});

const logAddition = action((node, { from }: Heartbeat) => node.log("added", { server: from }));
const extend = action((node, { from }: Heartbeat) => {
  const { epoch, chain, heard } = node.context;
  node.assign({ epoch: epoch + 1, chain: [...chain, from], joining: from });
  node.send(Object.keys(heard), chainMessage(node.context));
});

const finishJoin = action((node) => node.assign({ joining: null }));
const sendChain = action((node) => node.reply(chainMessage(node.context)));

export const masterNode = machine({
  id: "master",
  after: {
    check: [
      {
        guard: "some silent, a copy left",
        actions: [logRemoval, removeSilent, restartTimer("check")],
      },
      { actions: restartTimer("check") },
    ],
  },
  on: {
    Heartbeat: [{ guard: "head without a copy" }, { actions: grantLease }],
    GetChain: { actions: sendChain },
  },
  initial: "watching",
  states: {
    watching: {
      always: { guard: "a server is joining", target: "extending" },
      on: {
        Heartbeat: { guard: "knows it was removed", actions: [logAddition, extend, grantLease] },
      },
    },
    extending: {
      always: { guard: "no server is joining", target: "watching" },
      on: {
        Heartbeat: {
          guard: "has its copy",
          actions: [finishJoin, grantLease],
        },
      },
    },
  },
});
