import type { NodeId } from "./behavior.ts";
import type { MessageId } from "./intervention.ts";
import { isGuaranteed, isUnviolated, type Replay } from "./monitor.ts";
import type { Network } from "./network.ts";
import type { Scenario } from "./scenario.ts";
import {
  EVENT_TYPE_CODE,
  TraceRecord,
  type EventId,
  type TraceData,
  type TraceEvent,
  type TraceEventType,
} from "./trace.ts";
import type { NodeState, World } from "./world.ts";

const { send: SEND, deliver: DELIVER } = EVENT_TYPE_CODE;

/** Options that speed up a run by skipping some bookkeeping. Don't skip any if the run will be displayed or checked. */
export interface JournalOptions {
  /** Receives every trace event in order. Without a sink, events are allocated only if a monitor or metric needs them. */
  readonly sink?: (event: TraceEvent) => void;
  /** Whether to update monitors and metrics. Defaults to true. */
  readonly monitored?: boolean;
  /**
   * Whether to update metrics. Defaults to true. Metrics can add events to the trace, so turning them off changes event
   * IDs.
   */
  readonly metered?: boolean;
  /**
   * Whether a monitor can replay the run with different interventions to find a violation's cause. Defaults to true.
   */
  readonly replays?: boolean;
}

/** The reason why playback should pause, and the trace event that caused it. */
export interface BreakReason {
  readonly type: "violation" | "error";
  readonly event: EventId;
}

/** Records a trace event, adds it to the run hash, and returns its ID. */
export type Emit = <K extends TraceEventType>(
  kind: K,
  node: NodeId | null,
  peer: NodeId | null,
  message: MessageId,
  cause: EventId,
  data: TraceData[K],
) => EventId;

/** Records trace events and passes them to the monitors and metrics after each step. */
export class Journal {
  private readonly events: TraceEvent[] = [];
  private readonly sink: ((event: TraceEvent) => void) | null;
  private readonly monitored: boolean;
  private readonly metrics: Scenario["metrics"];
  private readonly observed: boolean;
  private readonly replay: Replay | null;
  /** Caches the last event's node and its index, because consecutive events usually happen on the same node. */
  private node: NodeId | null = null;
  private nodeIndex = -1;
  /** The network that `nodeIndex` came from. After an edit, a node can have another index on another branch. */
  private network: Network | null = null;

  constructor(
    private readonly host: { readonly world: World; breakReason: BreakReason | null },
    private readonly scenario: Scenario,
    options: JournalOptions,
    replay: Replay,
  ) {
    this.replay = options.replays === false ? null : replay;
    this.sink = options.sink ?? null;
    this.monitored =
      (options.monitored ?? true) && scenario.monitors.length + scenario.metrics.length > 0;
    this.metrics = options.metered === false ? [] : scenario.metrics;
    this.observed = this.sink !== null || this.monitored;
  }

  /** Initializes the monitors and metrics. Call it before the first event. */
  open(): void {
    if (!this.monitored) return;
    const { world } = this.host;
    const { monitors } = this.scenario;
    world.monitorStates = monitors.map((monitor) => monitor.start(world));
    world.results = monitors.map((monitor, i) => monitor.check(world.monitorStates[i], world));
    world.metrics = this.metrics.map((metric) => metric.start(world));
    world.metricsChangedAt = this.metrics.map(() => 0);
  }

  readonly emit: Emit = <K extends TraceEventType>(
    kind: K,
    node: NodeId | null,
    peer: NodeId | null,
    message: MessageId,
    cause: EventId,
    data: TraceData[K],
  ): EventId => {
    const world = this.host.world;
    const id = ++world.lastEvent;
    if (node !== this.node || world.network !== this.network) {
      this.network = world.network;
      this.node = node;
      this.nodeIndex = node === null ? -1 : world.network.indexOf(node)!;
    }
    const number = kind === "send" ? SEND : kind === "deliver" ? DELIVER : EVENT_TYPE_CODE[kind];
    const a = Math.imul(world.hashA ^ (number + (this.nodeIndex << 8)), 0x01000193);
    const b = Math.imul(world.hashB ^ message, 0x85ebca6b);
    world.hashA = Math.imul(a ^ world.time, 0x01000193) ^ (b >>> 15);
    world.hashB = Math.imul(b ^ cause, 0xc2b2ae35) ^ (a >>> 13);
    if (this.observed)
      this.events.push(
        new TraceRecord(id, world.time, kind, node, peer, message, cause, data) as TraceEvent,
      );
    return id;
  };

  /**
   * Ends a simulation step: updates the monitors and metrics, then passes the step's trace events to the `sink`
   * callback.
   */
  conclude(node: NodeState | null, before: unknown): void {
    if (!this.observed) return;
    const events = this.events;
    if (this.monitored) this.fold(node, before, events);
    if (this.sink) for (const event of events) this.sink(event);
    // Empty the array with `pop`, because `length = 0` would call into the V8 runtime and release the array's storage.
    while (events.length > 0) events.pop();
  }

  private fold(node: NodeState | null, before: unknown, events: TraceEvent[]): void {
    const world = this.host.world;
    const { metrics } = this;
    const { monitors } = this.scenario;
    const view = { node, before, events, replay: this.replay };
    if (metrics.length > 0) noteActivity(world, events);
    for (let i = 0; i < metrics.length; i++) {
      const metric = metrics[i]!;
      const before = world.metrics[i];
      const state = metric.observe(before, view, world);
      if (state === before) continue;
      world.metrics[i] = state;
      world.metricsChangedAt[i] = world.time;
      const annotation = metric.annotate?.(state, before);
      if (!annotation) continue;
      const { node: nodeId, word, eli5, expert, cause } = annotation;
      world.node(nodeId).annotation = word;
      this.emit("remark", nodeId, null, 0, cause, { word, eli5, expert });
    }
    for (let i = 0; i < monitors.length; i++) {
      const monitor = monitors[i]!;
      const state = monitor.observe(world.monitorStates[i], view, world);
      if (state === world.monitorStates[i]) continue;
      world.monitorStates[i] = state;
      const last = world.results[i]!;
      let result = monitor.check(state, world);
      if (result.verdict === "violated" && result.guaranteed === undefined) {
        // Record whether the settings guaranteed the invariant when the violation began, because they can change later.
        const known = last.verdict === "violated" ? last : result;
        result = { ...result, guaranteed: isGuaranteed(monitor, known, world.settings) };
      }
      world.results[i] = result;
      if (result.verdict === last.verdict && result.guaranteed === last.guaranteed) continue;
      // Checks pause and resume with every fault. That says nothing about the protocol, so it stays out of the trace.
      if (isUnviolated(result) && isUnviolated(last)) continue;
      const cause = result.events?.at(-1) ?? events.at(-1)?.id ?? 0;
      const guaranteed = isGuaranteed(monitor, result, world.settings);
      const event = this.emit("verdict", null, null, 0, cause, {
        monitor: monitor.id,
        result,
        guaranteed,
      });
      if (result.verdict === "violated" && guaranteed)
        this.host.breakReason = { type: "violation", event };
    }
  }
}

function noteActivity({ activity, time }: World, events: readonly TraceEvent[]): void {
  for (const event of events) {
    if (event.type === "deliver") activity.delivery = time;
    else if (event.type === "call") activity.call = time;
    else if (event.type === "return" && event.data.outcome === "ok") activity.success = time;
  }
}
