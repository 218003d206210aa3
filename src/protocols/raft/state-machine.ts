/** What a Raft log is replicated for: a deterministic state machine, here a key-value store with client sessions (§8). */
import { isJoint, type NodeId } from "#sdk";
import type { Answer, Command, Request, StateMachine } from "./messages.ts";

export const EMPTY_MACHINE: StateMachine = { store: {}, sessions: {} };

/** What applying one entry came to, with the answer to the client that asked. */
export interface Applied extends Answer {
  readonly index: number;
  readonly term: number;
  readonly command: Command;
  /**
   * `done`: it had its effect. `duplicate`: it had been done before, and the answer is the old one. `late`: its client
   * has gone on since, so that nobody waits for it.
   */
  readonly how: "done" | "duplicate" | "late";
}

/** A request that was decided before, with its answer; `late` when its client has gone on; null when it is new. */
export function decidedBefore(
  machine: StateMachine,
  client: NodeId,
  op: number,
): ({ readonly how: "duplicate" | "late" } & Answer) | null {
  const session = machine.sessions[client];
  if (session === undefined || op > session.op) return null;
  if (op < session.op) return { how: "late", value: null };
  const { op: _op, ...answer } = session;
  return { how: "duplicate", ...answer };
}

/**
 * The request that an entry decides; null when there is none. A change of members by joint consensus is decided by the
 * second of its two entries, when the new configuration alone is committed.
 */
export function requestOf(command: Command): Request | null {
  switch (command.is) {
    case "noop":
      return null;
    case "configuration":
      return isJoint(command.configuration) ? null : command.request;
    default:
      return command;
  }
}

/**
 * The state machine after one entry more, and what that came to. A request that was done before is not done again
 * (§8; Ongaro 2014 §6.3), unless `sessions` are off.
 */
export function applyCommand(
  machine: StateMachine,
  index: number,
  term: number,
  command: Command,
  sessions: boolean,
): { readonly machine: StateMachine; readonly applied: Applied } {
  const done = (answer: Answer): Applied => ({ index, term, command, ...answer, how: "done" });
  const request = requestOf(command);
  if (request === null) return { machine, applied: done({ value: null }) };
  const { client, op } = request;
  const before = sessions ? decidedBefore(machine, client, op) : null;
  if (before) return { machine, applied: { index, term, command, ...before } };
  const answer = answerTo(machine, command);
  return {
    machine: {
      store: storeAfter(machine, command),
      sessions: { ...machine.sessions, [client]: { op, ...answer } },
    },
    applied: done(answer),
  };
}

function answerTo({ store }: StateMachine, command: Command): Answer {
  switch (command.is) {
    case "noop":
      return { value: null };
    case "operation": {
      const { f, key = "", value = null } = command.operation;
      return { value: f === "write" ? value : (store[key] ?? null) };
    }
    case "configuration":
      return { value: command.configuration.voters.join(" ") };
    case "answer": {
      const { value, refusal } = command;
      return refusal === undefined ? { value } : { value, refusal };
    }
  }
}

function storeAfter({ store }: StateMachine, command: Command): StateMachine["store"] {
  if (command.is !== "operation" || command.operation.f !== "write") return store;
  const { key = "", value = null } = command.operation;
  return { ...store, [key]: value };
}
