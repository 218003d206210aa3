import TinyQueue from "tinyqueue";
import type { Disk, Message, NodeId, Operation } from "./behavior.ts";
import { TRUE_CLOCK, withOffset, type Clock } from "./clock.ts";
import { IdMap } from "./id-map.ts";
import type { Step } from "./message-ref.ts";
import type { Intervention, MessageId } from "./intervention.ts";
import type { Lie } from "./byzantine.ts";
import type { CheckResult } from "./monitor.ts";
import { createCopier, Mutable, type CopyCost } from "./mutable.ts";
import type { Network } from "./network.ts";
import type { NodeSpec } from "./scenario.ts";
import type { Settings } from "./settings.ts";
import type { Micros } from "./time.ts";
import type { EventId, TraceData } from "./trace.ts";

/** An entry in the event queue. Entries run in order of `time`, and `sequence` breaks ties. */
interface Queued {
  readonly time: Micros;
  readonly sequence: number;
}

/**
 * A message in flight. It is immutable, so changing a message creates a new object. The event queue skips the old one.
 */
export interface InFlightMessage extends Queued {
  readonly type: "packet";
  readonly id: MessageId;
  readonly from: number;
  readonly to: number;
  readonly message: Message;
  /** The message's `send` event, or its latest `stalled` or `resent` event. */
  readonly cause: EventId;
  readonly sent: Micros;
  /**
   * The scheduled arrival time. If the message will be dropped on the way, `time` holds the earlier time of the drop.
   */
  readonly arrives: Micros;
  readonly fate: "arrives" | "lost" | "cut";
  /**
   * At time `since`, the message was at position `progress` along its link (0 to 1). From there, it moves at constant
   * speed and reaches the receiver at `arrives`.
   */
  readonly since: Micros;
  readonly progress: number;
  /**
   * What the message is waiting for, if anything. At the receiver, it can wait for the user to deliver it (`user`), for
   * a paused node to resume (`node`), or in a slow node's queue (`turn`). At the sender, it can wait for a successful
   * `retransmission`.
   */
  readonly waits: "user" | "node" | "turn" | "retransmission" | null;
}

/** A running timer. */
export interface Timer extends Queued {
  readonly type: "timer";
  readonly node: number;
  readonly id: string;
  readonly label: string;
  readonly event: { readonly type: string };
  /** When the timer was started. `cause` is the trace event that started it. */
  readonly set: Micros;
  readonly cause: EventId;
  /**
   * What an expired timer is waiting for: the user to fire it (`user`), or its turn in a slow node's queue (`turn`).
   */
  readonly waits: "user" | "turn" | null;
}

/**
 * A one-way TCP connection whose messages aren't being acknowledged because its link is stalled (`stall.ts`). `time` is
 * when it next retransmits, times out, or finishes delivering its resent messages.
 */
export interface Connection extends Queued {
  readonly type: "connection";
  readonly from: number;
  readonly to: number;
  /**
   * The connection's phase. In `unacknowledged`, messages still arrive but their acknowledgments don't. In `stuck`,
   * messages wait at the sender. In `draining`, the waiting messages have been resent and are in flight.
   */
  readonly state: "unacknowledged" | "stuck" | "draining";
  /** When the current wait for a retransmission began. `interval` is the length of that wait. */
  readonly set: Micros;
  readonly interval: Micros;
  readonly givesUp: Micros;
  /** When the last resent message arrives. Newer messages can't arrive before then. */
  readonly clear: Micros;
  /** The `send` event of the first unacknowledged message. */
  readonly cause: EventId;
}

export type Entry = InFlightMessage | Timer | Connection;

const NO_CONNECTIONS: ReadonlyMap<number, Connection> = new Map();

/** A client's operation that has not returned. */
export interface OpenCall {
  readonly op: number;
  readonly operation: Operation;
  readonly call: EventId;
  readonly began: Micros;
}

