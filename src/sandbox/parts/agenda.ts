import { Mutable, type Micros } from "#sdk";
import type { Node } from "./component.ts";

/** Something that waits for a moment in time, such as a job that is being worked on. */
export interface Alarm extends Mutable {
  ring(node: Node): void;
}

/** The names of alarms, which the trace and the statechart show as timers. */
export const ALARMS = ["workDone", "timeout", "retry", "batchDue"] as const;
type AlarmName = (typeof ALARMS)[number];

const TIMER = { id: "agenda" };

/**
 * A node's alarms, in a binary heap behind a single timer. The simulator searches a node's timers linearly, which is
 * too slow for one timer per request. An alarm can't be canceled, so it must check whether it still matters.
 */
export class Agenda extends Mutable {
  private readonly times: Micros[] = [];
  private readonly names: AlarmName[] = [];
  private readonly alarms: Alarm[] = [];
  /** When the timer is due, on the node's monotonic clock. It's -Infinity while alarms ring, so that none sets it. */
  private due = Infinity;

  get size(): number {
    return this.times.length;
  }

  /** Rings an alarm after `delay` simulated µs. */
  add(node: Node, delay: Micros, name: AlarmName, alarm: Alarm): void {
    const time = node.monotonic + delay;
    let at = this.times.length;
    while (at > 0 && this.times[(at - 1) >> 1]! > time) at = this.move((at - 1) >> 1, at);
    this.put(at, time, name, alarm);
    if (time < this.due) this.setTimer(node);
  }

  /** Rings every alarm that is due. Call it when the timer fires. */
  ringDue(node: Node): void {
    const now = node.monotonic;
    this.due = -Infinity;
    while (this.times.length > 0 && this.times[0]! <= now) this.takeFirst().ring(node);
    this.due = Infinity;
    if (this.times.length > 0) this.setTimer(node);
  }

  private setTimer(node: Node): void {
    this.due = this.times[0]!;
    node.setTimer(this.names[0]!, this.due - node.monotonic, TIMER);
  }

  private takeFirst(): Alarm {
    const { times } = this;
    const first = this.alarms[0]!;
    const time = times.pop()!;
    const name = this.names.pop()!;
    const alarm = this.alarms.pop()!;
    if (times.length === 0) return first;
    let at = 0;
    for (let child = 1; child < times.length; child = 2 * at + 1) {
      if (child + 1 < times.length && times[child + 1]! < times[child]!) child++;
      if (times[child]! >= time) break;
      at = this.move(child, at);
    }
    this.put(at, time, name, alarm);
    return first;
  }

  /** Moves an entry within the heap and returns the slot that it left. */
  private move(from: number, to: number): number {
    this.put(to, this.times[from]!, this.names[from]!, this.alarms[from]!);
    return from;
  }

  private put(at: number, time: Micros, name: AlarmName, alarm: Alarm): void {
    this.times[at] = time;
    this.names[at] = name;
    this.alarms[at] = alarm;
  }
}
