/** Computes what releasing a dragged message would do: move, deliver, drop, or duplicate it. */
import type { PacketFrame, NetworkFrame } from "../../worker/messages/frame.ts";
import { distance, distanceToBox, type Point } from "./geometry.ts";
import type { Layout } from "./layout.ts";
import { alongLink, messageOffset, progressAt } from "./messages.ts";
import { nearestOn, type LinkPath } from "./link-paths.ts";

/** The state of a message that the user is dragging. */
export interface DragState {
  readonly packet: PacketFrame;
  readonly path: LinkPath;
  /** How far along its link the message was when the drag began, from 0 to 1. `origin` is the same point in pixels. */
  readonly progress: number;
  readonly origin: Point;
  /** The pointer's position when the drag began. */
  readonly from: Point;
  /** The center of the “×2” circle. Releasing the message there duplicates it. */
  readonly duplicateTarget: Point;
}

/** What would happen if the user released the message now. */
export interface DragIntent {
  readonly does: "nothing" | "move" | "deliver" | "drop" | "duplicate";
  /**
   * The command that releasing the dragged message would run, such as `drop m4`, or null if releasing it does nothing.
   */
  readonly action: string | null;
  readonly label: string;
  /** Where to draw the preview of the dragged message. */
  readonly at: Point;
  readonly heading: Point;
}

/** A message released farther than this from its link, in pixels, is dropped. */
const DROP_DISTANCE = 40;
/** The radius, in pixels, of the “×2” circle that duplicates a message dragged onto it. */
export const DUPLICATE_RADIUS = 17;
const DUPLICATE_REACH = 24;
/** A move shorter than this fraction of the link is ignored. */
const MIN_MOVE = 0.008;

export function createDragState(
  packet: PacketFrame,
  path: LinkPath,
  from: Point,
  time: number,
  layout: Layout,
): DragState {
  const progress = progressAt(packet, time, null);
  const { at: point } = alongLink(path, packet.from, progress, messageOffset(layout.r));
  return {
    packet,
    path,
    progress,
    origin: point,
    from,
    duplicateTarget: placeDuplicateTarget(point, path, layout),
  };
}

/**
 * Returns what releasing the dragged message at this point would do.
 * @param copy Whether Alt or Ctrl is down, which duplicates the message.
 */
export function dragIntentAt(
  dragState: DragState,
  at: Point,
  copy: boolean,
  around: {
    readonly time: number;
    readonly layout: Layout;
    readonly packets: Iterable<PacketFrame>;
    readonly network: NetworkFrame;
  },
): DragIntent {
  const { packet, path } = dragState;
  const { id } = packet;
  const { layout } = around;
  const near = nearestOn(path, at);
  const taken = nearestOn(path, dragState.from);
  const there = path.pair.a === packet.from;
  const traveled = there ? near.t - taken.t : taken.t - near.t;
  const over = (node: string): boolean => {
    const position = layout.positions.get(node);
    return position !== undefined && distanceToBox(at, position.box) === 0;
  };
  const home = over(packet.from);
  const arrived = over(packet.to);
  const to = home ? 0 : arrived ? 1 : clamp(dragState.progress + traveled);
  const { at: point, heading } = alongLink(path, packet.from, to, messageOffset(layout.r));

  if (copy || distance(at, dragState.duplicateTarget) <= DUPLICATE_REACH)
    return { does: "duplicate", action: `duplicate m${id}`, label: "duplicate", at, heading };
  if (!home && !arrived && near.away > DROP_DISTANCE)
    return { does: "drop", action: `drop m${id}`, label: "drop", at, heading };
  if (to >= 0.98) {
    const label =
      packet.waits === "user"
        ? "deliver"
        : ["deliver", formatShift(around.time - packet.arrives)].join(", ");
    return { does: "deliver", action: `deliver m${id}`, label, at: point, heading };
  }
  // Round to a whole percentage, as scripts require. Users can't drag more precisely than that anyway.
  const fraction = Math.round(to * 100) / 100;
  if (Math.abs(fraction - dragState.progress) < MIN_MOVE)
    return { does: "nothing", action: null, label: packet.view.label, at: point, heading };
  const action = `move m${id} ${Math.round(fraction * 100)}%`;
  return {
    does: "move",
    action,
    label: describeMove(dragState, fraction, around),
    at: point,
    heading,
  };
}

/** Describes how moving a message along its link would change its arrival, such as `22 ms sooner, before m4`. */
function describeMove(
  { packet, progress }: DragState,
  fraction: number,
  { time, packets, network }: Parameters<typeof dragIntentAt>[3],
): string {
  const { from, to } = packet;
  const left = 1 - packet.progress;
  const whole =
    packet.waits === null && left > 0
      ? (packet.arrives - packet.since) / left
      : packet.arrives - packet.sent;
  let arrives = time + (1 - fraction) * whole;
  const others = [...packets].filter(
    (other) => other !== packet && other.from === from && other.to === to && other.waits === null,
  );
  const order = network.conditions.find((one) => one.from === from && one.to === to)?.order;
  if (order === "fifo") {
    const ahead = others.filter((other) => other.id < packet.id);
    arrives = Math.max(arrives, ...ahead.map((other) => other.arrives));
  }
  if (packet.waits !== null) return `arrives in ${formatDuration(arrives - time)}`;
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
  if (fraction > progress && by >= 0) return "can’t overtake on a FIFO link";
  return [formatShift(by), ...passes].join(", ");
}

/** Formats a change in arrival time, given in simulated µs: `22 ms sooner`, `1.2 s later`. */
function formatShift(by: number): string {
  const much = formatDuration(Math.abs(by));
  return by < 0 ? `${much} sooner` : `${much} later`;
}

function formatDuration(micros: number): string {
  return micros >= 1_000_000
    ? `${(micros / 1_000_000).toFixed(1)} s`
    : `${Math.round(micros / 1_000)} ms`;
}

function clamp(fraction: number): number {
  return Math.max(0, Math.min(1, fraction));
}

/** Positions the “×2” circle that duplicates a message. It goes on whichever side of the link has more free space. */
function placeDuplicateTarget(point: Point, path: LinkPath, layout: Layout): Point {
  const { heading } = alongLink(path, path.pair.a, nearestOn(path, point).t, 0);
  const away = DROP_DISTANCE + DUPLICATE_RADIUS + 12;
  const choices = [1, -1].map((side) => ({
    x: point.x - heading.y * away * side,
    y: point.y + heading.x * away * side,
  }));
  const room = (p: Point): number => {
    const edge = Math.min(p.x, p.y, layout.width - p.x, layout.height - p.y) - DUPLICATE_RADIUS;
    const nodes = [...layout.positions.values()].map(
      (position) => distanceToBox(p, position.box) - DUPLICATE_RADIUS,
    );
    return Math.min(edge, ...nodes);
  };
  const [one, other] = choices;
  if (!one || !other) return point;
  return room(one) >= room(other) ? one : other;
}
