/** Computes where a dragged message would land and which intervention that would be. */
import type { PacketFrame, NetworkFrame } from "../../worker/messages/frame.ts";
import { distance, type Point } from "./geometry.ts";
import type { Layout } from "./layout.ts";
import { onLane, progressAt } from "./messages.ts";
import { nearestOn, type LinkPath } from "./link-paths.ts";

/** The state of a message that the user is dragging. */
export interface DragState {
  readonly packet: PacketFrame;
  readonly path: LinkPath;
  /** How far along its link the message was when the drag began, from 0 to 1. `place` is the same point in pixels. */
  readonly progress: number;
  readonly place: Point;
  /** The pointer's position when the drag began. */
  readonly from: Point;
  /** The center of the drop target that duplicates the message. */
  readonly twice: Point;
}

/** What would happen if the user released the message now. */
export interface Intent {
  readonly does: "nothing" | "move" | "deliver" | "drop" | "duplicate";
  /** The script line, or null if nothing would change. */
  readonly action: string | null;
  readonly label: string;
  /** Where the message would be. */
  readonly at: Point;
  readonly heading: Point;
}

/** A message released farther than this from its link, in pixels, is dropped. */
const OFF = 40;
/** The radius of the drop target that duplicates a message, in pixels. */
export const TWICE = 17;
const NEAR_TWICE = 24;
/** A move shorter than this fraction of the link is ignored. */
const STILL = 0.008;

export function dragStateOf(
  packet: PacketFrame,
  path: LinkPath,
  from: Point,
  time: number,
  layout: Layout,
): DragState {
  const progress = progressAt(packet, time, null);
  const { at: place } = onLane(path, packet.from, progress, lane(layout));
  return { packet, path, progress, place, from, twice: twicePlace(place, path, layout) };
}

/**
 * Returns what releasing the dragged message at this point would do.
 * @param copy Whether the duplicate key is down.
 */
export function intentOf(
  dragState: DragState,
  at: Point,
  copy: boolean,
  around: {
    readonly time: number;
    readonly layout: Layout;
    readonly packets: Iterable<PacketFrame>;
    readonly network: NetworkFrame;
  },
): Intent {
  const { packet, path } = dragState;
  const { id } = packet;
  const { layout } = around;
  const near = nearestOn(path, at);
  const taken = nearestOn(path, dragState.from);
  const there = path.pair.a === packet.from;
  const traveled = there ? near.t - taken.t : taken.t - near.t;
  const over = (node: string): boolean => {
    const spot = layout.spots.get(node);
    return spot !== undefined && distance(at, spot) <= spot.ring;
  };
  const home = over(packet.from);
  const arrived = over(packet.to);
  const to = home ? 0 : arrived ? 1 : clamp(dragState.progress + traveled);
  const { at: place, heading } = onLane(path, packet.from, to, lane(layout));

  if (copy || distance(at, dragState.twice) <= NEAR_TWICE)
    return { does: "duplicate", action: `duplicate m${id}`, label: "duplicate", at, heading };
  if (!home && !arrived && near.away > OFF)
    return { does: "drop", action: `drop m${id}`, label: "drop", at, heading };
  if (to >= 0.98) {
    const label =
      packet.waits === "hand"
        ? "deliver"
        : ["deliver", said(around.time - packet.arrives)].join(", ");
    return { does: "deliver", action: `deliver m${id}`, label, at: place, heading };
  }
  // Scripts use whole percentages, which is more precise than a user can drag.
  const share = Math.round(to * 100) / 100;
  if (Math.abs(share - dragState.progress) < STILL)
    return { does: "nothing", action: null, label: packet.view.label, at: place, heading };
  const action = `move m${id} ${Math.round(share * 100)}%`;
  return { does: "move", action, label: moved(dragState, share, around), at: place, heading };
}

/** Describes how moving a message to a fraction of its link changes its arrival time and its order among other messages. */
function moved(
  { packet, progress }: DragState,
  share: number,
  { time, packets, network }: Parameters<typeof intentOf>[3],
): string {
  const { from, to } = packet;
  const left = 1 - packet.progress;
  const whole =
    packet.waits === null && left > 0
      ? (packet.arrives - packet.since) / left
      : packet.arrives - packet.sent;
  let arrives = time + (1 - share) * whole;
  const others = [...packets].filter(
    (other) => other !== packet && other.from === from && other.to === to && other.waits === null,
  );
  const order = network.conditions.find((one) => one.from === from && one.to === to)?.order;
  if (order === "fifo") {
    const ahead = others.filter((other) => other.id < packet.id);
    arrives = Math.max(arrives, ...ahead.map((other) => other.arrives));
  }
  if (packet.waits !== null) return `arrives in ${duration(arrives - time)}`;
  const overtaken = others
    .filter((other) => other.arrives < packet.arrives && other.arrives > arrives)
    .sort((a, b) => a.arrives - b.arrives)[0];
  const overtaking = others
    .filter((other) => other.arrives >= packet.arrives && other.arrives < arrives)
    .sort((a, b) => b.arrives - a.arrives)[0];
  const passes =
    order === "fifo"
      ? []
      : overtaken
        ? [`before m${overtaken.id}`]
        : overtaking
          ? [`after m${overtaking.id}`]
          : [];
  const by = arrives - packet.arrives;
  if (share > progress && by >= 0) return "no sooner: this link keeps order";
  return [said(by), ...passes].join(", ");
}

/** Formats a change in arrival time, given in simulated µs: `22 ms sooner`, `1.2 s later`. */
function said(by: number): string {
  const much = duration(Math.abs(by));
  return by < 0 ? `${much} sooner` : `${much} later`;
}

function duration(micros: number): string {
  return micros >= 1_000_000
    ? `${(micros / 1_000_000).toFixed(1)} s`
    : `${Math.round(micros / 1_000)} ms`;
}

function lane(layout: Layout): number {
  return Math.max(2, layout.r * 0.1);
}

function clamp(share: number): number {
  return Math.max(0, Math.min(1, share));
}

/** Positions the duplicate target beside the link, on the side that is farther from nodes and the canvas's edges. */
function twicePlace(place: Point, path: LinkPath, layout: Layout): Point {
  const { heading } = onLane(path, path.pair.a, nearestOn(path, place).t, 0);
  const away = OFF + TWICE + 12;
  const choices = [1, -1].map((side) => ({
    x: place.x - heading.y * away * side,
    y: place.y + heading.x * away * side,
  }));
  const room = (p: Point): number => {
    const edge = Math.min(p.x, p.y, layout.width - p.x, layout.height - p.y) - TWICE;
    const nodes = [...layout.spots.values()].map((spot) => distance(p, spot) - spot.ring - TWICE);
    return Math.min(edge, ...nodes);
  };
  const [one, other] = choices;
  if (!one || !other) return place;
  return room(one) >= room(other) ? one : other;
}
