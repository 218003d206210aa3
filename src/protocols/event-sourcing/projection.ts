/**
 * A projection: the balance, kept ready for reads. It fetches events from the queue ahead of need, and applies one after another at
 * the speed of the knob. Balance, version and offset go to disk in one write.
 * It skips an event whose version it has had, which takes next to no time.
 */
import { listProtocol, MILLISECOND, SECOND, numberOf, type Settings } from "#sdk";
import type { AccountEvent } from "./account.ts";
import type { logEvents } from "./text.ts";
import { QUEUE, type Batch, type Message } from "./messages.ts";

/** What is on disk. */
export interface Projected {
  readonly balance: number;
  readonly version: number;
  /** How many entries of the queue it has dealt with. */
  readonly offset: number;
}

export interface Projection extends Projected, Pick<Settings, "parameters"> {
  /** Fetched, and not yet applied. */
  readonly backlog: readonly AccountEvent[];
}

const nextOffset = ({ offset, backlog }: Projection): number => offset + backlog.length;
const isOld = ({ backlog, version }: Projection): boolean => backlog[0]!.version <= version;

const { machine, assign, log, persist, reply, restart, send } = listProtocol<
  Projection,
  typeof logEvents,
  Message
>()({
  guards: {
    "comes next": (here, { offset }: Batch) => offset === nextOffset(here),
    "has a backlog": ({ backlog }) => backlog.length > 0,
    "applied before": isOld,
  },
  delays: {
    work: (here) =>
      isOld(here) ? MILLISECOND : Math.round(SECOND / numberOf(here.parameters["speed"])),
    fetchAgain: () => 2 * SECOND,
  },
});

const fetch = send((here) => ({ to: QUEUE, message: { type: "Fetch", offset: nextOffset(here) } }));

const next = [
  assign(({ backlog, offset }) => ({ backlog: backlog.slice(1), offset: offset + 1 })),
  persist(({ balance, version, offset }) => ({ balance, version, offset })),
];

const skip = [log("skipped", ({ backlog }) => ({ version: backlog[0]!.version })), ...next];

const apply = [
  assign(({ backlog: [event], balance }) => ({
    balance: balance + event!.amount,
    version: event!.version,
  })),
  ...next,
  log("applied", ({ version, balance }) => ({ version, balance })),
];

export const projection = machine({
  id: "projection",
  context: ({ input: { settings, disk } }) => ({
    parameters: settings.parameters,
    balance: 0,
    version: 0,
    offset: 0,
    backlog: [],
    ...disk,
  }),
  initial: "idle",
  entry: fetch,
  after: { fetchAgain: { actions: [fetch, restart("fetchAgain")] } },
  on: {
    Batch: {
      guard: "comes next",
      actions: [
        assign(({ backlog }, { events }) => ({ backlog: [...backlog, ...events] })),
        fetch,
        restart("fetchAgain"),
      ],
    },
    ClientRequest: {
      actions: reply(({ balance }, { op }) => ({
        type: "ClientReply",
        op,
        ok: true,
        value: balance,
        reads: "balance",
        leader: null,
      })),
    },
  },
  states: {
    idle: { always: { guard: "has a backlog", target: "applying" } },
    applying: {
      after: {
        work: [
          { guard: "applied before", target: "idle", actions: skip },
          { target: "idle", actions: apply },
        ],
      },
    },
  },
});
