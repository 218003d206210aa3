import type { Message, NodeId } from "./behavior.ts";
import { drawAgain, drawAt, fingerprint, fraction, happens, type RandomValue } from "./random.ts";
import { sampleLatency } from "./conditions.ts";
import { jsonLength } from "./json-length.ts";
import type { MessageId } from "./intervention.ts";
import type { Emit } from "./journal.ts";
import type { Link, Network } from "./network.ts";
import { hashMessage } from "./run-hash.ts";
import type { Scenario } from "./scenario.ts";
import { Stalls } from "./stall.ts";
import type { Micros } from "./time.ts";
import type { DropReason, EventId } from "./trace.ts";
import { progressAt, type InFlightMessage, type NodeState, type World } from "./world.ts";

/** The parts of the engine that the message transport uses. */
export interface TransportHost {
  readonly world: World;
  readonly emit: Emit;
  conclude(node: NodeState | null, before: unknown): void;
  /**
   * A counter that increases each time a node handles an event. The transport uses it to tell whether two messages were
   * sent in the same step.
   */
  readonly reaction: number;
  /** Returns the hash of a message type. The hash is a salt that gives each type different random values. */
  salt(type: string): number;
  /**
   * Adds one message or timer to a slow node's workload. Returns the time at which the node will finish processing it.
   */
  reserveSlot(node: NodeState): Micros;
  /** Delivers a message to a running node. */
  deliver(node: NodeState, packet: InFlightMessage, from: NodeId, event: EventId): void;
}

/**
 * Carries messages from sender to receiver. It implements latency, loss, duplication, ordering, cuts, holds, and the
 * user's interventions on messages. Whether a message is lost is decided when it is sent, but it is dropped partway
 * along the link, where the user can see it.
 */
export class MessageTransport {
  readonly stalls: Stalls;
  /** Counts the messages sent to each receiver during the current step. */
  private readonly ordinals: Int32Array;
  private readonly ordinalStep: Float64Array;
  private lastMeasured: Message | null = null;
  private lastSize = 0;

  constructor(
    private readonly host: TransportHost,
    private readonly scenario: Scenario,
  ) {
    this.stalls = new Stalls(host, (packet, reason, cause) => this.drop(packet, reason, cause));
    this.ordinals = new Int32Array(host.world.network.size);
    this.ordinalStep = new Float64Array(host.world.network.size);
  }

  /** Sends a message. Immediately decides how long it will take and whether it will be lost or duplicated. */
  send(node: NodeState, to: NodeId, message: Message, cause: EventId): void {
    const world = this.host.world;
    const target = world.network.indexOf(to);
    const link = target === undefined ? null : world.network.link(node.index, target);
    if (target === undefined || link === null)
      throw new Error(`${node.spec.id} sent ${message.type} to ${to}, but they have no link`);
    const salt = this.host.salt(message.type);
    const random = drawAt(link.stream, world.time, salt + this.ordinal(target));
    hashMessage(world, salt, target);
    const id = ++world.lastMessage;
    world.counters.sent++;
    if (this.scenario.retention === undefined) world.counters.bytes += this.measure(message);
    const arrives = this.arrival(link, node.index, target, random);
    const event = this.host.emit("send", node.spec.id, to, id, cause, { message, arrives });
    this.launch(link, id, node.index, target, message, event, arrives, random);
    if (
      link.conditions.duplication > 0 &&
      happens(drawAgain(random, 3), link.conditions.duplication)
    ) {
      this.copy(link, node.index, target, message, id, event, drawAgain(random, 4));
    }
  }

  /** Returns a message's length as JSON. The last result is cached, so a broadcast is measured only once. */
  private measure(message: Message): number {
    if (message !== this.lastMeasured) {
      this.lastMeasured = message;
      this.lastSize = jsonLength(message);
    }
    return this.lastSize;
  }

  private copy(
    link: Link,
    from: number,
    to: number,
    message: Message,
    of: MessageId,
    cause: EventId,
    random: RandomValue,
  ): void {
    const id = ++this.host.world.lastMessage;
    const arrives = this.arrival(link, from, to, random);
    const event = this.host.emit("duplicate", this.name(from), this.name(to), id, cause, {
      message,
      arrives,
      of,
    });
    this.launch(link, id, from, to, message, event, arrives, random);
  }

  private arrival(link: Link, from: number, to: number, random: RandomValue): Micros {
    const world = this.host.world;
    let arrives = world.time + sampleLatency(link.conditions.latency, random);
    if (link.conditions.order === "fifo") {
      const direction = from * world.network.size + to;
      arrives = Math.max(arrives, world.tails.get(direction) ?? 0);
      world.tails.set(direction, arrives);
    }
    return arrives;
  }

