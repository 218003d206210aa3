/** Reads the state of Raft servers from the world, for invariants, metrics, and presets. */
import {
  EMPTY_LOG,
  nodeSelectors,
  type EventId,
  type Log,
  type NodeId,
  type NodeState,
  type StepView,
  type World,
} from "#sdk";
import type { Command, Snapshot } from "./messages.ts";
import type { RaftContext } from "./state.ts";

export const SERVER = "server";

const servers = nodeSelectors<RaftContext>(SERVER);

/**
 * `raftOf` returns a server's context, or null for a client or a crashed server. `raftBefore` returns its context
 * before a step.
 */
export const { getContext: raftOf, contextBefore: raftBefore, all: serversOf } = servers;

/** Returns a server's log, from memory while it's running and from disk while it's down. */
export function logIn(node: NodeState): Log<Command> {
  return raftOf(node)?.log ?? (node.disk["log"] as Log<Command> | undefined) ?? EMPTY_LOG;
}

const NOTHING: RaftContext["applied"] = [];

/** Returns the entries that a server applied to its state machine in this step. */
export function appliedIn(step: StepView): RaftContext["applied"] {
  const applied = raftOf(step.node)?.applied ?? NOTHING;
  return raftBefore(step)?.applied === applied ? NOTHING : applied;
}

/** Returns the ID of the event in which the step's node entered this state, or 0 if it didn't. */
export function became(step: StepView, stateName: string): EventId {
  for (const event of step.events) {
    if (
      event.type === "stateName" &&
      event.data.to === stateName &&
      event.node === step.node?.spec.id
    )
      return event.id;
  }
  return 0;
}

/** Returns the IDs of the running servers. */
export function serversUp(world: World): NodeId[] {
  return serversOf(world).flatMap(({ spec, status }) => (status === "up" ? [spec.id] : []));
}

/** Returns the running leader with the highest term, or null if there is none. */
export function leaderOf(world: World): NodeId | null {
  let found: RaftContext | null = null;
  for (const node of world.nodes) {
    const raft = node.stateName === "leader" && node.status === "up" ? raftOf(node) : null;
    if (raft && (found === null || raft.currentTerm > found.currentTerm)) found = raft;
  }
  return found?.id ?? null;
}

/**
 * Returns every value of each key that is in any server's state machine or log. Each list includes null, because a
 * server that hasn't applied a write yet can answer a read too.
 */
export function valuesPresent(world: World): ReadonlyMap<string, readonly unknown[]> {
  const found = new Map<string, Set<unknown>>();
  const add = (key: string, value: unknown) => {
    const values = found.get(key) ?? new Set<unknown>([null]);
    found.set(key, values.add(value ?? null));
  };
  for (const node of serversOf(world)) {
    const snapshot = (node.disk["snapshot"] ?? null) as Snapshot | null;
    const store = raftOf(node)?.machine.store ?? snapshot?.machine.store ?? {};
    for (const [key, value] of Object.entries(store)) add(key, value);
    for (const { command } of logIn(node).entries)
      if (command.is === "operation" && command.operation.f === "write")
        add(command.operation.key ?? "", command.operation.value);
  }
  return new Map([...found].map(([key, values]) => [key, [...values]]));
}
