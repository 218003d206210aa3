/**
 * The hybrid logical clock as pure functions (Kulkarni et al. 2014, Figure 5). `l` is the highest physical time that a
 * node has seen, on its own clock or in a message. `c` counts events while `l` stays the same. The pair (l, c) is a
 * logical clock, and `l` is never further from true time than the worst physical clock has been.
 */
import { MILLISECOND, type Micros } from "#sdk";

/** A timestamp. */
export interface HLC {
  /** A reading of some node's physical clock, in whole milliseconds. */
  readonly l: number;
  /** The number of consecutive events with this `l`. */
  readonly c: number;
}

export const START: HLC = { l: 0, c: 0 };

/** Converts a wall clock reading in µs to the whole milliseconds that timestamps use. */
export function physicalTime(now: Micros): number {
  return Math.floor(now / MILLISECOND);
}

/** Returns the timestamp of a send event or local event at physical time `pt`. */
export function tick({ l, c }: HLC, pt: number): HLC {
  return pt > l ? { l: pt, c: 0 } : { l, c: c + 1 };
}

/** The source of a receive event's `l`. */
export type Leader = "physical" | "own" | "message" | "both";

/** Returns which time is highest at a receive event. `both` means that the node and the message have the same `l`. */
export function leaderOf(own: HLC, message: HLC, pt: number): Leader {
  const l = Math.max(own.l, message.l, pt);
  if (l === own.l) return l === message.l ? "both" : "own";
  return l === message.l ? "message" : "physical";
}

/** Returns the timestamp of receiving a message that carries the timestamp `message`. */
export function receive(own: HLC, message: HLC, pt: number): HLC {
  switch (leaderOf(own, message, pt)) {
    case "both":
      return { l: own.l, c: Math.max(own.c, message.c) + 1 };
    case "own":
      return { l: own.l, c: own.c + 1 };
    case "message":
      return { l: message.l, c: message.c + 1 };
    case "physical":
      return { l: pt, c: 0 };
  }
}

/** Compares by `l` and then by `c`. The result is negative if `a` is earlier. */
export function compare(a: HLC, b: HLC): number {
  return a.l - b.l || a.c - b.c;
}

export function later(a: HLC, b: HLC): HLC {
  return compare(a, b) < 0 ? b : a;
}

/** The paper uses 64 bits: the upper 48 for `l` and the lower 16 for `c`. */
const ROOM_FOR_C = 1 << 16;

/** Packs a timestamp into one number that sorts the same way. It's exact for about four years of milliseconds. */
export function pack({ l, c }: HLC): number {
  return l * ROOM_FOR_C + c;
}

export function unpack(packed: number): HLC {
  const l = Math.floor(packed / ROOM_FOR_C);
  return { l, c: packed - l * ROOM_FOR_C };
}

/** Formats a physical time in seconds, such as `3.250`. */
export function formatTime(ms: number): string {
  return (ms / 1_000).toFixed(3);
}

/** Formats a timestamp exactly, such as `3.250 #2`. A counter of 0 is omitted. */
export function formatHLC({ l, c }: HLC): string {
  return c === 0 ? formatTime(l) : `${formatTime(l)} #${c}`;
}

/** Formats a timestamp to a tenth of a second for the canvas, such as `4.1 s #7`. */
export function describeHLC({ l, c }: HLC): string {
  return `${(l / 1_000).toFixed(1)} s${c === 0 ? "" : ` #${c}`}`;
}
