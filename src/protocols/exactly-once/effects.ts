/** Tracks what happens to each transfer by watching both the bank and its clients, which no node can do. */
import {
  defineChecks,
  type EventId,
  type NodeId,
  type Outcome,
  type StepView,
  type World,
} from "#sdk";
import type { BankMessage, Guarantee } from "./messages.ts";
import type { bankLogEvents, payerLogEvents } from "./text.ts";
import { bankOf } from "./selectors.ts";

/** One transfer, no matter how many copies of its request exist. */
export interface TransferEffects {
  readonly client: NodeId;
  readonly op: number;
  readonly to: string;
  readonly amount: string;
  /** The mode that was set when the transfer started. */
  readonly guarantee: Guarantee;
  /** The `call` event. */
  readonly call: EventId;
  /** The events in which the bank took the money from the payer. */
  readonly debits: readonly EventId[];
  readonly credits: readonly EventId[];
  /** The outcome that the client saw, or null while it's waiting. */
  readonly outcome: Outcome | null;
  /** The `return` event, or 0 while the client is waiting. */
  readonly notified: EventId;
  /** Whether the client gave up. */
  readonly abandoned: boolean;
}

/** The latest transfers of each client, the oldest first. */
export type Effects = ReadonlyMap<NodeId, readonly TransferEffects[]>;

/** How many transfers of each client are remembered. */
const REMEMBERED = 24;

/** Returns the number of times that a transfer took effect, even partly. */
export function timesDone({ debits, credits }: TransferEffects): number {
  return Math.max(debits.length, credits.length);
}

/** Returns the effects after a step, or the same object if nothing changed. */
export const afterStep = defineChecks<
  typeof bankLogEvents & typeof payerLogEvents,
  BankMessage
>().defineReducer<Effects>({
  call: (effects, { node, id, data: { op, operation } }, { settings }) =>
    withTransfer(effects, {
      client: node,
      op,
      to: operation.key ?? "",
      amount: String(operation.value),
      guarantee: settings.parameters["mode"] as Guarantee,
      call: id,
      debits: [],
      credits: [],
      outcome: null,
      notified: 0,
      abandoned: false,
    }),
  return: (effects, { node, id, data: { op, outcome } }) =>
    changed(effects, node, op, () => ({ outcome, notified: id })),
  log: {
    "gave-up": (effects, { op }, { node }) =>
      changed(effects, node, op, () => ({ abandoned: true })),
    moved: (effects, { client, op, part }, { id }) =>
      changed(effects, client, op, ({ debits, credits }) => ({
        debits: part === "credit" ? debits : [...debits, id],
        credits: part === "debit" ? credits : [...credits, id],
      })),
  },
});

/** Describes money that this step moved for a transfer that is no longer in `effects`, or returns null. */
export function missedMove(effects: Effects, { events }: StepView): string | null {
  for (const event of events) {
    if (event.type !== "log" || event.data.name !== "moved") continue;
    const { client, op } = event.data.data as Pick<TransferEffects, "client" | "op">;
    if (!effects.get(client)?.some((transfer) => transfer.op === op))
      return `${event.node} executed a transfer from ${client} so late that the check had discarded it`;
  }
  return null;
}

function withTransfer(effects: Effects, transfer: TransferEffects): Effects {
  const before = effects.get(transfer.client) ?? [];
  return new Map(effects).set(transfer.client, [...before, transfer].slice(-REMEMBERED));
}

/** Updates the client's latest transfer with this number. A client whose disk was wiped can reuse a number. */
function changed(
  effects: Effects,
  client: NodeId,
  op: number,
  change: (transfer: TransferEffects) => Partial<TransferEffects>,
): Effects {
  const before = effects.get(client) ?? [];
  const index = before.findLastIndex((entry) => entry.op === op);
  const transfer = before[index];
  if (transfer === undefined) return effects;
  return new Map(effects).set(client, before.with(index, { ...transfer, ...change(transfer) }));
}

/** Whether the transfer can no longer happen, because no copy of its request is in flight or at the bank. */
export function isOver({ client, op }: TransferEffects, world: World): boolean {
  const bank = bankOf(world);
  const is = (request: { readonly client: NodeId; readonly op: number }): boolean =>
    request.client === client && request.op === op;
  if (bank && (bank.queue.some(is) || (bank.job !== null && is(bank.job.request)))) return false;
  const from = world.node(client).index;
  for (const packet of world.packets.values())
    if (
      packet.from === from &&
      packet.fate === "arrives" &&
      (packet.message as { readonly op?: number }).op === op
    )
      return false;
  return true;
}
