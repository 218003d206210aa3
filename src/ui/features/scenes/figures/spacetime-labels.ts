/** Places the labels of a space-time figure where no arrow crosses them, if there is such a place. Lengths are in px. */
import type { Spacetime } from "../../../../worker/messages/frame.ts";
import { textWidth, type SpacetimeLayout } from "./spacetime-layout.ts";

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

interface Label {
  readonly text: string;
  readonly box: Box;
  /** The event or message that the label belongs to. */
  readonly of: Pick<Spacetime["messages"][number], "lit" | "crosses"> & { readonly node?: string };
  readonly type: "event" | "message";
}

/** The distance from an event's dot to the middle of its label, in ems. */
const RISE = 1.1;
/** The places along its arrow that a message's label tries, as fractions of the arrow's length. */
const ALONG = [0.5, 0.35, 0.65];

/** Returns the labels of the events and messages. `em` is the font size. */
export function placeLabels(
  figure: Spacetime,
  layout: SpacetimeLayout,
  width: number,
  em: number,
): Label[] {
  const labels: Label[] = [];
  const boxAt = (text: string, x: number, y: number): Box => {
    const size = { width: textWidth(text, em), height: 0.9 * em };
    return { x: x - size.width / 2, y: y - size.height / 2, ...size };
  };
  const isCrossed = (box: Box): boolean =>
    layout.messages.some((arrow) => passesThrough(arrow, box));
  const isFree = (box: Box, moving?: Label): boolean =>
    box.x >= layout.lines[0]!.left - em / 2 &&
    box.x + box.width <= width &&
    box.y >= 0 &&
    box.y + box.height <= layout.height &&
    !layout.lines.some(({ y }) => box.y - em / 3 < y && y < box.y + box.height + em / 3) &&
    !labels.some((other) => other !== moving && overlap(other.box, box)) &&
    !isCrossed(box);

  // Every event's label first takes its usual side, so that a label that switches sides can't take another's place.
  const events = layout.events.flatMap(({ x, y, above, labeled }, i) => {
    const event = figure.events[i]!;
    if (!labeled || !event.mark) return [];
    const rise = (above ? RISE : -RISE) * em;
    labels.push({
      type: "event",
      text: event.mark,
      of: event,
      box: boxAt(event.mark, x, y - rise),
    });
    // Its other places are the opposite side, and then the left and right of either side.
    const { mark } = event;
    const shift = textWidth(mark, em) / 2 - em / 4;
    return [
      [0, -shift, shift].flatMap((dx) => [rise, -rise].map((dy) => boxAt(mark, x + dx, y + dy))),
    ];
  });
  for (const [i, places] of events.entries()) {
    const label = labels[i]!;
    const box = isCrossed(label.box) && places.find((place) => isFree(place, label));
    if (box) labels[i] = { ...label, box };
  }

  for (const [i, { start, end }] of layout.messages.entries()) {
    const message = figure.messages[i]!;
    const { label: text, sending, crosses } = message;
    if (!text || (crosses === undefined && figure.events[sending]!.mark !== undefined)) continue;
    const [dx, dy] = [end.x - start.x, end.y - start.y];
    const length = Math.hypot(dx, dy) || 1;
    const normal = { x: dy / length, y: -dx / length };
    const reach = (Math.abs(normal.x) * textWidth(text, em) + Math.abs(normal.y) * em) / 2 + em / 4;
    const beside = ALONG.flatMap((along) =>
      [reach, -reach].map((away) =>
        boxAt(text, start.x + along * dx + away * normal.x, start.y + along * dy + away * normal.y),
      ),
    );
    const box =
      beside.find((place) => isFree(place)) ?? boxAt(text, start.x + dx / 2, start.y + dy / 2);
    labels.push({ type: "message", text, of: message, box });
  }
  return labels;
}

/** Returns whether two boxes overlap. */
export function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** Returns whether an arrow reaches a box and has corners of the box on both of its sides. */
function passesThrough({ start, end }: SpacetimeLayout["messages"][number], box: Box): boolean {
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  const bounds = {
    x: Math.min(start.x, end.x),
    y: Math.min(start.y, end.y),
    width: Math.abs(dx),
    height: Math.abs(dy),
  };
  const sides = [box.x, box.x + box.width].flatMap((x) =>
    [box.y, box.y + box.height].map((y) => dx * (y - start.y) - dy * (x - start.x)),
  );
  return overlap(bounds, box) && Math.min(...sides) < 0 && Math.max(...sides) > 0;
}
