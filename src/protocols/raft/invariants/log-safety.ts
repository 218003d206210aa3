/** The invariants of Raft's logs (Ongaro & Ousterhout 2014, Figure 3). */
import {
  firstEventId,
  defineChecks,
  disksSurvive,
  entryAt,
  lastIndex,
  nodeSelectors,
  termAt,
  violated,
  type ClientContext,
  type EventId,
  type Log,
  type NodeId,
  type Violation,
  type World,
  type WrongAnswer,
} from "#sdk";
import { invariantInfo, verdicts } from "../text.ts";
import type { Command } from "../messages.ts";
import type { RaftContext } from "../state.ts";
import { appliedIn, became, logIn, raftBefore, raftOf, SERVER, serversOf } from "../selectors.ts";

const { defineInvariant } = defineChecks();

/**
 * Returns whether two commands are equal. Messages carry entries by reference, so the identity check almost always
 * decides.
 */
function sameCommand(a: Command, b: Command): boolean {
  return a === b || textOf(a) === textOf(b);
}

/**
 * Caches each command's JSON. Preloaded logs contain separate copies of equal entries, which are compared at every
 * step.
 */
const texts = new WeakMap<Command, string>();

function textOf(command: Command): string {
  let text = texts.get(command);
  if (text === undefined) texts.set(command, (text = JSON.stringify(command)));
  return text;
}

/**
 * An append-only list whose array is shared by all of an invariant's states in one run. Each state has its own length.
 * If another branch has already appended to the array, `put` copies it first.
 */
interface AppendOnlyList<T> {
  readonly items: (T | undefined)[];
  readonly length: number;
}

function put<T>({ items, length }: AppendOnlyList<T>, at: number, item: T): AppendOnlyList<T> {
  const own = items.length === length ? items : items.slice(0, length);
  while (own.length < at) own.push(undefined);
  own.push(item);
  return { items: own, length: own.length };
}

function at<T>({ items, length }: AppendOnlyList<T>, index: number): T | undefined {
  return index < length ? items[index] : undefined;
}

// ── State Machine Safety ──────────────────────────────────────────────────────────────────────────────────────

interface AppliedEntry {
  readonly term: number;
  readonly command: Command;
  readonly node: NodeId;
  readonly event: EventId;
}

/** State Machine Safety (Figure 3): no two servers ever apply different entries at the same index. */
export const stateMachineSafety = defineInvariant<AppendOnlyList<AppliedEntry>>({
  ...invariantInfo.stateMachineSafety,
  assumes: [disksSurvive],
  start: () => ({ items: [undefined], length: 1 }),
  step(before, step) {
    let entries = before;
    for (const { index, term, command } of appliedIn(step)) {
      const node = step.node!.spec.id;
      const event = firstEventId(step);
      const first = at(entries, index);
      if (first === undefined) {
        if (index >= entries.length) entries = put(entries, index, { term, command, node, event });
      } else if (first.term !== term || !sameCommand(first.command, command))
        return violated({
          ...verdicts.appliedDifferently(node, index, first, term),
          nodes: [first.node, node],
          events: [first.event, event],
        });
    }
    return entries;
  },
});

// ── Leader Completeness ───────────────────────────────────────────────────────────────────────────────────────

interface CommittedEntry {
  readonly term: number;
  readonly command: Command;
  /** `by` is the leader that committed the entry, and `in` is that leader's term. */
  readonly by: NodeId;
  readonly in: number;
  readonly event: EventId;
}

/**
 * Leader Completeness (Figure 3): an entry that is committed in one term is in the log of every leader of a later term.
 */
export const leaderCompleteness = defineInvariant<AppendOnlyList<CommittedEntry>>({
  ...invariantInfo.leaderCompleteness,
  assumes: [disksSurvive],
  start: () => ({ items: [undefined], length: 1 }),
  step(before, step, world) {
    const raft = step.node?.stateName === "leader" ? raftOf(step.node) : null;
    if (!raft) return before;
    const elected = became(step, "leader");
    const violation = elected === 0 ? null : findMissingEntry(before, raft, elected, world);
    if (violation) return violation;
    let entries = before;
    const by = { by: raft.id, in: raft.currentTerm, event: firstEventId(step) };
    for (const { index, term, command } of appliedIn(step))
      if (index >= entries.length) entries = put(entries, index, { term, command, ...by });
    return entries;
  },
});

