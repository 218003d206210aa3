/** Turns the run at the playhead into the frame that the page needs: the difference to the frame before. */
import { printLatency, type Latency, type LinkConditions } from "../kernel/conditions.ts";
import { isCrowd } from "../kernel/crowd.ts";
import type { UndoHistory } from "../kernel/undo-history.ts";
import type { Alarm } from "../kernel/journal.ts";
import { isPromised } from "../kernel/monitor.ts";
import type { Network } from "../kernel/network.ts";
import { printIntervention } from "../kernel/script-text.ts";
import type { Lane, Run } from "../kernel/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import type { EventId } from "../kernel/trace.ts";
import type { NodeView } from "../sdk/view/view.ts";
import type { Flight, NodeState, Timer, World } from "../kernel/world.ts";
import type {
  AlarmFrame,
  Caption,
  Conditions,
  Delay,
  FlightFrame,
  Frame,
  Landing,
  LaneFrame,
  NetworkFrame,
  NodeFrame,
  StallsFrame,
  TraceRow,
} from "../wire/frame.ts";
import { Rows } from "./rows.ts";

/** At most so many rows go to the page in one frame; the newest. */
const MOST_ROWS = 60_000;
/** How far back a caption is looked for after a jump, in trace events. */
const CAPTION_REACH = 4_000;
/** An answer that went well is not told within so long of anything else, in simulated µs. */
const STORY_TIME = 2_000_000;
/** Readings are refreshed this often even if no meter has changed, because old samples leave their windows. In simulated µs. */
const READING_INTERVAL = 200_000;
/** Networks with more directions than this tell only those that hands have changed. */
const MOST_DIRECTIONS = 400;

interface SentNode {
  readonly state: unknown;
  readonly status: NodeState["status"];
  readonly disk: unknown;
  readonly clock: unknown;
  readonly remark: string | null;
  readonly slow: number;
  readonly traitor: string | null;
  readonly lies: NodeState["lies"];
  readonly timers: readonly Timer[];
}

export class Frames {
  private number = 0;
  private readonly rows: Rows;
  private nodes: (SentNode | undefined)[] = [];
  private flights = new Map<number, Flight>();
  private network: Network | null = null;
  private timersHeld = false;
  private connections: World["connections"] | null = null;
  private settings: unknown = null;
  private meters: readonly unknown[] = [];
  private readAt = 0;
  private findings: readonly unknown[] = [];
  private lanes = "";
  private lane: Lane | null = null;
  private lastRow: EventId = 0;
  private lastEvent: EventId = 0;
  /** The last row that tells the story, and the last answer that went well. */
  private story: TraceRow | null = null;
  private answer: TraceRow | null = null;

  constructor(
    private readonly run: Run<LessonScenario>,
    private readonly undoHistory: UndoHistory,
  ) {
    this.rows = new Rows(run.scenario);
  }

  /** @param whole send everything, because the playhead has jumped. */
  make(whole: boolean, alarm: Alarm | null): Frame {
    const { run } = this;
    const { world } = run;
    if (whole || run.lane !== this.lane) {
      whole = true;
      this.nodes = [];
      this.flights = new Map();
    }
    const landed = whole ? [] : this.landings(world);
    const rows = this.newRows();
    const frame: Frame = {
      number: ++this.number,
      time: world.time,
      step: world.steps,
      event: world.lastEvent,
      end: Math.max(run.lane.end, world.time),
      hash: run.hash(),
      whole,
      nodes: this.changedNodes(world),
      flights: this.changedFlights(world),
      landed,
      network: this.changedNetwork(world),
      settings: this.changed("settings", world.settings, whole),
      ...this.measured(world, whole),
      verdicts: this.verdicts(world, whole),
      caption: this.findCaption(world, whole, rows?.added ?? []),
      rows,
      lanes: this.changedLanes(),
      undo: this.undoHistory.next,
      alarm: alarm && this.describeAlarm(alarm),
      counters: { ...world.counters },
    };
    this.lastEvent = world.lastEvent;
    return frame;
  }

