/**
 * A projection that keeps the balance ready for reads. It prefetches events from the queue and applies them one at a
 * time, at the rate that the `speed` parameter sets. The balance, version, and offset reach the disk in one write, so
 * it can recognize duplicates by their version and skip them.
 */
import {
  protocol,
  MILLISECOND,
  SECOND,
  numberOf,
  type ClientRequest,
  type ProtocolNode,
  type Settings,
} from "#sdk";
import type { AccountEvent } from "./account.ts";
import type { logEvents } from "./text.ts";
import { QUEUE, type Batch, type Message } from "./messages.ts";

/** The projection's durable state. */
export interface Projected {
  readonly balance: number;
  readonly version: number;
  /** The number of queue entries that the projection has applied or skipped. */
  readonly offset: number;
}

export interface Projection extends Projected, Pick<Settings, "parameters"> {
  /** The events that were fetched but not yet applied. */
  readonly backlog: readonly AccountEvent[];
}

const nextOffset = ({ offset, backlog }: Projection): number => offset + backlog.length;
const isOld = ({ backlog, version }: Projection): boolean => backlog[0]!.version <= version;

const { machine, action, restartTimer } = protocol<Message, typeof logEvents, Projection>()({
  initialContext: ({ settings: { parameters } }) => ({
    parameters,
    balance: 0,
    version: 0,
    offset: 0,
    backlog: [],
  }),
  durable: ["balance", "version", "offset"],
  writeUnchanged: true,
  guards: {
    "is the next batch": (context, { offset }: Batch) => offset === nextOffset(context),
    "has a backlog": ({ backlog }) => backlog.length > 0,
    "already applied": isOld,
  },
  delays: {
    work: (context) =>
      isOld(context) ? MILLISECOND : Math.round(SECOND / numberOf(context.parameters["speed"])),
    fetchAgain: () => 2 * SECOND,
  },
});

const fetch = action((node) =>
  node.send(QUEUE, { type: "Fetch", offset: nextOffset(node.context) }),
);
const fetchAgain = [fetch, restartTimer("fetchAgain")];

const addToBacklog = action((node, { events }: Batch) =>
  node.assign({ backlog: [...node.context.backlog, ...events] }),
);

/** Removes the first event from the backlog, and saves the new offset together with the given state. */
function advance(
  node: ProtocolNode<Message, typeof logEvents, Projection>,
  balance: number,
  version: number,
): void {
  const { backlog, offset } = node.context;
  node.assign({ balance, version, offset: offset + 1, backlog: backlog.slice(1) });
}

const skip = action((node) => {
  const { backlog, balance, version } = node.context;
  node.log("skipped", { version: backlog[0]!.version });
  advance(node, balance, version);
});

const apply = action((node) => {
  const { amount, version } = node.context.backlog[0]!;
  const balance = node.context.balance + amount;
  advance(node, balance, version);
  node.log("applied", { version, balance });
});

const answerRead = action((node, { op }: ClientRequest) => {
  const value = node.context.balance;
  node.reply({ type: "ClientReply", op, ok: true, value, reads: "balance", leader: null });
});

export const projection = machine({
  id: "projection",
  initial: "idle",
  entry: fetch,
  after: { fetchAgain: { actions: fetchAgain } },
  on: {
    Batch: { guard: "is the next batch", actions: [addToBacklog, ...fetchAgain] },
    ClientRequest: { actions: answerRead },
  },
  states: {
    idle: { always: { guard: "has a backlog", target: "applying" } },
    applying: {
      after: {
        work: [
          { guard: "already applied", target: "idle", actions: skip },
          { target: "idle", actions: apply },
        ],
      },
    },
  },
});
