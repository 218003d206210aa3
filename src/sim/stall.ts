/**
 * Models a stall, which is what a cut link looks like under TCP. A message sent over a stalled link isn't lost. It
 * waits at the sender, which retransmits with exponential backoff (RFC 6298, §5.5). After the link heals, the next
 * retransmission delivers all waiting messages in order, and new messages queue behind them. Messages are dropped only
 * if the connection times out or either end crashes.
 *
 * Stalling one direction also blocks the reverse direction, whose acknowledgments can't get through. The reverse
 * direction keeps delivering only until its first retransmission is due.
 *
 * The model is simplified. The first retransmission interval ignores the round-trip time, buffers and windows are
 * unlimited, and a node isn't notified when its connection closes. Each direction is a separate connection. After a
 * connection closes, the next message opens a new one.
 */
import { drawAt } from "./random.ts";
import { sampleLatency } from "./conditions.ts";
import { MILLISECOND, SECOND, type Micros } from "./time.ts";
import type { DropReason, EventId } from "./trace.ts";
import type { TransportHost } from "./message-transport.ts";
import type { Connection, InFlightMessage } from "./world.ts";

/** The first and the longest interval between retransmissions: Linux's `TCP_RTO_MIN` and `TCP_RTO_MAX`. */
const FIRST_INTERVAL: Micros = 200 * MILLISECOND;
const MAX_INTERVAL: Micros = 120 * SECOND;
/** The maximum time between the arrivals of two consecutive resent messages, as a fraction of the link's latency. */
const SPACING = 0.1;

/**
 * Tracks each stalled connection from its first unacknowledged message until all of its messages are delivered or
 * dropped.
 */
export class Stalls {
  constructor(
    private readonly host: TransportHost,
    private readonly drop: (packet: InFlightMessage, reason: DropReason, cause: EventId) => void,
  ) {}

  /**
   * Applies any stall to a message, either by keeping it at the sender or by delaying its arrival. Returns true if it
   * did, or false if the message should travel normally.
   */
  intercept(packet: InFlightMessage): boolean {
    const { world } = this.host;
    const link = world.network.link(packet.from, packet.to)!;
    // The message doesn't wait for retransmission if its sender has crashed or if the link is cut rather than stalled.
    if (world.nodes[packet.from]!.status === "crashed" || (link.cut && link.stall === null))
      return false;
    const known = world.connections.get(this.direction(packet));
    const connection = known && known.state !== "draining" ? known : this.open(packet);
    if (connection && (link.stall !== null || connection.state === "stuck")) {
      if (connection.state !== "stuck") this.schedule({ ...connection, state: "stuck" });
      this.keep(packet);
      return true;
    }
    const clear = (connection ?? known)?.clear ?? 0;
    if (packet.fate !== "arrives" || packet.arrives >= clear) return false;
    this.launch({ ...packet, arrives: clear });
    return true;
  }

  /**
   * Handles a change to the network. Messages in flight on a stalled link go back to waiting at their sender. If a link
   * is now cut rather than stalled, its connection closes.
   */
  rewire(event: EventId): void {
    const { world } = this.host;
    for (const connection of world.connections.values()) {
      const link = world.network.link(connection.from, connection.to)!;
      if (link.cut && link.stall === null) this.close(connection, "cut", event);
    }
    for (const packet of [...world.packets.values()]) {
      if (packet.fate !== "arrives" || (packet.waits !== null && packet.waits !== "user")) continue;
      if (world.network.link(packet.from, packet.to)!.stall !== null) this.intercept(packet);
    }
  }

  /** Closes all connections to and from a crashed node. */
  reset(node: number, event: EventId): void {
    for (const connection of this.host.world.connections.values())
      if (connection.from === node || connection.to === node)
        this.close(connection, "reset", event);
  }

  /**
   * Handles a stalled connection's timer by retransmitting or timing out. If the connection has already recovered and
   * delivered its messages, stops tracking it instead.
   */
  handleTimer(connection: Connection): void {
    const { world, emit } = this.host;
    const { from, to, state, givesUp, cause } = connection;
    if (state === "draining") this.forget(connection);
    else if (world.time >= givesUp) this.close(connection, "timeout", cause);
    else if (this.timeoutOf(connection) === null) this.resume(connection);
    else {
      const interval = Math.min(2 * connection.interval, MAX_INTERVAL);
      const time = Math.min(world.time + interval, givesUp);
      this.schedule({ ...connection, state: "stuck", interval, set: world.time, time });
      emit("retransmit", this.name(from), this.name(to), 0, cause, {
        waiting: this.waiting(connection).length,
        next: time === givesUp ? null : interval,
      });
    }
    this.host.conclude(null, undefined);
  }