  private changed<T>(name: "settings", value: T, whole: boolean): T | null {
    if (!whole && this[name] === value) return null;
    this[name] = value;
    return value;
  }

  // ── Nodes and messages ──────────────────────────────────────────────────────────────────────────────────────

  private changedNodes(world: World): NodeFrame[] {
    const frames: NodeFrame[] = [];
    world.nodes.forEach((node, i) => {
      const sent = this.nodes[i];
      const same =
        sent !== undefined &&
        sent.state === node.state &&
        sent.status === node.status &&
        sent.disk === node.disk &&
        sent.clock === node.clock &&
        sent.remark === node.remark &&
        sent.slow === node.slow &&
        sent.traitor === node.traitor &&
        sent.lies === node.lies &&
        sent.timers.length === node.timers.length &&
        sent.timers.every((timer, k) => timer === node.timers[k]);
      if (same) return;
      const { state, status, disk, clock, remark, slow, traitor, lies } = node;
      const timers = node.timers.slice();
      this.nodes[i] = { state, status, disk, clock, remark, slow, traitor, lies, timers };
      frames.push(this.nodeFrame(node));
    });
    return frames;
  }

  /** All nodes of a world that is looked at aside. */
  nodesOf(world: World): NodeFrame[] {
    return world.nodes.map((node) => this.nodeFrame(node));
  }

  private nodeFrame(node: NodeState): NodeFrame {
    const { chance = {} } = this.run.scenario.presenters[node.spec.kind] ?? {};
    const timers = node.timers
      .filter(({ label, waits }) => waits !== null || !Object.hasOwn(chance, label))
      .map(({ label, set, time, waits }) => ({ label, set, due: time, waits: waits !== null }));
    return {
      id: node.spec.id,
      status: node.status,
      mode: node.mode,
      view: this.viewOf(node),
      timers,
      clock: node.clock,
      remark: node.remark === null ? null : node.remark,
      ...(node.calls.length > 0 && { waitingSince: node.calls.map(({ began }) => began) }),
      slow: node.slow,
      traitor: node.traitor,
      ...(node.lies.length > 0 && { lies: node.lies }),
    };
  }

  private viewOf(node: NodeState): NodeView {
    const presenter = this.run.scenario.presenters[node.spec.kind];
    if (!presenter) throw new Error(`kind ${node.spec.kind} has no presenter`);
    if (node.status !== "crashed") return presenter.view(node.state, { id: node.spec.id });
    return {
      role: "down",
      tone: "crashed",
      shape: node.spec.kind === "client" ? "rounded" : "circle",
      ...presenter.down(node.disk),
    };
  }

  private changedFlights(world: World): FlightFrame[] {
    const frames: FlightFrame[] = [];
    for (const flight of world.flights.values()) {
      if (this.flights.get(flight.id) === flight) continue;
      this.flights.set(flight.id, flight);
      const from = world.nodes[flight.from]!.spec.id;
      const to = world.nodes[flight.to]!.spec.id;
      const { id, sent, since, progress, arrives, waits, cause } = flight;
      frames.push({
        id,
        from,
        to,
        type: flight.message.type,
        view: this.rows.messageView(from, flight.message),
        sent,
        since,
        progress,
        arrives,
        waits: waits === "turn" ? "node" : waits,
        cause,
      });
    }
    return frames;
  }

  /** What has become of the messages that the page still shows. */
  private landings(world: World): Landing[] {
    const gone = new Set<number>();
    for (const id of this.flights.keys()) if (!world.flights.has(id)) gone.add(id);
    if (gone.size === 0) return [];
    const landed: Landing[] = [];
    for (const event of this.run.trace.range(this.lastEvent + 1, world.lastEvent)) {
      if (!gone.has(event.message)) continue;
      if (event.kind === "deliver")
        landed.push({ id: event.message, time: event.time, lost: null });
      else if (event.kind === "drop")
        landed.push({
          id: event.message,
          time: event.time,
          lost: { reason: event.data.reason, at: event.data.at },
        });
    }
    // A recording's message stays on the stage for a while after it has arrived.
    if (this.run.scenario.recorded)
      for (const id of gone) landed.push({ id, time: world.time, lost: null });
    for (const id of gone) this.flights.delete(id);
    return landed;
  }

