/** Hinted handoff (§4.6). A hint is a write that a node holds for a replica that hasn't acknowledged it. */
import type { Micros, NodeId, Tag } from "#sdk";
import type { Handoff, HandoffAck, WriteRequest, Outgoing } from "./messages.ts";
import {
  isNewer,
  mapHints,
  store,
  type Change,
  type DynamoContext,
  type Hint,
  type Hints,
} from "./state.ts";

export function withHint(hints: Hints, node: NodeId, key: string, hint: Hint): Hints {
  const before = hints[node]?.[key];
  if (before && !isNewer(hint.tag, before.tag)) return hints;
  return { ...hints, [node]: { ...hints[node], [key]: hint } };
}

/** Returns whether acknowledging `tag` makes the hint for this node and key unnecessary. */
export function settlesHint(
  { hints }: DynamoContext,
  node: NodeId,
  key: string,
  tag: Tag,
): boolean {
  const hint = hints[node]?.[key];
  return hint !== undefined && !isNewer(hint.tag, tag);
}

/** Deletes the hint for this node and key, unless it is newer than the acknowledged `tag`. */
export function dropHint(context: DynamoContext, node: NodeId, key: string, tag: Tag): Change {
  if (!settlesHint(context, node, key, tag)) return {};
  const { [node]: kept = {}, ...others } = context.hints;
  const { [key]: _, ...rest } = kept;
  return { hints: Object.keys(rest).length === 0 ? others : { ...others, [node]: rest } };
}

export function hasHints({ hints }: DynamoContext): boolean {
  return Object.keys(hints).length > 0;
}

/** Stores a write as a stand-in for the replica that `hint` names. */
export function takeHint(
  context: DynamoContext,
  { key, version, hint }: WriteRequest,
  monotonic: Micros,
): Change {
  const kept: Hint = { ...version, since: monotonic, overdue: true };
  return { hints: withHint(context.hints, hint!, key, kept) };
}

/** Marks hints as overdue once their replica has had time to respond, and applies any hints for this node itself. */
export function markOverdueHints(context: DynamoContext, monotonic: Micros): Change {
  const { [context.id]: own = {}, ...others } = context.hints;
  const stored = Object.entries(own).reduce<DynamoContext>(
    (at, [key, { value, tag }]) => ({ ...at, ...store(at, key, { value, tag }) }),
    context,
  );
  const hints = mapHints(others, (hint) =>
    hint.overdue || monotonic - hint.since < context.config.failover
      ? hint
      : { ...hint, overdue: true },
  );
  return { copies: stored.copies, hints };
}

/** Returns a `Handoff` message for each overdue hint. */
export function handoffs({ hints }: DynamoContext): Outgoing[] {
  return Object.entries(hints).flatMap(([to, kept]) =>
    Object.entries(kept)
      .filter(([, hint]) => hint.overdue)
      .map(([key, { value, tag }]) => ({
        to,
        message: { type: "Handoff", key, version: { value, tag } } satisfies Handoff,
      })),
  );
}

export function handoffAck({ key, version }: Handoff): HandoffAck {
  return { type: "HandoffAck", key, tag: version.tag };
}