/** The current state of a node. */
export interface NodeState {
  /** An edit can replace the spec, but the ID stays the same. */
  spec: NodeSpec;
  readonly index: number;
  status: "up" | "paused" | "crashed";
  /** The behavior's volatile state, or undefined while the node is crashed. Immutable. */
  state: unknown;
  stateName: string;
  disk: Disk;
  clock: Clock;
  timers: Timer[];
  /** The messages that arrived and the timers that expired while the node was paused. */
  backlog: (InFlightMessage | Timer)[];
  /** The client operations that haven't returned, oldest first. Under heavy traffic, they're in `manyCalls` instead. */
  calls: OpenCall[];
  /** In a scenario with a `retention`, the open calls by number. Removing one from a list of thousands is too slow. */
  manyCalls: IdMap<OpenCall> | null;
  /** In such a scenario, the results of the latest calls, oldest first. The page can't find those in the trace. */
  results: TraceData["return"][] | null;
  /** A one-word annotation of the node's last operation, such as `stale`. */
  annotation: string | null;
  /** The processing time per message or timer, in simulated µs. It is 0 at normal speed. */
  slow: Micros;
  /** When a slow node will finish processing its current queue. */
  busyUntil: Micros;
  /** The ID of the node's Byzantine behavior, or null if it is honest. */
  traitor: string | null;
  /** The lies that the user has scripted for the node. Immutable. */
  lies: readonly Lie[];
  readonly stream: number;
}

/** Running totals for a run. */
export interface Counters {
  sent: number;
  delivered: number;
  lost: number;
  cut: number;
  refused: number;
  timers: number;
  calls: number;
  returns: number;
  /** The number of completed operations with each outcome. */
  ok: number;
  failed: number;
  unknown: number;
  /** The total latency of all successful operations, in simulated µs. */
  latency: Micros;
  /** The total size of all sent messages as JSON. */
  bytes: number;
}

/** A run's inputs so far. Together with the scenario and seed, they are enough to replay it. */
export interface Past {
  readonly settings: Settings;
  readonly initially: readonly Intervention[];
  readonly steps: readonly Step[];
}

/** The complete simulation state: the nodes, the network, the messages in flight, and the event queue. */
export class World {
  time: Micros = 0;
  /** How many queue entries and interventions have been processed. */
  steps = 0;
  sequence = 0;
  lastEvent: EventId = 0;
  lastMessage: MessageId = 0;
  /** The two 32-bit halves of the rolling run hash. */
  hashA = 0x811c9dc5 | 0;
  hashB = 0x1b873593 | 0;
  counters: Counters = {
    sent: 0,
    delivered: 0,
    lost: 0,
    cut: 0,
    refused: 0,
    timers: 0,
    calls: 0,
    returns: 0,
    ok: 0,
    failed: 0,
    unknown: 0,
    latency: 0,
    bytes: 0,
  };
  /** If true, expired timers wait for the user to fire them. */
  holdTimers = false;
  packets = new IdMap<InFlightMessage>();
  queue: TinyQueue<Entry> = new TinyQueue<Entry>([], soonest);
  /** For each one-way FIFO link, the time at which its last message arrives. New messages can't arrive earlier. */
  tails = new Map<number, Micros>();
  /**
   * The stalled connections, keyed by `from * network.size + to`. The map is immutable, and empty in a run without
   * stalls.
   */
  connections = NO_CONNECTIONS;
  monitorStates: unknown[] = [];
  results: CheckResult[] = [];
  metrics: unknown[] = [];
  /** When each metric's state last changed. */
  metricsChangedAt: Micros[] = [];
  /** When a message was last delivered, an operation last began, and one last succeeded. Only metrics use these. */
  activity: Record<"delivery" | "call" | "success", Micros> = { delivery: 0, call: 0, success: 0 };
  past: Past;
  /** If this world is a copy, roughly how many 8-byte words the copy added to memory. */
  copiedWords = 0;

  constructor(
    readonly nodes: NodeState[],
    public network: Network,
    public settings: Settings,
  ) {
    this.past = { settings, initially: [], steps: [] };
  }

  /** Returns the node with this ID. Throws a RangeError if there is none. */
  node(id: NodeId): NodeState {
    const found = this.nodes.find((node) => node.spec.id === id);
    if (!found) throw new RangeError(`there is no node “${id}”`);
    return found;
  }