  // ── Network, meters, verdicts ───────────────────────────────────────────────────────────────────────────────

  private changedNetwork(world: World): NetworkFrame | null {
    const { network, holdTimers, connections } = world;
    const same = this.network === network && this.connections === connections;
    if (same && this.timersHeld === holdTimers) return null;
    this.connections = connections;
    this.network = network;
    this.timersHeld = holdTimers;
    const { scenario } = this.run;
    // In a crowd only what hands have touched is told; what a partition cuts, the partition says.
    const pairs = [...(isCrowd(scenario.nodes) ? network.touched() : network.directions())];
    const name = (i: number) => scenario.nodes[i]!.id;
    const directions = pairs.map(([a, b]) => ({
      from: name(a),
      to: name(b),
      link: network.link(a, b)!,
    }));
    const conditions = directions.map(({ from, to, link }) => {
      const is = conditionsOf(link.conditions);
      const usual = conditionsOf(link.usual);
      return { from, to, ...is, usual: sameConditions(is, usual) ? null : usual };
    });
    const stalls: StallsFrame = {
      directions: directions
        .filter(({ link }) => link.stall !== null)
        .map(({ from, to }) => ({ from, to })),
      partition: network.partitionStall !== null,
      stuck: [...connections.values()]
        .filter(({ state }) => state === "stuck")
        .map(({ from, to, set, time, givesUp }) => {
          return { from: name(from), to: name(to), set, due: time, givesUp: time === givesUp };
        }),
    };
    return {
      ...((network.stalls || stalls.stuck.length > 0) && { stalls }),
      cut: directions.filter(({ link }) => link.cut).map(({ from, to }) => ({ from, to })),
      held: directions.filter(({ link }) => link.held).map(({ from, to }) => ({ from, to })),
      holdAll: network.holdAll,
      holdTimers,
      partition: network.partition,
      conditions:
        pairs.length <= MOST_DIRECTIONS
          ? conditions
          : conditions.filter(({ usual }) => usual !== null),
    };
  }

  private measured(world: World, whole: boolean): Pick<Frame, "readings" | "figures"> {
    const changed = whole || this.meters.some((memory, i) => memory !== world.meters[i]);
    if (!changed && world.time - this.readAt < READING_INTERVAL)
      return { readings: null, figures: null };
    this.readAt = world.time;
    const { meters } = this.run.scenario;
    const readings = meters.flatMap((meter, i) => [...meter.read(world.meters[i], world)]);
    if (!changed) return { readings, figures: null };
    this.meters = world.meters.slice();
    return {
      readings,
      figures: Object.fromEntries(
        meters.flatMap((meter, i) =>
          meter.figure ? [[meter.id, meter.figure(world.meters[i], world)] as const] : [],
        ),
      ),
    };
  }

  private verdicts(world: World, whole: boolean): Frame["verdicts"] {
    // `promised` depends on the settings, which were compared just before.
    if (
      !whole &&
      this.findings.length > 0 &&
      this.findings[0] === world.settings &&
      world.findings.every((finding, i) => finding === this.findings[i + 1])
    )
      return null;
    this.findings = [world.settings, ...world.findings];
    return this.run.scenario.monitors.map((monitor, i) => ({
      id: monitor.id,
      finding: world.findings[i]!,
      promised: isPromised(monitor, world.findings[i]!, world.settings),
    }));
  }

  private describeAlarm(alarm: Alarm): AlarmFrame {
    const event = this.run.event(alarm.event);
    const row = event && this.rows.row(event);
    return {
      kind: alarm.kind,
      event: alarm.event,
      simple: row?.simple ?? "",
      expert: row?.expert ?? "",
    };
  }

  // ── Trace ───────────────────────────────────────────────────────────────────────────────────────────────────