/** Returns a violation if a new leader lacks an entry that was committed in an earlier term, or null otherwise. */
function findMissingEntry(
  entries: AppendOnlyList<CommittedEntry>,
  { id, currentTerm: leading, log }: RaftContext,
  elected: EventId,
  world: World,
): Violation | null {
  for (let index = entries.length - 1; index > log.baseIndex; index--) {
    const entry = at(entries, index);
    const own = termAt(log, index);
    if (!entry || entry.in >= leading || own === entry.term) continue;
    const held = own === null ? "nothing" : `an entry of term ${own}`;
    return violated({
      ...verdicts.committedEntryMissing(id, index, leading, entry, held),
      nodes: [id, entry.by],
      events: [entry.event, elected],
      wrongAnswers: lostWrites(entries, log, world),
    });
  }
  return null;
}

const clients = nodeSelectors<ClientContext>("client");

/** Returns the committed writes that a new leader's log lacks, except for those that a client can still retry. */
function lostWrites(
  entries: AppendOnlyList<CommittedEntry>,
  log: Log<Command>,
  world: World,
): WrongAnswer[] {
  const lost: WrongAnswer[] = [];
  for (let index = log.baseIndex + 1; index < entries.length; index++) {
    const entry = at(entries, index);
    if (entry?.command.is !== "operation" || termAt(log, index) === entry.term) continue;
    const { client, op, operation } = entry.command;
    // The entries of a preloaded log have no real client.
    const sender = world.nodes.find(({ spec }) => spec.id === client);
    if (!sender) continue;
    const waiting = sender.stateName !== "idle" && clients.getContext(sender)?.op === op;
    // A retry may have put the same request at another index.
    const kept = log.entries.some(({ command }) => sameCommand(command, entry.command));
    if (operation.f !== "read" && !waiting && !kept) lost.push({ client, op, note: "lost" });
  }
  return lost;
}

// ── Log Matching ──────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Log Matching (Figure 3): if two logs have an entry with the same index and term, they're identical up to that entry.
 */
export const logMatching = defineInvariant<null>({
  ...invariantInfo.logMatching,
  assumes: [disksSurvive],
  start: () => null,
  step(_, step, world) {
    const { node } = step;
    if (node?.spec.kind !== SERVER) return null;
    const log = logIn(node);
    const before = raftBefore(step)?.log;
    if (before === log || (before === undefined && log === node.disk["log"])) return null;
    const mismatch = firstMismatch(world, node.spec.id, log);
    if (!mismatch) return null;
    const { other, index, agreed, term } = mismatch;
    return violated({
      ...verdicts.logsDiffer(node.spec.id, other, agreed, index, term),
      nodes: [node.spec.id, other],
      events: [firstEventId(step)],
    });
  },
});

function firstMismatch(world: World, id: NodeId, log: Log<Command>) {
  for (const node of serversOf(world)) {
    if (node.spec.id === id) continue;
    const theirs = logIn(node);
    let agreed = 0;
    const bottom = Math.max(log.baseIndex, theirs.baseIndex);
    for (let i = Math.min(lastIndex(log), lastIndex(theirs)); i > bottom; i--) {
      const mine = entryAt(log, i)!;
      const other = entryAt(theirs, i)!;
      const equal =
        mine === other || (mine.term === other.term && sameCommand(mine.command, other.command));
      if (equal) agreed ||= i;
      else if (agreed > 0 || mine.term === other.term)
        return {
          other: node.spec.id,
          index: i,
          agreed: agreed || i,
          term: termAt(log, agreed || i) ?? 0,
        };
    }
  }
  return null;
}

// ── Leader Append-Only ────────────────────────────────────────────────────────────────────────────────────────

/** Leader Append-Only (Figure 3): a leader never overwrites or deletes entries in its log. */
export const leaderAppendOnly = defineInvariant<null>({
  ...invariantInfo.leaderAppendOnly,
  start: () => null,
  step(_, step) {
    const [before, after] = [raftBefore(step), raftOf(step.node)];
    if (step.node?.stateName !== "leader" || !after || !before || before.log === after.log)
      return null;
    const last = lastIndex(before.log);
    const kept =
      last <= after.log.baseIndex || entryAt(after.log, last) === entryAt(before.log, last);
    if (kept || became(step, "leader") !== 0) return null;
    return violated({
      ...verdicts.entryRemoved(after, last),
      nodes: [after.id],
      events: [firstEventId(step)],
    });
  },
});
