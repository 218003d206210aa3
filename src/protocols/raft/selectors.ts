/** Raft servers as an onlooker sees them: for what is checked of them, and for set-ups that begin at a present state. */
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

/** What a server has in memory; null of clients, and while it is down. Of a step: what it had before. */
export const { getContext: raftOf, contextBefore: raftBefore, all: serversOf } = servers;

/** A server's log: in memory while it runs, on disk while it is down. */
export function logIn(node: NodeState): Log<Command> {
  return raftOf(node)?.log ?? (node.disk["log"] as Log<Command> | undefined) ?? EMPTY_LOG;
}

const NOTHING: RaftContext["applied"] = [];

/** What a server has applied to its state machine in a step. */
export function appliedIn(step: StepView): RaftContext["applied"] {
  const applied = raftOf(step.node)?.applied ?? NOTHING;
  return raftBefore(step)?.applied === applied ? NOTHING : applied;
}

/** The trace event of this step by which the node's mode became `mode`; 0 when it did not. */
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

/** The servers that run. */
export function serversUp(world: World): NodeId[] {
  return serversOf(world).flatMap(({ spec, status }) => (status === "up" ? [spec.id] : []));
}

/** The leader of the latest term among the servers that run; null when there is none. */
export function leaderOf(world: World): NodeId | null {
  let found: RaftContext | null = null;
  for (const node of world.nodes) {
    const raft = node.stateName === "leader" && node.status === "up" ? raftOf(node) : null;
    if (raft && (found === null || raft.currentTerm > found.currentTerm)) found = raft;
  }
  return found?.id ?? null;
}

/**
 * Every value of each key that is anywhere in the cluster, in a state machine or in a log; null among them, since a server
 * that has nothing yet may answer, too.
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