  private newRows(): { from: EventId; added: TraceRow[] } | null {
    const { lane, trace } = this.run;
    if (lane !== this.lane) {
      const shared =
        this.lane !== null && lane.parent === this.lane.id
          ? Math.min(this.lastRow, lane.fromEvent)
          : 0;
      this.lane = lane;
      this.lastRow = shared;
      return { from: shared + 1, added: this.takeRows(trace.last) };
    }
    return trace.last === this.lastRow
      ? null
      : { from: this.lastRow + 1, added: this.takeRows(trace.last) };
  }

  private takeRows(last: EventId): TraceRow[] {
    const first = Math.max(this.lastRow, last - MOST_ROWS) + 1;
    this.lastRow = last;
    return this.run.events(first, last).map((event) => this.rows.row(event));
  }

  /** The last row worth a sentence. An answer that went well waits until the story has had its time. */
  private findCaption(world: World, whole: boolean, added: readonly TraceRow[]): Caption | null {
    if (whole || world.lastEvent < this.lastEvent) {
      this.story = null;
      this.answer = null;
      this.lookBack(world.lastEvent, Math.max(1, world.lastEvent - CAPTION_REACH));
    } else if (added.length > 0) {
      for (const row of added) if (row.id <= world.lastEvent) this.noteForCaption(row);
    } else {
      this.lookBack(world.lastEvent, this.lastEvent + 1);
    }
    const { story, answer } = this;
    const told = answer && (!story || answer.time - story.time > STORY_TIME) ? answer : story;
    return told && captionOf(told);
  }

  private noteForCaption(row: TraceRow): void {
    if (row.weight === "detail") return;
    if (row.kind === "return" && row.weight === "event" && row.tone === "client") this.answer = row;
    else this.story = row;
  }

  private lookBack(last: EventId, first: EventId): void {
    const found: TraceRow[] = [];
    for (let id = last; id >= first; id--) {
      const event = this.run.trace.get(id);
      if (!event) break;
      const row = this.rows.row(event);
      if (row.weight === "detail") continue;
      found.push(row);
      if (row.kind !== "return") break;
    }
    for (const row of found.reverse()) this.noteForCaption(row);
  }

  // ── Lanes ───────────────────────────────────────────────────────────────────────────────────────────────────

  private changedLanes(): LaneFrame[] | null {
    const { run } = this;
    const key = `${run.lane.id}/${run.lanes.map((lane) => `${lane.id}:${lane.steps.length}:${lane.name ?? ""}`).join()}/${run.trace.interventions.length}`;
    if (key === this.lanes) return null;
    this.lanes = key;
    return run.lanes.map((lane) => ({
      id: lane.id,
      label: run.labelOf(lane),
      name: lane.name,
      parent: lane.parent,
      from: lane.from,
      end: lane.end,
      current: lane === run.lane,
      interventions: lane.steps.map(({ at, what }, i) => ({
        at,
        text: printIntervention(what),
        do: what.do,
        event: lane === run.lane ? (run.trace.interventions[i] ?? null) : null,
      })),
    }));
  }
}

function conditionsOf({ latency, loss, duplication, order }: LinkConditions): Conditions {
  return { latency: printLatency(latency), delay: delayOf(latency), loss, duplication, order };
}

function delayOf(latency: Latency): Delay {
  switch (latency.kind) {
    case "fixed":
      return { middle: latency.value, jitter: 0, tail: false };
    case "uniform": {
      const { low, high } = latency;
      const [middle, jitter] = [(low + high) / 2, (high - low) / 2];
      return { middle: Math.round(middle), jitter: Math.round(jitter), tail: false };
    }
    case "exponential":
      return { middle: latency.floor, jitter: latency.mean, tail: true };
  }
}

function sameConditions(a: Conditions, b: Conditions): boolean {
  return (
    a.latency === b.latency &&
    a.loss === b.loss &&
    a.duplication === b.duplication &&
    a.order === b.order
  );
}

function captionOf(row: TraceRow): Caption {
  const { id, time, node, simple, expert, source } = row;
  return { event: id, time, node, simple, expert, ...(source === undefined ? {} : { source }) };
}
