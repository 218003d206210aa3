/** Checks that each event was based on all earlier ones, reaches the queue, and is reflected in the projection. */
import {
  firstEventId,
  defineChecks,
  disksSurvive,
  nodeSelectors,
  violated,
  type EventId,
  type World,
  type Violation,
} from "#sdk";
import { balanceOf, isSameCommand, type AccountEvent } from "./account.ts";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import type { Handler } from "./handler.ts";
import { HANDLER, QUEUE, STORE, VIEW, type Message } from "./messages.ts";
import type { Stored } from "./store.ts";
import { logOf, projectedIn, projectionMatches, queuedIn } from "./selectors.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();
const handlers = nodeSelectors<Handler>(HANDLER);

/** Compares the projection on disk with the log. */
function checkProjection(event: EventId, world: World): Violation | null {
  if (projectionMatches(world)) return null;
  const { version, balance } = projectedIn(world);
  const log = logOf(world);
  const fold = balanceOf(log.slice(0, version));
  const text =
    version > log.length ? verdicts.unsaved(version) : verdicts.differs(version, balance, fold);
  return violated({ ...text, nodes: [VIEW], events: [event] });
}

const projectionIsFold = defineInvariant<null>({
  ...invariantInfo.projectionIsFold,
  assumes: [disksSurvive],
  start: () => null,
  on: {
    log: { applied: (_, __, { id }, world) => checkProjection(id, world) },
    // A wiped disk changes the log without any event being applied.
    restart: (_, { id }, world) => checkProjection(id, world),
  },
});

/** The state is the trace event of the previous append. */
const noLostUpdate = defineInvariant<EventId>({
  ...invariantInfo.noLostUpdate,
  assumes: [disksSurvive],
  start: () => 0,
  on: {
    log: {
      appended(before, { version, expected }, { id }, world) {
        if (expected === version - 1) return id;
        const text = verdicts.lostUpdate(version, expected, balanceOf(logOf(world)));
        return violated({ ...text, nodes: [STORE], events: [before, id] });
      },
    },
  },
});

/** Whether an event is in the outbox, on its way to the queue, or with a handler that might still publish it. */
function isPending(event: AccountEvent, world: World): boolean {
  const has = (events: readonly AccountEvent[] = []) =>
    events.some((entry) => isSameCommand(entry, event));
  if (has((world.node(STORE).disk as Partial<Stored>).outbox)) return true;
  const sent = [...[...world.packets.values()].map(({ message }) => message), ...world.arriving()];
  return (
    (sent as Message[]).some((message) => message.type === "Publish" && has(message.events)) ||
    handlers
      .all(world)
      .some(
        (node) =>
          node.stateName === "appending" &&
          isSameCommand(handlers.getContext(node)!.command!, event),
      )
  );
}

/** The state lists the events that are saved but aren't in the queue yet. */
const savedIsPublished = defineInvariant<readonly (AccountEvent & { readonly saved: EventId })[]>({
  ...invariantInfo.savedIsPublished,
  assumes: [disksSurvive],
  start: () => [],
  on: {
    log: {
      appended: (open, _, { id }, world) => [...open, { ...logOf(world).at(-1)!, saved: id }],
    },
    // A wiped queue loses events that have already been checked.
    restart: (open, { id, node, data }, world) =>
      node === QUEUE && data.wiped ? logOf(world).map((event) => ({ ...event, saved: id })) : open,
  },
  step(open, step, world) {
    if (open.length === 0) return open;
    const gone = open.filter((event) => !isPending(event, world));
    const lost = gone.find(
      (event) => !queuedIn(world).findLast((entry) => isSameCommand(entry, event)),
    );
    if (!lost) return gone.length === 0 ? open : open.filter((event) => !gone.includes(event));
    const events = [lost.saved, firstEventId(step)];
    return violated({ ...verdicts.unpublished(lost.version), nodes: [STORE, QUEUE], events });
  },
});

export const invariants = [projectionIsFold, noLostUpdate, savedIsPublished];
