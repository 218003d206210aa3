import { fingerprint, mix, Mutable, type Boot } from "#sdk";
import { balanced } from "../../protocols/publish-subscribe/group.ts";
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

class Partition extends Mutable {
  readonly messages = new Fifo<StoredMessage>();
  /** The offset of the oldest message that is still kept. */
  first = 0;
  /** The offset that each group reads next. A group that is no longer wired keeps its place. */
  readonly offsets = new Map<string, number>();

  /** The offset that the next message will get. */
  get end(): number {
    return this.first + this.messages.length;
  }

  /** Returns the offset of a group's oldest unacknowledged message. For null, it's the oldest that no group has read. */
  offsetOf(group: string | null): number {
    return group === null
      ? Math.max(this.first, ...this.offsets.values())
      : Math.max(this.first, this.offsets.get(group) ?? 0);
  }
}

export class LogData extends BrokerData {
  readonly partitions: readonly Partition[];
  /** The names of the groups that are wired to the log. Without any, it holds null, which stands for a future group. */
  readers: readonly (string | null)[] = [null];

  constructor(boot: Boot, partitions: number) {
    super(boot);
    this.partitions = Array.from({ length: partitions }, () => new Partition());
  }

  /** Returns the number of kept messages that a group hasn't acknowledged. */
  lagOf(group: string | null): number {
    return this.partitions.reduce((sum, one) => sum + one.end - one.offsetOf(group), 0);
  }

  envelopeAt(group: string | null, partition: number, offset: number): Envelope {
    const { messages, first } = this.partitions[partition]!;
    return { broker: this.broker, group, partition, message: messages.at(offset - first)! };
  }

  pending(): Envelope[] {
    return this.readers.flatMap((group) =>
      this.partitions.flatMap((partition, p) => {
        const from = partition.offsetOf(group);
        return Array.from({ length: partition.end - from }, (_, i) =>
          this.envelopeAt(group, p, from + i),
        );
      }),
    );
  }
}

/** What the log keeps in memory about a consumer group. */
class Group extends Mutable {
  /** The available instances when the partitions were last assigned. */
  members: Target[] = [];
  /** Each partition's owner. It's empty while the group has no members. */
  owners: Target[] = [];
  /** The offset that is being delivered, by partition. A new owner waits for that delivery to end. */
  readonly inFlight = new Map<number, number>();

  constructor(readonly name: string) {
    super();
  }
}

/** A partitioned log in the style of Kafka. Each wire is a consumer group, which commits after every message. */
export class Log extends Broker<SettingsOf<"log">> {
  override readonly data: LogData;
  /** Every group that has been wired since the log booted, by name. */
  private readonly groups = new Map<string, Group>();

  constructor(boot: Boot) {
    super(boot);
    this.data =
      (boot.disk["data"] as LogData | undefined) ??
      new LogData(boot, this.config.settings.partitions);
  }

  /** The backlog of the group that is furthest behind. */
  get backlog(): number {
    return Math.max(...this.data.readers.map((name) => this.waitingFor(name)));
  }

  private waitingFor(name: string | null): number {
    const { data } = this;
    let waiting = data.lagOf(name);
    for (const [p, offset] of this.inFlightOf(name) ?? [])
      if (offset >= data.partitions[p]!.first) waiting--;
    return waiting;
  }

  private inFlightOf(name: string | null): ReadonlyMap<number, number> | undefined {
    return name === null ? undefined : this.groups.get(name)?.inFlight;
  }

  override configure(node: Node): void {
    const names = this.config.wires.map(({ to }) => to);
    this.data.readers = names.length > 0 ? names : [null];
    for (const name of names) if (!this.groups.has(name)) this.groups.set(name, new Group(name));
    for (const p of this.data.partitions.keys()) this.trim(node, p);
    super.configure(node);
  }

  protected store(node: Node, message: StoredMessage): boolean {
    const { partitions } = this.data;
    const p = (mix(fingerprint(message.operation.key)) >>> 0) % partitions.length;
    partitions[p]!.messages.push(message);
    this.trim(node, p);
    for (const group of this.groups.values()) this.deliverNext(node, group, p);
    return true;
  }

  protected settle(node: Node, { target, envelope, ending }: Delivery): void {
    const group = this.groups.get(envelope.group!)!;
    const p = envelope.partition!;
    const partition = this.data.partitions[p]!;
    const offset = group.inFlight.get(p)!;
    group.inFlight.delete(p);
    if (ending === "acknowledged") partition.offsets.set(group.name, offset + 1);
    else if (offset < partition.first) node.log("message-expired", { envelope });
    if (isAvailable(target)) this.deliverNext(node, group, p);
    else this.dispatch(node);
  }

  protected dispatch(node: Node): void {
    for (const group of this.groups.values()) {
      this.rebalance(node, group);
      for (const p of group.owners.keys()) this.deliverNext(node, group, p);
    }
  }

  /** Spreads the partitions over a group's available instances, if those have changed. */
  private rebalance(node: Node, group: Group): void {
    const channel = this.caller.channels.find(({ config }) => config.to === group.name);
    const members = channel?.targets.filter(isAvailable) ?? [];
    const before = group.members;
    if (members.length === before.length && members.every((one, i) => one === before[i])) return;
    const owners = this.data.partitions.map(
      (_, p) => members.find((member) => member === group.owners[p]) ?? null,
    );
    group.members = members;
    group.owners =
      members.length === 0
        ? []
        : balanced({ members, owners }).map((id) => this.caller.targets.get(id)!);
    node.log("rebalanced", { group: group.name, members: members.length });
  }

  private deliverNext(node: Node, { name, owners, inFlight }: Group, p: number): void {
    const owner = owners[p];
    const partition = this.data.partitions[p]!;
    const offset = partition.offsetOf(name);
    if (owner === undefined || inFlight.has(p) || offset === partition.end) return;
    inFlight.set(p, offset);
    this.deliver(node, owner, this.data.envelopeAt(name, p, offset));
  }

  /** Deletes the messages beyond the retention limit. One that is being delivered expires only if that delivery fails. */
  private trim(node: Node, p: number): void {
    const { data } = this;
    const partition = data.partitions[p]!;
    while (partition.messages.length > this.config.settings.retention) {
      const { first } = partition;
      for (const name of data.readers)
        if (partition.offsetOf(name) === first && this.inFlightOf(name)?.get(p) !== first)
          node.log("message-expired", { envelope: data.envelopeAt(name, p, first) });
      partition.messages.shift();
      partition.first++;
    }
  }
}

export const log = componentMachine<Log>("log", (boot) => new Log(boot), BROKER_HANDLERS);
