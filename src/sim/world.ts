import TinyQueue from "tinyqueue";
import type { Disk, Message, NodeId, Operation } from "./behavior.ts";
import { TRUE_CLOCK, type Clock } from "./clock.ts";
import type { Step } from "./message-ref.ts";
import type { Intervention, MessageId } from "./intervention.ts";
import type { Lie } from "./byzantine.ts";
import type { CheckResult } from "./monitor.ts";
import type { Network } from "./network.ts";
import type { NodeSpec } from "./scenario.ts";
import type { Settings } from "./settings.ts";
import type { Micros } from "./time.ts";
import type { EventId } from "./trace.ts";

/** Events of one instant happen in the order of their sequence numbers: the order of the queue is total. */
interface Queued {
  readonly time: Micros;
  readonly sequence: number;
}

/** A message on its way. Immutable: a change puts another in its place, and the queue's old entry counts no more. */
export interface InFlightMessage extends Queued {
  readonly type: "packet";
  readonly id: MessageId;
  readonly from: number;
  readonly to: number;
  readonly message: Message;
  /** Its `send` event; the last that a stall has added to it, if any. */
  readonly cause: EventId;
  readonly sent: Micros;
  /** When it is, or would have been, there. `time` is earlier when it gets lost on the way. */
  readonly arrives: Micros;
  readonly fate: "arrives" | "lost" | "cut";
  /** It moves evenly from `progress` (0 to 1 of the link) at `since` to the end at `arrives`. */
  readonly since: Micros;
  readonly progress: number;
  /**
   * It has reached the end and waits there: for a hand, for a paused node, or for its turn at a slow one. Or it waits at its
   * sender, for a retransmission that gets through.
   */
  readonly waits: "hand" | "node" | "turn" | "retransmission" | null;
}

/** A timer that runs. */
export interface Timer extends Queued {
  readonly type: "timer";
  readonly node: number;
  readonly id: string;
  readonly label: string;
  readonly event: { readonly type: string };
  /** When it was started, and the event that did so. */
  readonly set: Micros;
  readonly cause: EventId;
  /** It is due and waits: for a hand, or for its turn at a slow node. */
  readonly waits: "hand" | "turn" | null;
}

/** A direction whose messages are not acknowledged, because of a stall (`stall.ts`). `time` is its next retransmission, or its end. */
export interface Connection extends Queued {
  readonly type: "connection";
  readonly from: number;
  readonly to: number;
  /** Its messages still arrive; they wait; what has waited is on its way. */
  readonly state: "unacknowledged" | "stuck" | "draining";
  /** When the interval that now runs began, and how long it is. */
  readonly set: Micros;
  readonly interval: Micros;
  readonly givesUp: Micros;
  /** When the last message that has waited arrives: none overtakes it. */
  readonly clear: Micros;
  /** The sending of the first message that was not acknowledged. */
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

/** A node at one moment. */
export interface NodeState {
  readonly spec: NodeSpec;
  readonly index: number;
  status: "up" | "paused" | "crashed";
  /** What the program holds in memory; undefined while it is down. Immutable. */
  state: unknown;
  stateName: string;
  disk: Disk;
  clock: Clock;
  timers: Timer[];
  /** What came while it was paused. */
  backlog: (InFlightMessage | Timer)[];
  calls: OpenCall[];
  /** What an onlooker has remarked of its last operation, in a word. */
  annotation: string | null;
  /** How long it takes for each thing that it handles; 0 when it is well. */
  slow: Micros;
  /** When a slow node will have handled everything that has come. */
  busyUntil: Micros;
  /** How it betrays; null while it is honest. */
  traitor: string | null;
  /** What a hand has given it to say. Immutable. */
  lies: readonly Lie[];
  readonly stream: number;
}

/** What has happened so far, in numbers. */
export interface Counters {
  sent: number;
  delivered: number;
  lost: number;
  cut: number;
  refused: number;
  timers: number;
  calls: number;
  returns: number;
  /** Of the operations that returned: how many were ok, certainly failed, or may still have their effect. */
  ok: number;
  failed: number;
  unknown: number;
  /** How long those that were ok took, all together, in simulated µs. */
  latency: Micros;
  /** What was sent, written as JSON. */
  bytes: number;
}

/** What was done to a run so far: with its scenario and seed enough to play it again. */
export interface Past {
  readonly settings: Settings;
  readonly initially: readonly Intervention[];
  readonly steps: readonly Step[];
}

/** Places of all nodes, what travels, what is due: everything that the future depends on. */
export class World {
  time: Micros = 0;
  /** How many queue entries and interventions have been processed. */
  steps = 0;
  sequence = 0;
  lastEvent: EventId = 0;
  lastMessage: MessageId = 0;
  /** Two lanes of the rolling fingerprint of the trace. */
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
  /** Timers that are due wait for a hand. */
  holdTimers = false;
  packets = new Map<MessageId, InFlightMessage>();
  queue: TinyQueue<Entry> = new TinyQueue<Entry>([], soonest);
  /** On links that keep order: when the last message sent so far arrives. */
  tails = new Map<number, Micros>();
  /** By the number of their direction. Immutable, and empty in a run without stalls. */
  connections = NO_CONNECTIONS;
  memories: unknown[] = [];
  results: CheckResult[] = [];
  metrics: unknown[] = [];
  past: Past;