  /** Returns the messages that are still on course to be received, either in flight or in a paused node's backlog. */
  arriving(): readonly Message[] {
    const packets = [...this.packets.values()].filter(({ fate }) => fate === "arrives");
    const kept = this.nodes.flatMap(({ backlog }) =>
      backlog.flatMap((entry) => (entry.type === "packet" ? [entry] : [])),
    );
    return [...packets, ...kept].map(({ message }) => message);
  }

  /** Returns a copy that can advance independently. Immutable parts are shared, so copying is cheap. */
  copy(): World {
    const copy = new World(
      this.nodes.map((node) => ({
        // List the fields explicitly, so that the nodes of all copies share one hidden class in V8.
        spec: node.spec,
        index: node.index,
        status: node.status,
        state: node.state,
        stateName: node.stateName,
        disk: node.disk,
        clock: node.clock,
        timers: node.timers.slice(),
        backlog: node.backlog.slice(),
        calls: node.calls.slice(),
        manyCalls: node.manyCalls?.copy() ?? null,
        results: node.results?.slice() ?? null,
        annotation: node.annotation,
        slow: node.slow,
        busyUntil: node.busyUntil,
        traitor: node.traitor,
        lies: node.lies,
        stream: node.stream,
      })),
      this.network,
      this.settings,
    );
    const cost = { words: 2 * this.packets.size + this.queue.length };
    for (const node of copy.nodes) {
      cost.words += 2 * (node.manyCalls?.size ?? 0);
      copyMutableState(node, cost);
    }
    copy.time = this.time;
    copy.steps = this.steps;
    copy.sequence = this.sequence;
    copy.lastEvent = this.lastEvent;
    copy.lastMessage = this.lastMessage;
    copy.hashA = this.hashA;
    copy.hashB = this.hashB;
    copy.counters = { ...this.counters };
    copy.holdTimers = this.holdTimers;
    copy.packets = this.packets.copy();
    copy.queue.data = this.queue.data.slice();
    copy.queue.length = this.queue.length;
    copy.tails = new Map(this.tails);
    copy.connections = this.connections;
    copy.monitorStates = this.monitorStates.slice();
    copy.results = this.results.slice();
    copy.metrics = this.metrics.map((state) =>
      state instanceof Mutable ? createCopier(cost)(state) : state,
    );
    copy.metricsChangedAt = this.metricsChangedAt.slice();
    copy.activity = { ...this.activity };
    copy.past = this.past;
    copy.copiedWords = cost.words;
    return copy;
  }
}

/** Gives a node its own copy of its state and disk, if its behavior updates them in place. */
function copyMutableState(node: NodeState, cost: CopyCost): void {
  const { behavior } = node.spec;
  if (behavior.copy === undefined) return;
  const copier = createCopier(cost);
  if (node.state !== undefined) node.state = behavior.copy(node.state, copier);
  node.disk = Object.fromEntries(
    Object.entries(node.disk).map(([name, value]) => [
      name,
      value instanceof Mutable ? copier(value) : value,
    ]),
  );
}

/** Returns the state of a node before its first boot. */
export function freshNode(spec: NodeSpec, index: number, stream: number): NodeState {
  return {
    spec,
    index,
    status: "up",
    state: undefined,
    stateName: "",
    disk: spec.disk ?? {},
    clock: spec.clockOffset ? withOffset(TRUE_CLOCK, 0, spec.clockOffset) : TRUE_CLOCK,
    timers: [],
    backlog: [],
    calls: [],
    manyCalls: null,
    results: null,
    annotation: null,
    slow: 0,
    busyUntil: 0,
    traitor: null,
    lies: [],
    stream,
  };
}

function soonest(a: Entry, b: Entry): number {
  return a.time - b.time || a.sequence - b.sequence;
}

/** Returns how far along its link a message is at `time`, from 0 to 1. */
export function progressAt(packet: InFlightMessage, time: Micros): number {
  if (packet.waits === "retransmission") return 0;
  const length = packet.arrives - packet.since;
  if (length <= 0) return 1;
  return Math.min(1, packet.progress + (1 - packet.progress) * ((time - packet.since) / length));
}
