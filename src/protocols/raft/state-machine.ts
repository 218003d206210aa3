/** The deterministic state machine that the log drives: a key-value store with client sessions (§8). */
import { isJoint, type Application, type NodeId, type Operation } from "#sdk";
import type { Answer, Command, Request, StateMachine } from "./messages.ts";

export const EMPTY_MACHINE: StateMachine = { store: {}, sessions: {} };

/** The result of applying one entry, including the answer for its client. */
export interface Applied extends Answer {
  readonly index: number;
  readonly term: number;
  readonly command: Command;
  /**
   * `done` means that the entry took effect. `duplicate` means that the request was applied before, so the answer is
   * the saved one. `late` means that the client has sent a newer request and is no longer waiting for this one.
   */
  readonly how: "done" | "duplicate" | "late";
}

/**
 * Looks up a request in its client's session. Returns `duplicate` with the saved answer if it's the client's latest
 * applied request, `late` if it's an older one, and null if it's new.
 */
export function previousResult(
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
 * Returns the request that an entry completes, if any. A change by joint consensus has two entries, and only the second
 * one completes the request.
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
 * Applies one entry, and returns the new state machine and the result. If `sessions` is true, a request that was
 * already applied has no effect (§8; Ongaro 2014, §6.3).
 */
export function applyCommand(
  machine: StateMachine,
  index: number,
  term: number,
  command: Command,
  sessions: boolean,
  application?: Application,
): { readonly machine: StateMachine; readonly applied: Applied } {
  const done = (answer: Answer): Applied => ({ index, term, command, ...answer, how: "done" });
  const request = requestOf(command);
  if (request === null) return { machine, applied: done({ value: null }) };
  if (application && command.is === "operation") {
    const { state, value } = application.apply(
      machine.state ?? application.initial,
      command.operation,
    );
    return { machine: { ...EMPTY_MACHINE, state }, applied: done({ value }) };
  }
  const { client, op } = request;
  const before = sessions ? previousResult(machine, client, op) : null;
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

/** Answers a read without a log entry. */
export function readFrom(
  machine: StateMachine,
  read: Operation,
  application?: Application,
): unknown {
  if (application) return application.apply(machine.state ?? application.initial, read).value;
  return machine.store[read.key ?? ""] ?? null;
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