  constructor(
    readonly nodes: NodeState[],
    public network: Network,
    public settings: Settings,
  ) {
    this.past = { settings, initially: [], steps: [] };
  }

  /** The node of that name. Throws when there is none. */
  node(id: NodeId): NodeState {
    const found = this.nodes.find((node) => node.spec.id === id);
    if (!found) throw new RangeError(`no node is called ${id}`);
    return found;
  }

  /** Messages that will still be received: on their way, or kept while their receiver is paused. */
  arriving(): readonly Message[] {
    const packets = [...this.packets.values()].filter(({ fate }) => fate === "arrives");
    const kept = this.nodes.flatMap(({ backlog }) =>
      backlog.flatMap((entry) => (entry.type === "packet" ? [entry] : [])),
    );
    return [...packets, ...kept].map(({ message }) => message);
  }

  /** A world that goes on by itself. Everything immutable is shared; what is left is small. */
  copy(): World {
    const copy = new World(
      this.nodes.map((node) => ({
        // Written out, so that all nodes of all copies have one hidden class in V8.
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
    copy.time = this.time;
    copy.steps = this.steps;
    copy.sequence = this.sequence;
    copy.lastEvent = this.lastEvent;
    copy.lastMessage = this.lastMessage;
    copy.hashA = this.hashA;
    copy.hashB = this.hashB;
    copy.counters = { ...this.counters };
    copy.holdTimers = this.holdTimers;
    copy.packets = new Map(this.packets);
    copy.queue.data = this.queue.data.slice();
    copy.queue.length = this.queue.length;
    copy.tails = new Map(this.tails);
    copy.connections = this.connections;
    copy.memories = this.memories.slice();
    copy.results = this.results.slice();
    copy.metrics = this.metrics.slice();
    copy.past = this.past;
    return copy;
  }
}

/** A node before its first start. */
export function freshNode(spec: NodeSpec, index: number, stream: number): NodeState {
  return {
    spec,
    index,
    status: "up",
    state: undefined,
    stateName: "",
    disk: spec.disk ?? {},
    clock: TRUE_CLOCK,
    timers: [],
    backlog: [],
    calls: [],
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

/** How far along its link a message is at a time, 0 to 1. */
export function progressAt(packet: InFlightMessage, time: Micros): number {
  if (packet.waits === "retransmission") return 0;
  const length = packet.arrives - packet.since;
  if (length <= 0) return 1;
  return Math.min(1, packet.progress + (1 - packet.progress) * ((time - packet.since) / length));
}
