/**
 * The master decides who is in the chain. It removes servers that have been silent for longer than a lease lasts, and adds those that
 * come back at the tail, one at a time. It never touches data. The paper replicates it with Paxos; here it is one node with a disk.
 */
import { listProtocol, SECOND, type Micros, type NodeId, type StepInput } from "#sdk";
import type { logEvents } from "./text.ts";
import {
  SERVER,
  SILENCE,
  type Chain,
  type ChainMessage,
  type ReceivedMessage,
} from "./messages.ts";

/** What the master has on disk. `joining`: a new tail that has not reported its copy yet. */
export interface Decided extends Chain {
  readonly joining: NodeId | null;
}

export interface Master extends Decided {
  /** When it last heard each server, by its monotonic clock. A restart counts as hearing all: it may just have granted leases. */
  readonly heard: Readonly<Record<NodeId, Micros>>;
}

type Heartbeat = ReceivedMessage<"Heartbeat">;

const silent = ({ chain, heard }: Master, { monotonic }: StepInput) =>
  chain.filter((id) => monotonic - heard[id]! > SILENCE);
const chainMessage = ({ epoch, chain }: Master, at: number | null = null) =>
  ({ type: "Chain", epoch, chain, at }) as const;

const { machine, assign, persist, reply, broadcast, log, restart } = listProtocol<
  Master,
  typeof logEvents,
  ChainMessage
>()({
  guards: {
    // If no server with a copy is heard, the chain stays as it is: any of them may be the first to come back.
    "some silent, a copy left": (master, step: StepInput) => {
      const gone = silent(master, step);
      const left = master.chain.filter((id) => id !== master.joining && !gone.includes(id));
      return gone.length > 0 && left.length > 0;
    },
    // It has lost its disk, and no predecessor can give it a copy.
    "head without a copy": ({ chain }, { from, complete }: Heartbeat) =>
      chain[0] === from && !complete,
    // Only a server that knows of its removal has given up its old replica.
    "knows it is out": ({ chain, epoch }, message: Heartbeat) =>
      !chain.includes(message.from) && message.epoch === epoch,
    "has its copy": ({ joining, epoch }, message: Heartbeat) =>
      message.from === joining && message.epoch === epoch && message.complete,
    "one joins": ({ joining }) => joining !== null,
    "none joins": ({ joining }) => joining === null,
  },
  delays: { check: () => SECOND / 4 },
});

const decide = <E>(next: (master: Master, event: E) => Partial<Decided>) => [
  persist(next),
  assign(next),
];
const announce = broadcast((master) => ({
  to: Object.keys(master.heard),
  message: chainMessage(master),
}));

const hear = [
  assign(({ heard }, { from, monotonic }: Heartbeat) => ({
    heard: { ...heard, [from]: monotonic },
  })),
  reply((master, { at }: Heartbeat) => chainMessage(master, at)),
];
const remove = [
  log("removed", (master, step: StepInput) => ({ servers: silent(master, step) })),
  ...decide((master, step: StepInput) => {
    const chain = master.chain.filter((id) => !silent(master, step).includes(id));
    const joining = chain.find((id) => id === master.joining) ?? null;
    return { epoch: master.epoch + 1, chain, joining };
  }),
  announce,
];
const extend = [
  log("added", (_, { from }: Heartbeat) => ({ server: from })),
  ...decide(({ epoch, chain }, { from }: Heartbeat) => ({
    epoch: epoch + 1,
    chain: [...chain, from],
    joining: from,
  })),
  announce,
];

export const masterNode = machine({
  id: "master",
  context: ({ input: { disk, members, monotonic } }) => {
    const chain = members[SERVER]!;
    const heard = Object.fromEntries(chain.map((id) => [id, monotonic]));
    return { epoch: 1, chain, joining: null, ...disk, heard };
  },
  after: {
    check: [
      { guard: "some silent, a copy left", actions: [...remove, restart("check")] },
      { actions: restart("check") },
    ],
  },
  on: {
    Heartbeat: [{ guard: "head without a copy" }, { actions: hear }],
    GetChain: { actions: reply((master, _: ReceivedMessage<"GetChain">) => chainMessage(master)) },
  },
  initial: "watching",
  states: {
    watching: {
      always: { guard: "one joins", target: "extending" },
      on: { Heartbeat: { guard: "knows it is out", actions: [...extend, ...hear] } },
    },
    extending: {
      always: { guard: "none joins", target: "watching" },
      on: {
        Heartbeat: {
          guard: "has its copy",
          actions: [...decide(() => ({ joining: null })), ...hear],
        },
      },
    },
  },
});
