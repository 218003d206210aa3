/**
 * A command handler, which doesn't store the account. For each command, it loads the events, folds them, decides, and
 * appends one event at the version that it saw. After a conflict or a timeout, it starts over. Each event names its
 * command, so the handler recognizes a repeated command.
 *
 * Without the outbox, the handler publishes the event itself, before or after the append. That's a dual write.
 */
import {
  protocol,
  MILLISECOND,
  ruleOn,
  numberOf,
  type ClientReply,
  type ClientRequest,
  type NodeId,
  type ProtocolNode,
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
  /** The current or most recent command. */
  readonly command: Omit<AccountEvent, "version"> | null;
  /** The account as of the latest load. */
  readonly account: Account;
  /** The attempt number starts at the clock's value, so that no number is reused after a crash. */
  readonly attempt: number;
  /** How many times the store has rejected the current command’s event. */
  readonly conflicts: number;
  /** Whether the current attempt leaves publishing to the outbox. */
  readonly outbox: boolean;
  /** Each client's latest refused command. It's durable because a late duplicate must be refused too. */
  readonly refused: Readonly<Record<NodeId, number>>;
}

/** How long the handler waits for the store, in local µs. */
const TIMEOUT = 600 * MILLISECOND;

const eventOf = ({ command, account }: Handler): AccountEvent => ({
  ...command!,
  version: account.version + 1,
});

const { machine, action } = protocol<Message, typeof logEvents, Handler>()({
  initialContext: ({ settings, monotonic }) => ({
    ...settings,
    command: null,
    account: NEW_ACCOUNT,
    attempt: monotonic,
    conflicts: 0,
    outbox: true,
    refused: {},
  }),
  durable: ["refused"],
  guards: {
    "invalid amount": (_, { operation }: ClientRequest) => amountOf(operation) === null,
    "already refused": ({ refused }, { from, op }: Received<ClientRequest>) =>
      op <= (refused[from] ?? 0),
    "is for this attempt": ({ attempt }, answer: Stream | Appended | Conflict) =>
      answer.attempt === attempt,
    "already done": ({ account, command }) => command!.op <= (account.done[command!.client] ?? 0),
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

type HandlerNode = ProtocolNode<Message, typeof logEvents, Handler>;

function replyToClient(node: HandlerNode, reason?: string): void {
  const { client, op } = node.context.command!;
  node.send(client, answer(op, reason));
}

const NOT_ENOUGH_MONEY = "not-enough-money";

const rejectWith = (reason: string) =>
  action((node, { op }: ClientRequest) => node.reply(answer(op, reason)));

const acceptCommand = action((node, { from, op, operation }: Received<ClientRequest>) =>
  node.assign({ command: { client: from, op, amount: amountOf(operation)! }, conflicts: 0 }),
);

const load = action((node) => {
  const attempt = node.context.attempt + 1;
  node.assign({ attempt });
  node.send(STORE, { type: "Load", attempt });
});

const countConflict = action((node) => node.assign({ conflicts: node.context.conflicts + 1 }));

const fold = action((node, { snapshot, events }: Stream) => {
  const account = events.reduce(apply, snapshot ?? NEW_ACCOUNT);
  node.assign({ account });
  node.log("folded", {
    version: account.version,
    balance: account.balance,
    events: events.length,
    snapshot: snapshot?.version ?? 0,
  });
});

const acknowledge = action((node) => replyToClient(node));

const refuse = action((node) => {
  const { refused, command, account } = node.context;
  node.assign({ refused: { ...refused, [command!.client]: command!.op } });
  node.log("refused", { balance: account.balance, amount: command!.amount });
  replyToClient(node, NOT_ENOUGH_MONEY);
});

/** Publishes the event as half of a dual write, if the outbox is off and the handler uses this write order. */
function publishIf(
  node: HandlerNode,
  order: "publish-first" | "save-first",
  event: AccountEvent,
): void {
  const { outbox, parameters } = node.context;
  if (!outbox && parameters["dual-write"] === order)
    node.send(QUEUE, { type: "Publish", events: [event] });
}

const append = action((node) => {
  const outbox = ruleOn(node.context, "outbox");
  const event = eventOf(node.context);
  node.assign({ outbox });
  publishIf(node, "publish-first", event);
  node.send(STORE, { type: "Append", attempt: node.context.attempt, event, outbox });
});

const finish = action((node, { version }: Appended) => {
  const event = eventOf(node.context);
  publishIf(node, "save-first", { ...event, version });
  const account = apply(node.context.account, event);
  const interval = numberOf(node.context.parameters["snapshots"]);
  if (interval > 0 && version % interval === 0 && version === account.version)
    node.send(STORE, { type: "Snapshot", account });
  replyToClient(node);
});

export const handler = machine({
  id: "handler",
  initial: "idle",
  states: {
    idle: {
      on: {
        ClientRequest: [
          { guard: "invalid amount", actions: rejectWith("no-amount") },
          { guard: "already refused", actions: rejectWith(NOT_ENOUGH_MONEY) },
          { target: "loading", actions: acceptCommand },
        ],
      },
    },
    loading: {
      entry: load,
      after: { patience: { target: "loading", reenter: true } },
      on: { Stream: { guard: "is for this attempt", target: "deciding", actions: fold } },
    },
    deciding: {
      always: [
        { guard: "already done", target: "idle", actions: acknowledge },
        { guard: "would overdraw", target: "idle", actions: refuse },
        { target: "appending" },
      ],
    },
    appending: {
      entry: append,
      after: { patience: "loading" },
      on: {
        Appended: { guard: "is for this attempt", target: "idle", actions: finish },
        Conflict: { guard: "is for this attempt", target: "loading", actions: countConflict },
      },
    },
  },
});
