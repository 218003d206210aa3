/** The adapter that every store shares: the Call contract outside, threads in front, and a lesson's protocol inside. */
import type { Boot, ClientReply, ClientRequest, NodeEvent, NodeId, Operation } from "#sdk";
import type { ServerSettings } from "../design/kinds.ts";
import type { Node } from "../parts/component.ts";
import { success, type Incoming, type Result } from "../parts/contract.ts";
import { Server } from "../parts/server.ts";
import { Mounted, type Drive, type Host, type Protocol } from "./mounted.ts";
import type { ConfirmedWrite } from "./operations.ts";

/** One request to the protocol, made on behalf of some calls. */
export interface Submitted {
  /** The request's number. A node's numbers only go up, even across a crash. */
  readonly serial: number;
  readonly calls: readonly Incoming[];
}

/** A node's claim to have the store's true contents. The lost-write checker believes the one with the highest term. */
export interface Authority {
  readonly term: number;
  /** An immutable view of the contents. */
  readonly contents: { holds(write: ConfirmedWrite): boolean };
}

/**
 * A store's node. The protocols expect each client to have one request open at a time, so the node keeps a pool of
 * sessions, and its callers need to know nothing about the protocol. A subclass logs `confirmed` for the writes that
 * it acknowledges.
 */
export abstract class Store<S extends ServerSettings> extends Server<S> implements Host<S> {
  abstract readonly protocol: Protocol<S>;
  abstract override readonly data: Drive;
  readonly inner: Mounted<S> = new Mounted(this);
  /** The open request of each busy session, by the session's client name. */
  protected readonly sessions = new Map<NodeId, Submitted>();
  private readonly idleSessions: NodeId[] = [];
  private serial: number;

  constructor(boot: Boot) {
    super(boot);
    // Start from the clock, so that a request from before a crash can't be mistaken for a new one.
    this.serial = boot.monotonic;
  }

  /** This node's claim to have the store's true contents, or null if it makes none. */
  abstract get authority(): Authority | null;

  /** Answers the calls of a request that the protocol has finished. It must not `submit`, but `afterStep` can. */
  protected abstract onAnswer(node: Node, request: Submitted, reply: ClientReply): void;

  /** Runs after the protocol has booted or handled a message, a timer, or new settings. */
  protected abstract afterStep(node: Node): void;

  override configure(node: Node): void {
    this.inner.configure(node);
    this.afterStep(node);
    super.configure(node);
  }

  override reply(node: Node, call: Incoming, result: Result): void {
    const { outcome, value, version } = result;
    super.reply(
      node,
      call,
      outcome === "ok" ? success(value, version, this.config.component) : result,
    );
  }

  receive(node: Node, event: NodeEvent): void {
    this.inner.react(node, event);
    this.afterStep(node);
  }

  onClientReply(node: Node, session: NodeId, reply: ClientReply): void {
    const request = this.sessions.get(session);
    if (request?.serial !== reply.op) return;
    this.sessions.delete(session);
    this.idleSessions.push(session);
    this.onAnswer(node, request, reply);
  }

  /** Sends the protocol a request from an idle session. The answer can come before this method returns. */
  protected submit(
    node: Node,
    calls: readonly Incoming[],
    operationFor: (serial: number) => Operation,
  ): void {
    const serial = ++this.serial;
    const from = this.idleSessions.pop() ?? `${this.config.id}/${this.sessions.size + 1}`;
    this.sessions.set(from, { serial, calls });
    this.request(node, {
      type: "ClientRequest",
      from,
      op: serial,
      operation: operationFor(serial),
    });
  }

  /** Delivers a session's request to the protocol. */
  protected request(node: Node, request: ClientRequest & { readonly from: NodeId }): void {
    this.inner.raise(node, request);
  }

  /** Frees every session, and returns the calls that were waiting. Any later answer to them is ignored. */
  protected abandonSessions(): readonly Incoming[] {
    const calls = [...this.sessions.values()].flatMap((request) => request.calls);
    this.idleSessions.push(...this.sessions.keys());
    this.sessions.clear();
    return calls;
  }
}