  private launch(
    link: Link,
    id: MessageId,
    from: number,
    to: number,
    message: Message,
    cause: EventId,
    arrives: Micros,
    random: RandomValue,
  ): void {
    const world = this.host.world;
    const now = world.time;
    let fate: InFlightMessage["fate"] = "arrives";
    let time = arrives;
    if (link.cut) {
      // Drop the message halfway along the link, where the canvas draws the cut.
      fate = "cut";
      time = now + Math.ceil((arrives - now) / 2);
    } else if (isLost(link, random)) {
      fate = "lost";
      time = now + Math.ceil((arrives - now) * (0.25 + fraction(drawAgain(random, 2)) / 2));
    }
    const sequence = ++world.sequence;
    const packet: InFlightMessage = {
      type: "packet",
      time,
      sequence,
      id,
      from,
      to,
      message,
      cause,
      sent: now,
      arrives,
      fate,
      since: now,
      progress: 0,
      waits: null,
    };
    if ((world.network.stalls || world.connections.size > 0) && this.stalls.intercept(packet))
      return;
    world.packets.set(id, packet);
    world.queue.push(packet);
  }

  /**
   * Handles a message at the end of its trip. A lost message is dropped. Any other message is received, unless its link
   * is on hold or the scenario's scheduler delays it.
   */
  arrive(packet: InFlightMessage): void {
    if (packet.waits === "turn") {
      this.handOver(packet, packet.cause);
      return;
    }
    if (packet.fate !== "arrives") {
      this.drop(packet, packet.fate, packet.cause);
      this.host.conclude(null, undefined);
      return;
    }
    const { network } = this.host.world;
    if (network.hasHolds && network.link(packet.from, packet.to)?.held) {
      this.host.world.packets.set(packet.id, {
        ...packet,
        waits: "user",
        since: this.host.world.time,
        progress: 1,
      });
      this.host.emit(
        "held",
        this.name(packet.from),
        this.name(packet.to),
        packet.id,
        packet.cause,
        {
          message: packet.message,
        },
      );
      this.host.conclude(null, undefined);
      return;
    }
    const late =
      packet.progress < 1 ? (this.scenario.scheduler?.(packet, this.host.world) ?? 0) : 0;
    if (late > 0) this.delay(packet, late);
    else this.receive(packet, packet.cause);
  }

  /** Passes a message to its receiver, or queues it if the receiver is slow. */
  private receive(packet: InFlightMessage, cause: EventId): void {
    const world = this.host.world;
    const node = world.nodes[packet.to]!;
    if (node.status !== "up" || (node.slow === 0 && node.busyUntil <= world.time)) {
      this.handOver(packet, cause);
      return;
    }
    const waiting: InFlightMessage = {
      ...packet,
      waits: "turn",
      time: this.host.reserveSlot(node),
      sequence: ++world.sequence,
      since: world.time,
      progress: 1,
    };
    world.packets.set(packet.id, waiting);
    world.queue.push(waiting);
  }

  /** Delivers a message. A paused receiver keeps it in its backlog, and a crashed receiver drops it. */
  private handOver(packet: InFlightMessage, cause: EventId): void {
    const world = this.host.world;
    const node = world.nodes[packet.to]!;
    if (node.status === "paused") {
      if (node.backlog.length >= (this.scenario.retention?.backlog ?? Infinity)) {
        this.drop(packet, "lost", cause);
        this.host.conclude(null, undefined);
        return;
      }
      const waiting: InFlightMessage = { ...packet, waits: "node", since: world.time, progress: 1 };
      world.packets.set(packet.id, waiting);
      node.backlog.push(waiting);
      return;
    }
    if (node.status === "crashed") {
      this.drop(packet, "crashed", cause);
      const refusal = node.spec.refuses?.(packet.message);
      if (refusal) this.send(node, this.name(packet.from), refusal, world.lastEvent);
      this.host.conclude(null, undefined);
      return;
    }
    world.packets.delete(packet.id);
    world.counters.delivered++;
    const from = this.name(packet.from);
    const event = this.host.emit("deliver", node.spec.id, from, packet.id, cause, {
      message: packet.message,
    });
    this.host.deliver(node, packet, from, event);
  }

  /** Drops a message and records in the trace how far along its link it got. */
  drop(packet: InFlightMessage, reason: DropReason, cause: EventId): void {
    const world = this.host.world;
    world.packets.delete(packet.id);
    if (reason === "cut" || reason === "timeout" || reason === "reset") world.counters.cut++;
    else if (reason === "crashed") world.counters.refused++;
    else world.counters.lost++;
    const at = progressAt(packet, world.time);
    this.host.emit("drop", this.name(packet.from), this.name(packet.to), packet.id, cause, {
      message: packet.message,
      reason,
      at,
    });
  }

  /**
   * Applies a change to the network. Messages on newly cut links are dropped, and messages on links that are no longer
   * held continue to their receivers.
   */
  rewire(network: Network, event: EventId): void {
    const world = this.host.world;
    const old = world.network;
    world.network = network;
    if (network.stalls || world.connections.size > 0) this.stalls.rewire(event);
    for (const packet of [...world.packets.values()]) {
      const link = network.link(packet.from, packet.to);
      if (link?.cut && !old.link(packet.from, packet.to)?.cut && !isOffLink(packet))
        this.drop(packet, "cut", event);
      else if (packet.waits === "user" && !link?.held)
        this.reschedule({ ...packet, waits: null, arrives: world.time });
    }
  }

