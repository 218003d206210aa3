/** What a queue and a log have in common: storing messages, tracking which instances can take them, and delivering them. */
import { Mutable, type Boot, type Micros, type NodeId } from "#sdk";
import type { Alarm } from "./agenda.ts";
import type { Requester } from "./attempt.ts";
import { Caller, CALLER_HANDLERS } from "./caller.ts";
import { Component, type Handlers, type Load, type Node } from "./component.ts";
import type { NodeConfig } from "./config.ts";
import {
  failure,
  NO_VERSION,
  success,
  type Arrived,
  type Envelope,
  type Incoming,
  type Result,
  type StoredMessage,
} from "./contract.ts";
import { RecentMap } from "./recent-map.ts";
import { Route, type Target } from "./route.ts";

const REMEMBERED_KEYS = 100_000;

/** A broker's disk. */
export abstract class BrokerData extends Mutable {
  readonly broker: NodeId;
  /** When the disk was first used, on the monotonic clock. It changes if the disk is wiped. */
  readonly created: Micros;
  lastId: number;
  /** The idempotency keys of the calls that were stored. */
  readonly keys = new RecentMap<number, true>(REMEMBERED_KEYS);

  constructor(boot: Boot) {
    super();
    const { id, idBase } = boot.config as NodeConfig;
    this.broker = id;
    this.created = boot.monotonic;
    // Start from the clock, so that IDs keep increasing after the disk is wiped.
    this.lastId = idBase + boot.monotonic;
  }

  /** Lists the messages that still need an acknowledgment. It takes time in proportion to their number. */
  abstract pending(): Envelope[];
}

/**
 * How a delivery ended.
 *
 * - `acknowledged`: The instance replied with a success in time.
 * - `declined`: The instance was down or full, so it never looked at the message.
 * - `failed`: The instance reported a failure, crashed, or didn't answer in time.
 */
export type Ending = "acknowledged" | "declined" | "failed";

/** One attempt to have one instance process a message. */
export class Delivery extends Mutable implements Requester, Alarm {
  readonly call: Incoming;
  ending: Ending = "failed";

  constructor(
    private readonly broker: Broker,
    readonly target: Target,
    readonly envelope: Envelope,
  ) {
    super();
    const { id, request, operation } = envelope.message;
    this.call = {
      from: "",
      id: 0,
      request,
      operation,
      deadline: Infinity,
      idempotencyKey: id,
      minVersion: 0,
    };
  }

  idempotencyKey(): number {
    return this.call.idempotencyKey;
  }

  onResult(node: Node, { outcome, reason, failedAt }: Result): void {
    const { broker, target } = this;
    // An instance also passes on the failures of its own callees, which say nothing about its health.
    const own = failedAt === target.id ? reason : null;
    const isDown = own === "refused" || own === "not-ready";
    if (outcome === "ok") this.ending = "acknowledged";
    else if (isDown || own === "overloaded") this.ending = "declined";

    if (isDown || own === "reset") target.listed = false;
    else if (own === "timeout") target.healthy = false;
    else if (outcome !== "ok")
      // The delivery keeps its place at the instance while it waits, which limits the rate of failing calls.
      return broker.agenda.add(node, broker.config.settings.redelivery, "retry", this);
    broker.end(node, this);
  }

  ring(node: Node): void {
    this.broker.end(node, this);
  }
}

/** Returns whether an instance gets deliveries. One that is down or silent gets none until it's heard from again. */
export function isAvailable({ listed, healthy }: Target): boolean {
  return listed && healthy;
}

interface BrokerSettings {
  readonly redelivery: Micros;
}

/** A component that confirms a call once it's on disk, and then delivers it to the instances behind its wires. */
export abstract class Broker<S extends BrokerSettings = BrokerSettings> extends Component<S> {
  abstract override readonly data: BrokerData;
  readonly caller: Caller;
  private deliveries = 0;

  constructor(boot: Boot) {
    super(boot);
    this.caller = new Caller(this, boot);
  }

  /** The number of messages that are waiting for a delivery. */
  abstract get backlog(): number;

  /** Stores a message and delivers it if it can. Returns false if there is no room. */
  protected abstract store(node: Node, message: StoredMessage): boolean;

  /** Records how a delivery ended, and starts the deliveries that can follow it. */
  protected abstract settle(node: Node, delivery: Delivery): void;

  /** Starts every delivery that is possible with the instances that are available now. */
  protected abstract dispatch(node: Node): void;

  onCall(node: Node, call: Incoming): void {
    const { request, operation, idempotencyKey } = call;
    const { data } = this;
    const stored = success(null, NO_VERSION, this.config.component);
    if (data.keys.get(idempotencyKey)) return this.reply(node, call, stored);
    if (!this.store(node, { id: ++data.lastId, request, operation, storedAt: node.monotonic }))
      return this.reply(node, call, failure("backlog-full", this.config.id));
    if (idempotencyKey !== 0) data.keys.set(idempotencyKey, true);
    this.reply(node, call, stored);
  }

  override configure(node: Node): void {
    this.caller.configure(node);
    this.resume(node);
  }

  /** A removed broker keeps delivering for as long as some instance takes its messages. */
  override get isIdle(): boolean {
    return this.deliveries === 0;
  }

  override load(): Load {
    return { threads: Infinity, busy: 0, waiting: this.backlog, busyTime: 0 };
  }

  /** Reacts to a change in the available instances, unless the broker has stopped. */
  resume(node: Node): void {
    if (!this.config.removed || !this.isIdle) this.dispatch(node);
  }

  end(node: Node, delivery: Delivery): void {
    this.deliveries--;
    if (delivery.ending === "acknowledged")
      node.log("message-acknowledged", { envelope: delivery.envelope });
    this.settle(node, delivery);
  }

  protected deliver(node: Node, target: Target, envelope: Envelope): void {
    this.deliveries++;
    const route = new Route([target], [1], "round-robin", false);
    this.caller.call(node, new Delivery(this, target, envelope), route, envelope.message.operation);
  }
}

export const BROKER_HANDLERS = {
  Reply(self, node, reply: Arrived<"Reply">) {
    const target = self.caller.targets.get(reply.from);
    // Even a reply that comes too late shows that a silent instance is back.
    const isBack = target?.healthy === false && reply.result.outcome === "ok";
    if (isBack) target.healthy = true;
    CALLER_HANDLERS.Reply(self, node, reply);
    if (isBack) self.resume(node);
  },
  Reset(self, node, reset: Arrived<"Reset">) {
    const target = self.caller.targets.get(reset.from);
    if (target) target.listed = false;
    CALLER_HANDLERS.Reset(self, node, reset);
    self.resume(node);
  },
  Ready(self, node, { from }: Arrived<"Ready">) {
    const target = self.caller.targets.get(from);
    if (target === undefined || isAvailable(target)) return;
    target.listed = true;
    target.healthy = true;
    self.resume(node);
  },
} satisfies Handlers<Broker>;
