/** What a coordinator answers its client, and what it sends to those whose copies a read has shown to be old. */
import { ruleOn, type ClientReply, type Message, type NodeId, type TypedEffectParams } from "#sdk";
import type { ReadRepair, ReadResponse, Version, DynamoMessage } from "./messages.ts";
import {
  isNewer,
  READ_REPAIR,
  REMEMBERED,
  store,
  tagOf,
  type Change,
  type DynamoContext,
  type FinishedRead,
  type Operation,
} from "./state.ts";

/** What a client is told of its operation beside the value. */
function replyDetails(context: DynamoContext): Readonly<Record<string, unknown>> {
  const { need, home, strict, version, answers } = context.current!;
  return {
    tag: tagOf(version),
    coordinator: context.id,
    answered: Object.keys(answers),
    need,
    n: home.length,
    strict,
  };
}

export function answer(context: DynamoContext): TypedEffectParams<DynamoMessage>["send"] {
  const { client, op, f, key, version } = context.current!;
  const message: ClientReply = {
    type: "ClientReply",
    op,
    ok: true,
    value: version?.value ?? null,
    ...(f === "read" ? { reads: key } : {}),
    leader: null,
    about: replyDetails(context),
  };
  return { to: client, message };
}

/** Too few have answered. A read has had no effect; a write may be on some disk, and a hint will spread it. */
export function rejection(
  context: DynamoContext,
  reason: string,
): TypedEffectParams<DynamoMessage>["send"] {
  const { client, op, f } = context.current!;
  const message: ClientReply = {
    type: "ClientReply",
    op,
    ok: false,
    value: null,
    leader: null,
    reason,
    ...(f === "write" ? { unknown: true } : {}),
  };
  return { to: client, message };
}

/** Who of those that a key belongs to has shown an older copy than the read returns, the coordinator included. */
export function staleOf({ home, answers, version }: Operation): readonly NodeId[] {
  return home.filter((node) => node in answers && isNewer(tagOf(version), answers[node]!));
}

function repair(
  to: NodeId,
  key: string,
  version: Version,
): TypedEffectParams<DynamoMessage>["send"] {
  const message: ReadRepair = { type: "ReadRepair", key, version };
  return { to, message: message satisfies Message };
}

/** A node that has shown an old copy to the present read gets the new one. */
export function repairs(context: DynamoContext): TypedEffectParams<DynamoMessage>["sendEach"] {
  const current = context.current!;
  if (!ruleOn(context, READ_REPAIR)) return [];
  return staleOf(current)
    .filter((node) => node !== context.id)
    .map((node) => repair(node, current.key, current.version!));
}

/** Whether the present read shows the coordinator's own copy to be old, which takes no message to repair. */
export function repairsOwn(context: DynamoContext): boolean {
  return ruleOn(context, READ_REPAIR) && staleOf(context.current!).includes(context.id);
}

export function finishRead(context: DynamoContext): Change {
  const { client, op, key, home, version } = context.current!;
  const read: FinishedRead = { client, op, key, home, version };
  return {
    ...(repairsOwn(context) ? store(context, key, version!) : {}),
    current: null,
    finished: [...context.finished, read].slice(-REMEMBERED),
  };
}

/** What a late answer shows to be missing at its sender; null: nothing. */
export function lateRepair(
  context: DynamoContext,
  { from, client, op, key, version, standIn }: ReadResponse & { from: NodeId },
): TypedEffectParams<DynamoMessage>["send"] | null {
  const read = context.finished.find((read) => read.client === client && read.op === op);
  if (!read?.version || standIn || !ruleOn(context, READ_REPAIR)) return null;
  if (!read.home.includes(from) || !isNewer(read.version.tag, tagOf(version))) return null;
  return repair(from, key, read.version);
}
