/**
 * A command handler. It keeps no account: for each command it loads the events, folds them, decides, and appends one event at the
 * version that it has seen. After a conflict or a timeout it begins again. The events name their commands, so one that is repeated
 * is recognised.
 *
 * Without the outbox it publishes the event itself, before or after the append: a dual write.
 */
import {
  listProtocol,
  MILLISECOND,
  ruleOn,
  numberOf,
  type Boot,
  type ClientReply,
  type ClientRequest,
  type NodeId,
  type Received,
  type Settings,
} from "#sdk";
import { amountOf, apply, NEW_ACCOUNT, type Account, type AccountEvent } from "./account.ts";
import type { logEvents } from "./text.ts";
import {
  QUEUE,
  STORE,
  type Appended,
  type Conflict,
  type Message,
  type Stream,
} from "./messages.ts";

export interface Handler extends Settings {
  /** The command that it handles, or has handled last. */
  readonly command: Omit<AccountEvent, "version"> | null;
  /** The account as it has loaded it. */
  readonly account: Account;
  /** It begins at the clock's value, so that no number is used again after a crash. */
  readonly attempt: number;
  /** How often the store has rejected the current command’s event. */
  readonly conflicts: number;
  /** Whether the present attempt leaves publishing to the outbox. */
  readonly outbox: boolean;
  /** On disk: each client's latest command that it has refused. A late copy must be refused, too. */
  readonly refused: Readonly<Record<NodeId, number>>;
}

/** How long it waits for the store, in local µs. */
const TIMEOUT = 600 * MILLISECOND;

function start({ settings, disk, monotonic }: Boot): Handler {
  const refused = (disk["refused"] as Handler["refused"] | undefined) ?? {};
  return {
    ...settings,
    command: null,
    account: NEW_ACCOUNT,
    attempt: monotonic,
    conflicts: 0,
    outbox: true,
    refused,
  };
}

const eventOf = ({ command, account }: Handler): AccountEvent => ({
  ...command!,
  version: account.version + 1,
});

const { machine, assign, log, persist, reply, send } = listProtocol<
  Handler,
  typeof logEvents,
  Message
>()({
  guards: {
    "names no amount": (_, { operation }: ClientRequest) => amountOf(operation) === null,
    "refused before": ({ refused }, { from, op }: Received<ClientRequest>) =>
      op <= (refused[from] ?? 0),
    "is awaited": ({ attempt }, answer: Stream | Appended | Conflict) => answer.attempt === attempt,
    "done before": ({ account, command }) => command!.op <= (account.done[command!.client] ?? 0),
    "would overdraw": ({ account, command }) =>
      command!.amount < 0 && account.balance + command!.amount < 0,
  },
  delays: { patience: () => TIMEOUT },
});

const answer = (op: number, reason?: string): ClientReply => ({
  type: "ClientReply",
  op,
  ok: reason === undefined,
  value: null,
  leader: null,
  ...(reason !== undefined && { reason }),
});
const replyToClient = (reason?: string) =>
  send(({ command }) => ({ to: command!.client, message: answer(command!.op, reason) }));

const TOO_LITTLE = "not-enough-money";

const take = assign((_, { from, op, operation }: Received<ClientRequest>) => ({
  command: { client: from, op, amount: amountOf(operation)! },
  conflicts: 0,
}));

const countConflict = assign(({ conflicts }) => ({ conflicts: conflicts + 1 }));

const fold = [
  assign((_, { snapshot, events }: Stream) => ({
    account: events.reduce(apply, snapshot ?? NEW_ACCOUNT),
  })),
  log("folded", ({ account }, { snapshot, events }: Stream) => ({
    version: account.version,
    balance: account.balance,
    events: events.length,
    snapshot: snapshot?.version ?? 0,
  })),
];

const refuse = [
  assign(({ refused, command }) => ({ refused: { ...refused, [command!.client]: command!.op } })),
  persist(({ refused }) => ({ refused })),
  log("refused", ({ account, command }) => ({
    balance: account.balance,
    amount: command!.amount,
  })),
  replyToClient(TOO_LITTLE),
];

/** The other half of a dual write, if this is its moment. */
function publish(here: Handler, event: AccountEvent, first: boolean) {
  if (here.outbox || first !== (here.parameters["dual-write"] === "publish-first")) return null;
  return { to: QUEUE, message: { type: "Publish", events: [event] } } as const;
}

const append = [
  assign((here) => ({ outbox: ruleOn(here, "outbox") })),
  send((here) => publish(here, eventOf(here), true)),
  send((here) => ({
    to: STORE,
    message: { type: "Append", attempt: here.attempt, event: eventOf(here), outbox: here.outbox },
  })),
];

const finish = [
  send((here, { version }: Appended) => publish(here, { ...eventOf(here), version }, false)),
  send((here, { version }: Appended) => {
    const account = apply(here.account, eventOf(here));
    const every = numberOf(here.parameters["snapshots"]);
    const isDue = every > 0 && version % every === 0 && version === account.version;
    return isDue ? { to: STORE, message: { type: "Snapshot", account } } : null;
  }),
  replyToClient(),
];

export const handler = machine({
  id: "handler",
  context: ({ input }) => start(input),
  initial: "idle",
  states: {
    idle: {
      on: {
        ClientRequest: [
          { guard: "names no amount", actions: reply((_, { op }) => answer(op, "no-amount")) },
          { guard: "refused before", actions: reply((_, { op }) => answer(op, TOO_LITTLE)) },
          { target: "loading", actions: take },
        ],
      },
    },
    loading: {
      entry: [
        assign(({ attempt }) => ({ attempt: attempt + 1 })),
        send(({ attempt }) => ({ to: STORE, message: { type: "Load", attempt } })),
      ],
      after: { patience: { target: "loading", reenter: true } },
      on: { Stream: { guard: "is awaited", target: "deciding", actions: fold } },
    },
    deciding: {
      always: [
        { guard: "done before", target: "idle", actions: replyToClient() },
        { guard: "would overdraw", target: "idle", actions: refuse },
        { target: "appending" },
      ],
    },
    appending: {
      entry: append,
      after: { patience: "loading" },
      on: {
        Appended: { guard: "is awaited", target: "idle", actions: finish },
        Conflict: { guard: "is awaited", target: "loading", actions: countConflict },
      },
    },
  },
});
