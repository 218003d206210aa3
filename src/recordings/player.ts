/**
 * Plays a recording of a real system in place of the simulation engine. It emits the same trace events that a
 * simulation would, and keeps a `World` up to date for display and rewinding. It runs no protocol code and uses no
 * randomness.
 */
import type { NodeId } from "../sim/behavior.ts";
import { fingerprint } from "../sim/random.ts";
import type { Intervention } from "../sim/intervention.ts";
import { Journal, type JournalOptions } from "../sim/journal.ts";
import { HOLDS } from "../sim/monitor.ts";
import { Network } from "../sim/network.ts";
import { hashCall, hashMessage, hashResult, runHash } from "../sim/run-hash.ts";
import type { Driver } from "../sim/driver.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import type { Micros } from "../sim/time.ts";
import type { DropReason, EventId } from "../sim/trace.ts";
import { freshNode, World, type InFlightMessage } from "../sim/world.ts";
import { operationLabel, messageOf, UNKNOWN, type RecordedNodeState } from "./styles.ts";
import type { RecordedMessage, RecordedMode, RecordedOperation } from "./recording.ts";
import { firstAfter, wasBuffered, type Cue, type Schedule } from "./schedule.ts";

/**
 * Maps a recording's line numbers to trace event IDs. The IDs are the same in every playback, so players share the
 * maps.
 */
export interface Events {
  /**
   * Maps each line number in the recording file to the `send`, `call`, `stateName`, or `log` event that the line
   * produced.
   */
  readonly began: Map<number, EventId>;
  /** Maps the line number of each message in the recording file to the trace event that delivered it. */
  readonly arrived: Map<number, EventId>;
}

export class Player implements Driver {
  /** The playback state. Here, `world.sequence` is the index of the next item in `schedule.cues`. */
  world: World;
  breakReason = null;
  private readonly journal: Journal;

  constructor(
    scenario: LessonScenario,
    private readonly schedule: Schedule,
    private readonly events: Events,
    options: JournalOptions,
  ) {
    const nodes = scenario.nodes.map((spec, i) => ({ ...freshNode(spec, i, 0), state: UNKNOWN }));
    this.world = new World(nodes, Network.of(scenario, 0), { parameters: {}, rules: {} });
    this.journal = new Journal(this, scenario, options, () => HOLDS);
  }

  start(): void {
    for (const mode of this.schedule.initially) this.enter(mode, 0, false);
    this.journal.conclude(null, undefined);
  }

  next(limit: Micros): boolean {
    const cue = this.schedule.cues[this.world.sequence];
    if (cue === undefined || cue.time > limit) return false;
    this.idle(cue.time);
    this.world.sequence++;
    this.world.steps++;
    this.play(cue);
    this.journal.conclude(null, undefined);
    return true;
  }

  /**
   * Advances time, but not past the recording's end. Along the way, it starts animating buffered messages and removes
   * delivered ones from the canvas.
   */
  idle(time: Micros): void {
    const { world } = this;
    const { moves, duration } = this.schedule;
    const to = Math.min(time, duration);
    if (to <= world.time) return;
    for (let i = firstAfter(moves, world.time); (moves[i]?.time ?? Infinity) <= to; i++) {
      const { message, type } = moves[i]!;
      const packet = world.packets.get(message);
      if (packet && type === "sets out") world.packets.set(message, { ...packet, waits: null });
      else world.packets.delete(message);
    }
    world.time = to;
  }

  /**
   * Shows a fault on the canvas. The fault doesn't affect messages, because the recording already says which ones
   * arrived.
   */
  apply(time: Micros, what: Intervention): void {
    while (this.next(time)) continue;
    this.idle(time);
    const { world } = this;
    const { emit } = this.journal;
    world.steps++;
    const event = emit("intervention", null, null, 0, 0, { what });
    world.network = world.network.after(what);
    if (what.type === "crash" || what.type === "restart") {
      const status = what.type === "crash" ? "crashed" : "up";
      Object.assign(world.node(what.node), { status, state: UNKNOWN, stateName: "" });
      if (what.type === "restart")
        emit("restart", what.node, null, 0, event, { wiped: what.wiped });
      else emit("crash", what.node, null, 0, event, null);
    } else if (what.type === "pause" || what.type === "resume") {
      world.node(what.node).status = what.type === "pause" ? "paused" : "up";
      emit(what.type, what.node, null, 0, event, null);
    }
    this.journal.conclude(null, undefined);
  }

  hash(): string {
    return runHash(this.world);
  }

