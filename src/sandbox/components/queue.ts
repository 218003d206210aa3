import type { Boot, NodeId } from "#sdk";
import type { SettingsOf } from "../design/kinds.ts";
import {
  Broker,
  BROKER_HANDLERS,
  BrokerData,
  isAvailable,
  type Delivery,
} from "../parts/broker.ts";
import { componentMachine, type Node } from "../parts/component.ts";
import type { Envelope, StoredMessage } from "../parts/contract.ts";
import { Fifo } from "../parts/fifo.ts";
import type { Target } from "../parts/route.ts";

export class QueueData extends BrokerData {
  /** The jobs that have never been delivered, oldest first. */
  readonly fresh = new Fifo<Envelope>();
  /** The jobs that have been delivered but not acknowledged, by ID and oldest first. */
  readonly taken = new Map<number, { readonly envelope: Envelope; readonly failures: number }>();
  deadLetters = 0;

  get size(): number {
    return this.fresh.length + this.taken.size;
  }

  pending(): Envelope[] {
    return [
      ...[...this.taken.values()].map(({ envelope }) => envelope),
      ...Array.from({ length: this.fresh.length }, (_, i) => this.fresh.at(i)!),
    ];
  }
}

/** A work queue with competing consumers and at-least-once delivery. */
export class Queue extends Broker<SettingsOf<"queue">> {
  override readonly data: QueueData;
  /** The taken jobs that need another delivery, oldest first. After a crash, all of them do. */
  private readonly returned: Envelope[];
  /** The number of deliveries at each instance. */
  private readonly inFlight = new Map<NodeId, number>();
  /** The instances behind all wires, and the index of the one that got the latest job. */
  private instances: Target[] = [];
  private turn = -1;

  constructor(boot: Boot) {
    super(boot);
    this.data = (boot.disk["data"] as QueueData | undefined) ?? new QueueData(boot);
    this.returned = [...this.data.taken.values()].map(({ envelope }) => envelope);
  }

  get backlog(): number {
    return this.returned.length + this.data.fresh.length;
  }

  protected store(node: Node, message: StoredMessage): boolean {
    const { id, settings } = this.config;
    if (this.data.size >= settings.capacity) return false;
    this.data.fresh.push({ broker: id, group: null, partition: null, message });
    this.deliverBacklog(node);
    return true;
  }

  protected settle(node: Node, { target, envelope, ending }: Delivery): void {
    const { data, returned } = this;
    const { id } = envelope.message;
    this.countAt(target, -1);
    const failures = data.taken.get(id)!.failures + (ending === "failed" ? 1 : 0);
    if (ending === "acknowledged") data.taken.delete(id);
    else if (ending === "failed" && failures >= this.config.settings.deliveries) {
      data.taken.delete(id);
      data.deadLetters++;
      node.log("dead-lettered", { envelope });
    } else {
      data.taken.set(id, { envelope, failures });
      returned.splice(returned.findLastIndex(({ message }) => message.id < id) + 1, 0, envelope);
    }
    this.deliverBacklog(node);
  }

  protected dispatch(node: Node): void {
    this.instances = this.caller.channels.flatMap(({ targets }) => targets);
    this.deliverBacklog(node);
  }

  private deliverBacklog(node: Node): void {
    while (this.backlog > 0) {
      const target = this.nextInstance();
      if (target === null) return;
      this.countAt(target, 1);
      this.deliver(node, target, this.returned.shift() ?? this.takeFresh());
    }
  }

  private takeFresh(): Envelope {
    const envelope = this.data.fresh.shift()!;
    this.data.taken.set(envelope.message.id, { envelope, failures: 0 });
    return envelope;
  }

  /** Returns the next instance in turn that has room for a job, or null if none has. */
  private nextInstance(): Target | null {
    const { instances } = this;
    for (let i = 1; i <= instances.length; i++) {
      const index = (this.turn + i) % instances.length;
      const target = instances[index]!;
      const { prefetch } = target.channel.config.settings;
      if (!isAvailable(target) || (this.inFlight.get(target.id) ?? 0) >= prefetch) continue;
      this.turn = index;
      return target;
    }
    return null;
  }

  private countAt({ id }: Target, change: number): void {
    this.inFlight.set(id, (this.inFlight.get(id) ?? 0) + change);
  }
}

export const queue = componentMachine<Queue>("queue", (boot) => new Queue(boot), BROKER_HANDLERS);