  /**
   * Starts tracking the message's TCP connection and returns it. Returns null if the link isn't stalled in either
   * direction.
   */
  private open(packet: InFlightMessage): Connection | null {
    const timeout = this.timeoutOf(packet);
    if (timeout === null) return null;
    const { time, connections } = this.host.world;
    return this.schedule({
      type: "connection",
      time: time + Math.min(FIRST_INTERVAL, timeout),
      sequence: 0,
      from: packet.from,
      to: packet.to,
      state: "unacknowledged",
      set: time,
      interval: FIRST_INTERVAL,
      givesUp: time + timeout,
      clear: connections.get(this.direction(packet))?.clear ?? 0,
      cause: packet.cause,
    });
  }

  private keep(packet: InFlightMessage): void {
    const { world, emit } = this.host;
    const { id, from, to, message } = packet;
    const { network } = world;
    const cause = emit("stalled", this.name(from), this.name(to), id, packet.cause, {
      message,
      by:
        network.link(from, to)!.stall !== null
          ? "link"
          : this.timeoutOf(packet) !== null
            ? "acknowledgements"
            : "backoff",
    });
    world.packets.set(id, {
      ...packet,
      cause,
      fate: "arrives",
      since: world.time,
      progress: 0,
      waits: "retransmission",
    });
  }

  /** Resends all waiting messages in order after a retransmission succeeds. */
  private resume(connection: Connection): void {
    const { world, emit } = this.host;
    const { from, to } = connection;
    const waiting = this.waiting(connection);
    const link = world.network.link(from, to)!;
    const direction = this.direction(connection);
    const latency = sampleLatency(link.conditions.latency, drawAt(link.stream, world.time, 0));
    const spacing = Math.floor(latency * Math.min(SPACING, 1 / waiting.length));
    const first = Math.max(world.time + latency, world.tails.get(direction) ?? 0, connection.clear);
    let { clear } = connection;
    for (const [i, packet] of waiting.entries()) {
      clear = first + i * spacing;
      const cause = emit("resent", this.name(from), this.name(to), packet.id, packet.cause, {
        message: packet.message,
        arrives: clear,
        waited: world.time - packet.sent,
      });
      this.launch({ ...packet, cause, arrives: clear, since: world.time, waits: null });
    }
    if (clear > world.time) this.schedule({ ...connection, state: "draining", clear, time: clear });
    else this.forget(connection);
  }

  private launch(packet: InFlightMessage): void {
    const { world } = this.host;
    const next: InFlightMessage = { ...packet, time: packet.arrives, sequence: ++world.sequence };
    world.packets.set(next.id, next);
    world.queue.push(next);
    if (world.network.link(next.from, next.to)!.conditions.order === "fifo")
      world.tails.set(this.direction(next), next.arrives);
  }

  private close(connection: Connection, reason: DropReason, cause: EventId): void {
    this.forget(connection);
    for (const packet of this.waiting(connection))
      this.drop(packet, reason, reason === "timeout" ? packet.cause : cause);
  }

  /** Returns the connection timeout if the link between two nodes is stalled in either direction, otherwise null. */
  private timeoutOf({ from, to }: Ends): Micros | null {
    const { network } = this.host.world;
    return network.link(from, to)!.stall ?? network.link(to, from)?.stall ?? null;
  }

  /** Returns the messages from one node to another that are waiting for retransmission, in the order sent. */
  private waiting({ from, to }: Ends): InFlightMessage[] {
    return [...this.host.world.packets.values()].filter(
      (packet) => packet.waits === "retransmission" && packet.from === from && packet.to === to,
    );
  }

  private schedule(connection: Connection): Connection {
    const { world } = this.host;
    const next: Connection = { ...connection, sequence: ++world.sequence };
    world.connections = new Map(world.connections).set(this.direction(next), next);
    world.queue.push(next);
    return next;
  }

  private forget(connection: Connection): void {
    const { world } = this.host;
    const left = new Map(world.connections);
    left.delete(this.direction(connection));
    world.connections = left;
  }

  private direction({ from, to }: Ends): number {
    return from * this.host.world.network.size + to;
  }

  private name(index: number): string {
    return this.host.world.nodes[index]!.spec.id;
  }
}

type Ends = Pick<InFlightMessage, "from" | "to">;
