/**
 * The timetable of orders and rounds. To detect a missing message (assumption A3), a general has to know when it was
 * due, so all generals follow one schedule on synchronized clocks (Lamport, Shostak & Pease 1982, §6).
 */
import type { Micros } from "#sdk";

/** The schedule, in µs on each general's clock. */
export interface Schedule {
  /** When the first order is given. */
  readonly first: Micros;
  /** The time between orders. */
  readonly period: Micros;
  /** The length of a round, which exceeds the longest message delay. */
  readonly round: Micros;
}

/** Returns when an order is given. Orders are numbered from 1. */
export function beginOf({ first, period }: Schedule, number: number): Micros {
  return first + (number - 1) * period;
}

/** Returns when a round ends. The commander sends in round 0, and each later round relays the previous one. */
export function endOfRound(schedule: Schedule, number: number, round: number): Micros {
  return beginOf(schedule, number) + (round + 1) * schedule.round;
}

/** Returns the number of the latest order at this time, or 0 before the first. */
export function numberAt({ first, period }: Schedule, now: Micros): number {
  return Math.max(0, Math.floor((now - first) / period) + 1);
}

/** Returns the number of the order that starts nearest to this time, which allows for slightly inaccurate timers. */
export function nearestNumber({ first, period }: Schedule, now: Micros): number {
  return Math.max(0, Math.round((now - first) / period) + 1);
}

/** Returns the time until the next order, which is at least 1 µs. */
export function untilNextOrder(schedule: Schedule, now: Micros): Micros {
  return Math.max(1, beginOf(schedule, numberAt(schedule, now) + 1) - now);
}

/** Returns whether the order that starts now is newer than order `number`. */
export function isNewOrderDue(schedule: Schedule, number: number, now: Micros): boolean {
  return nearestNumber(schedule, now) > number;
}
