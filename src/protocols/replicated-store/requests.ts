/** Accepts requests, starts them one at a time, and builds their responses. */
import {
  newest,
  causalContext,
  type NodeId,
  type Outcome,
  type Received,
  type Siblings,
} from "#sdk";
import type { ClientMessage, Forward, Result, StoreMessage } from "./messages.ts";
import type { Request, Coordination, ReplicaContext, Change } from "./state.ts";

/** A request from a client, or one that another replica forwarded. */
export type IncomingRequest = Received<ClientMessage | Forward>;

/** Converts either kind of incoming request to the form that a replica stores. */
export function requestOf(message: IncomingRequest): Request {
  const { from, op, key } = message;
  switch (message.type) {
    case "Read":
      return { op, key, replyTo: from, client: from, f: "read", value: null, context: {} };
    case "Write": {
      const { value, context } = message;
      return { op, key, replyTo: from, client: from, f: "write", value, context };
    }
    case "Forward": {
      const { client, f, value, context } = message;
      return { op, key, replyTo: from, client, f, value, context };
    }
  }
}

/** Returns whether this replica has already accepted the request, even before a crash. */
export function isCopy(context: ReplicaContext, message: IncomingRequest): boolean {
  const request = requestOf(message);
  return (context.asked[request.client] ?? 0) >= request.op;
}

export function accept(context: ReplicaContext, message: IncomingRequest): Change {
  const request = requestOf(message);
  return {
    asked: { ...context.asked, [request.client]: request.op },
    queue: [...context.queue, request],
  };
}

/** Makes the oldest waiting request the current operation. */
export function takeNext(context: ReplicaContext): Change {
  const request = context.queue[0]!;
  return {
    queue: context.queue.slice(1),
    current: {
      request,
      copies: { [context.id]: context.copies[request.key] ?? [] },
      versions: null,
      stored: [],
      primary: null,
    },
  };
}

interface Sent {
  readonly to: NodeId;
  readonly message: StoreMessage;
}

/** Returns the message that carries a result to the node that is waiting for it. */
export function replyTo({ client, op, replyTo: to }: Request, result: Result): Sent {
  return {
    to,
    message:
      to === client ? { type: "Reply", op, result } : { type: "ForwardReply", client, op, result },
  };
}

/** Returns a successful result, with the value that has the highest tag and any siblings. */
export function done(context: ReplicaContext, versions: Siblings): Result {
  const version = newest(versions);
  return {
    outcome: "ok",
    value: version?.value ?? null,
    tag: version?.tag ?? null,
    ...(versions.length > 1 ? { siblings: versions.map((version) => version.value) } : {}),
    context: causalContext(versions),
    coordinator: context.id,
    mode: context.mode,
  };
}

/** Returns the result of an operation that failed or whose outcome is unknown. */
export function notDone(context: ReplicaContext, outcome: Outcome, reason: string): Result {
  return {
    outcome,
    value: null,
    tag: null,
    context: {},
    coordinator: context.id,
    mode: context.mode,
    reason,
  };
}

/**
 * Returns the outcome of giving up now, in Jepsen's terms. A read fails, and so does a write that no replica was
 * asked to store. Any other write's outcome is unknown.
 */
export function outcomeWhenGivenUp(coordination: Coordination): Outcome {
  const { request, versions, primary } = coordination;
  return request.f === "write" && (versions !== null || primary !== null) ? "unknown" : "fail";
}

/** Ends the current operation and remembers its result, in case the response is lost. */
export function finish(context: ReplicaContext, result: Result): Change {
  const { request } = context.current!;
  return {
    current: null,
    answers: { ...context.answers, [request.client]: { op: request.op, result } },
    refusal: result.outcome === "ok" ? null : (result.reason ?? null),
  };
}

/** Returns a response to every pending request, so that no client is left waiting when the mode changes. */
export function answersAtSwitch(context: ReplicaContext): readonly Sent[] {
  const reason = "the store was switched over";
  const waiting = context.queue.map((request) =>
    replyTo(request, notDone(context, "fail", reason)),
  );
  if (context.current === null) return waiting;
  const outcome = outcomeWhenGivenUp(context.current);
  return [replyTo(context.current.request, notDone(context, outcome, reason)), ...waiting];
}
