/** Draws a node's animations: its timer ring, and the pulse when its role or term changes. */
import { easeCubicOut } from "d3";
import type { NodeFrame, TimerFrame } from "../../worker/messages/frame.ts";
import { circle, type DrawContext } from "./draw-context.ts";
import type { Palette, Tone } from "./colors.ts";
import type { Layout, NodePosition } from "./layout.ts";
import { badgeRadius, toneOf } from "./nodes.ts";

/** Returns the timer shown as a countdown ring around a node, or null if no such timer is running. */
export function ringTimer(frame: NodeFrame): TimerFrame | null {
  if (frame.status === "crashed" || frame.view.ring === undefined) return null;
  return frame.timers.find((timer) => timer.label === frame.view.ring) ?? null;
}

/**
 * Returns how full a timer's countdown ring is, from 1 (full) to 0 (expired). `whole` is the duration that a full ring
 * represents, in simulated µs.
 */
export function remainingFraction(
  timer: TimerFrame,
  time: number,
  whole = timer.due - timer.set,
): number {
  const span = Math.max(whole, timer.due - timer.set);
  return span <= 0 ? 0 : Math.max(0, Math.min(1, (timer.due - time) / span));
}

interface Arc {
  readonly position: NodePosition;
  readonly from: number;
  readonly to: number;
}

/** The position of the badge on a node's timer ring, in radians clockwise from the top. */
const BADGE = Math.PI / 4;

function badgeGap(position: NodePosition): number {
  return (badgeRadius(position) + position.r * 0.1) / position.ring;
}

/** Adds an arc of a node's ring to the current path. Angles are in radians, clockwise from the top. */
function arc(ctx: DrawContext, { x, y, ring }: NodePosition, from: number, to: number): void {
  if (to <= from) return;
  ctx.moveTo(x + ring * Math.sin(from), y - ring * Math.cos(from));
  ctx.arc(x, y, ring, from - Math.PI / 2, to - Math.PI / 2);
}

export function drawRings(
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  nodes: ReadonlyMap<string, NodeFrame>,
  time: number,
  steps: number | null,
  playing: boolean,
): void {
  const arcs = new Map<string, Arc[]>();
  for (const frame of nodes.values()) {
    const position = layout.positions.get(frame.id);
    const timer = ringTimer(frame);
    if (!position || !timer) continue;
    let fraction = remainingFraction(timer, time, frame.view.ringSpan);
    if (steps !== null) fraction = Math.ceil(fraction * steps) / steps;
    if (fraction <= 0.004) continue;
    // Briefly thicken the ring when its timer has just been set, because a ring that merely refills is easy to miss.
    const fresh = playing && steps === null ? Math.max(0, 1 - (1 - fraction) / 0.09) : 0;
    const key = `${toneOf(frame)} ${frame.status === "paused" ? "paused" : ""} ${Math.round(fresh * 3)}`;
    // Start and end the ring on either side of the node's badge, so that the badge never hides the end of the
    // countdown.
    const gap = badgeGap(position);
    const from = frame.view.badge ? BADGE + gap : 0;
    const whole = 2 * Math.PI - (frame.view.badge ? 2 * gap : 0);
    const one = { position, from, to: from + fraction * whole };
    const same = arcs.get(key);
    if (same) same.push(one);
    else arcs.set(key, [one]);
  }
  const wide = Math.max(2, layout.r * 0.085);
  ctx.lineCap = "round";
  for (const [key, same] of arcs) {
    const [tone, paused, fresh] = key.split(" ") as [Tone, string, string];
    ctx.beginPath();
    for (const { position, from, to } of same) arc(ctx, position, from, to);
    ctx.strokeStyle = palette.tone[tone];
    ctx.lineWidth = wide * (1 + Number(fresh) * 0.2);
    if (paused !== "") {
      ctx.lineCap = "butt";
      ctx.setLineDash([wide, wide]);
    }
    ctx.stroke();
    ctx.setLineDash([]);
    ctx.lineCap = "round";
  }
  ctx.lineCap = "butt";
}

/** Starts a path for the thin ring around a hovered or selected node, with gaps for its badges. The caller strokes it. */
export function drawHalo(
  ctx: DrawContext,
  position: NodePosition,
  frame: NodeFrame | undefined,
): void {
  const ring = position.ring + Math.max(4, position.r * 0.11);
  const around = { ...position, ring };
  const gap = (badgeRadius(position) + position.r * 0.1) / ring;
  const right = frame?.view.badge ? gap : 0;
  const leftward = frame?.status === "paused" ? gap : 0;
  ctx.beginPath();
  arc(ctx, around, BADGE + right, 2 * Math.PI - BADGE - leftward);
  arc(ctx, around, 2 * Math.PI - BADGE + leftward, 2 * Math.PI + BADGE - right);
}

/** The animation for a node whose status, role, or term has just changed. */
export interface Pulse {
  readonly node: string;
  readonly tone: Tone;
  /** The wall-clock time at which the animation began, in ms. */
  readonly began: number;
}

export const PULSE = 620;

export function drawPulses(
  ctx: DrawContext,
  palette: Palette,
  layout: Layout,
  pulses: readonly Pulse[],
  now: number,
): void {
  for (const pulse of pulses) {
    const position = layout.positions.get(pulse.node);
    const fraction = (now - pulse.began) / PULSE;
    if (!position || fraction < 0 || fraction >= 1) continue;
    ctx.beginPath();
    circle(ctx, position.x, position.y, position.ring + position.r * 0.42 * easeCubicOut(fraction));
    ctx.globalAlpha = (1 - fraction) * 0.7;
    ctx.strokeStyle = palette.tone[pulse.tone];
    ctx.lineWidth = Math.max(1.5, position.r * 0.09 * (1 - fraction));
    ctx.stroke();
    ctx.globalAlpha = 1;
  }
}

/** Returns whether a node's status, role, or term has changed, which calls for a pulse. */
export function shouldPulse(before: NodeFrame, after: NodeFrame): boolean {
  return (
    before.status !== after.status ||
    before.view.role !== after.view.role ||
    before.view.badge?.epoch !== after.view.badge?.epoch
  );
}