  /** Delays a message by `by` simulated µs. A negative value makes it arrive sooner. */
  delay(packet: InFlightMessage, by: Micros): void {
    const world = this.host.world;
    if (world.network.link(packet.from, packet.to)?.conditions.order !== "fifo") {
      this.postpone(packet, by);
      return;
    }
    // On a FIFO link, the message can't overtake earlier ones, and later ones must wait for it.
    const queue = [...world.packets.values()].filter(
      (other) => other.from === packet.from && other.to === packet.to && other.waits === null,
    );
    const ahead = queue.filter((other) => other.id < packet.id).map((other) => other.arrives);
    let tail = Math.max(world.time, packet.arrives + by, ...ahead);
    this.postpone(packet, tail - packet.arrives);
    for (const other of queue) {
      if (other.id <= packet.id) continue;
      tail = Math.max(tail, other.arrives);
      this.postpone(other, tail - other.arrives);
    }
    const direction = packet.from * world.network.size + packet.to;
    world.tails.set(direction, Math.max(tail, world.tails.get(direction) ?? 0));
  }

  /**
   * Moves a message to position `to` along its link, from 0 (the sender) to 1 (the receiver). It continues from there
   * at the same speed.
   */
  move(packet: InFlightMessage, to: number): void {
    const { time } = this.host.world;
    const left = packet.progress < 1 ? 1 - packet.progress : 0;
    const whole = left > 0 ? (packet.arrives - packet.since) / left : packet.arrives - packet.sent;
    this.delay(packet, time + Math.round((1 - to) * whole) - packet.arrives);
    const moved = this.host.world.packets.get(packet.id);
    if (moved) this.reschedule(moved, to);
  }

  private postpone(packet: InFlightMessage, by: Micros): void {
    this.reschedule({
      ...packet,
      waits: null,
      arrives: Math.max(this.host.world.time, packet.arrives + by),
    });
  }

  /**
   * Requeues a message for its new arrival time. `from` is the position along the link (0 to 1) that it continues from,
   * and defaults to its current position.
   */
  private reschedule(packet: InFlightMessage, from?: number): void {
    const world = this.host.world;
    const progress = from ?? progressAt(world.packets.get(packet.id) ?? packet, world.time);
    const time =
      packet.fate === "arrives"
        ? packet.arrives
        : Math.min(packet.arrives, Math.max(world.time, packet.time));
    const next: InFlightMessage = {
      ...packet,
      since: world.time,
      progress,
      time,
      sequence: ++world.sequence,
    };
    world.packets.set(packet.id, next);
    world.queue.push(next);
  }

  /** Delivers a message immediately. On a FIFO link, the messages ahead of it are delivered first. */
  deliver(packet: InFlightMessage, event: EventId): void {
    const world = this.host.world;
    const link = world.network.link(packet.from, packet.to);
    if (!link || link.cut) return;
    const ahead =
      link.conditions.order === "fifo"
        ? [...world.packets.values()].filter(
            (other) =>
              other.from === packet.from &&
              other.to === packet.to &&
              other.id < packet.id &&
              !isOffLink(other),
          )
        : [];
    for (const message of [...ahead, packet])
      if (world.packets.get(message.id) === message) this.receive(message, event);
  }

  /** Duplicates an in-flight message. */
  duplicate(packet: InFlightMessage, event: EventId): void {
    const { from, to, message, id } = packet;
    const link = this.host.world.network.link(from, to);
    if (link)
      this.copy(link, from, to, message, id, event, drawAt(link.stream, this.host.world.time, id));
  }

  private ordinal(target: number): number {
    if (this.ordinalStep[target] !== this.host.reaction) {
      this.ordinalStep[target] = this.host.reaction;
      this.ordinals[target] = 0;
    }
    return this.ordinals[target]!++;
  }

  private name(index: number): NodeId {
    return this.host.world.nodes[index]!.spec.id;
  }
}

/**
 * Returns whether a message is waiting at its sender or receiver instead of traveling on the link. Cuts and most other
 * interventions can't affect such a message.
 */
export function isOffLink(packet: InFlightMessage): boolean {
  return packet.waits !== null && packet.waits !== "user";
}

function isLost({ conditions: { loss } }: Link, random: RandomValue): boolean {
  return loss > 0 && happens(drawAgain(random, 1), loss);
}

/**
 * Returns a function that predicts whether a link will lose a message of this type sent at `time` (simulated µs). It
 * doesn't need to run the simulation, because random draws are stateless. If a node sends several messages on the link
 * in one step, the prediction applies only to the first.
 */
export function willLose(type: string): (link: Link, time: Micros) => boolean {
  const salt = fingerprint(type);
  return (link, time) => isLost(link, drawAt(link.stream, time, salt));
}