  private play({ entry, ends, number }: Cue): void {
    const { began, arrived } = this.events;
    const cause = ends
      ? began.get(entry.line)!
      : (arrived.get(entry.cause) ?? began.get(entry.cause) ?? 0);
    switch (entry.kind) {
      case "message":
        return ends ? this.arrive(entry, number, cause) : this.send(entry, number, cause);
      case "operation": {
        const node = this.world.node(entry.client);
        node.state = {
          ...(node.state as RecordedNodeState),
          lastOperation: operationLabel(entry, ends),
        };
        return ends ? this.answer(entry, cause) : this.call(entry, cause);
      }
      case "mode":
        return this.enter(entry, cause, true);
      case "note": {
        const logEvent = { name: "log", data: { text: entry.text } };
        began.set(entry.line, this.journal.emit("log", entry.node, null, 0, cause, logEvent));
      }
    }
  }

  private send(entry: RecordedMessage, id: number, cause: EventId): void {
    const { world } = this;
    const { minVisibleTime } = this.schedule;
    const { time, from, to, took } = entry;
    const message = messageOf(entry);
    const data = { message, arrives: time + (took ?? minVisibleTime) };
    hashMessage(world, fingerprint(message.type), this.indexOf(to));
    const event = this.journal.emit("send", from, to, id, cause, data);
    this.events.began.set(entry.line, event);
    world.counters.sent++;
    world.lastMessage = id;
    const arrives = time + Math.max(took ?? 0, minVisibleTime);
    const kept = wasBuffered(entry, this.schedule);
    const packet: InFlightMessage = {
      type: "packet",
      time: arrives,
      sequence: id,
      id,
      from: this.indexOf(from),
      to: this.indexOf(to),
      message,
      cause: event,
      sent: time,
      arrives,
      fate: took === null ? "lost" : "arrives",
      since: kept ? arrives - minVisibleTime : time,
      progress: 0,
      waits: kept ? "retransmission" : null,
    };
    world.packets.set(id, packet);
  }

  private arrive(entry: RecordedMessage, id: number, cause: EventId): void {
    const { counters, packets } = this.world;
    const { from, to, line } = entry;
    const message = messageOf(entry);
    if (entry.took !== null) {
      counters.delivered++;
      this.events.arrived.set(line, this.journal.emit("deliver", to, from, id, cause, { message }));
      return;
    }
    const reason = this.lossOf(from, to);
    counters[reason === "crashed" ? "refused" : reason]++;
    packets.delete(id);
    this.journal.emit("drop", from, to, id, cause, { message, reason, at: 0.5 });
  }

  private lossOf(from: NodeId, to: NodeId): Extract<DropReason, "cut" | "crashed" | "lost"> {
    const { network } = this.world;
    if (network.link(this.indexOf(from), this.indexOf(to))?.cut) return "cut";
    return this.world.node(to).status === "crashed" ? "crashed" : "lost";
  }

  private call({ client, operation, line }: RecordedOperation, cause: EventId): void {
    this.world.counters.calls++;
    hashCall(this.world, operation);
    const event = this.journal.emit("call", client, null, 0, cause, { op: line, operation });
    this.events.began.set(line, event);
  }

  private answer(entry: RecordedOperation, call: EventId): void {
    const { counters } = this.world;
    const { client, operation, outcome, answer, error, line, time, took } = entry;
    counters.returns++;
    counters[outcome === "fail" ? "failed" : outcome]++;
    if (outcome === "ok") counters.latency += took ?? 0;
    hashResult(this.world, outcome, answer);
    this.journal.emit("return", client, null, 0, call, {
      op: line,
      operation,
      outcome,
      call,
      began: time,
      ...(answer !== undefined && { value: answer }),
      ...(error !== "" && {
        data: { reason: error, ...(error.startsWith("no answer") && { answered: false }) },
      }),
    });
  }

  /**
   * Applies a recorded change to a node's state.
   * @param announce Whether to also emit a log event. It's false for a node's initial state.
   */
  private enter(entry: RecordedMode, cause: EventId, announce: boolean): void {
    const { node: id, mode, term, detail, line } = entry;
    const { emit } = this.journal;
    const node = this.world.node(id);
    // Ignore states that were reported for a crashed node.
    if (node.status === "crashed") return;
    const shown: RecordedNodeState = { mode, term, detail };
    if (mode !== node.stateName)
      this.events.began.set(
        line,
        emit("stateName", id, null, 0, cause, { from: node.stateName, to: mode }),
      );
    if (announce)
      this.events.began.set(
        line,
        emit("log", id, null, 0, cause, { name: "is", data: { ...shown } }),
      );
    Object.assign(node, { state: shown, stateName: mode });
  }

  private indexOf(node: NodeId): number {
    return this.world.node(node).index;
  }
}
