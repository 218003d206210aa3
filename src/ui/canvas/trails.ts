/**
 * Draws the paths that messages took during one step (beat) of a lesson. They stay on the canvas when the step ends, so
 * that the paused picture shows how its state came about.
 */
import { inkColor } from "./colors.ts";
import { boxAround, boxesOverlap, type Box } from "./geometry.ts";
import { isDirectionHighlighted } from "./highlight.ts";
import type { Pen } from "./kit/pen.ts";
import { detailOf } from "./layout.ts";
import { drawArrowhead } from "./links.ts";
import { alongLink, type Tag } from "./messages.ts";
import { pathBetween } from "./plan.ts";
import type { RenderFrame } from "./renderer.ts";
import type { Trail } from "./scene.ts";

/** With more arrows than this, none are drawn, because they would be a tangle. */
const MAX_TRAILS = { roomy: 8, crowded: 4 };
/** With more different labels than there are ordinals, the arrows have none. */
const ORDINALS = ["1st", "2nd", "3rd", "4th"];
/** The distance between the points of an arrow, in px. */
const STEP = 6;

/** Returns the trails worth drawing: those on highlighted links that show neither a message in flight nor a lost one. */
function visibleTrails({
  scene: { trails = [], highlight, hashRing, arrows },
  plan,
  marks,
  ghosts,
}: Pick<RenderFrame, "scene" | "plan" | "marks" | "ghosts">): readonly Trail[] {
  // A figure's own arrows would be confused with trails.
  if (trails.length === 0 || arrows.length > 0 || plan.layout.dots || plan.decor || hashRing)
    return [];
  const messages = [...marks, ...ghosts.map(({ mark }) => mark)];
  const visible = trails.filter(({ from, to }) => {
    const path = pathBetween(plan, from, to);
    return (
      path &&
      !plan.states.has(path.pair.key) &&
      isDirectionHighlighted(highlight, from, to) &&
      !messages.some((other) => other.from === from && other.to === to)
    );
  });
  return visible.length > MAX_TRAILS[detailOf(plan.layout) === "full" ? "roomy" : "crowded"]
    ? []
    : visible;
}

/** Draws an arrow beside the link of each trail, around the `occupied` boxes. Returns a tag for each different label. */
export function drawTrails(pen: Pen, frame: RenderFrame, occupied: readonly Box[]): Tag[] {
  const { ctx, palette } = pen;
  const { scale } = frame.plan.layout;
  const labeled = new Map<string, Omit<Tag, "text" | "required">>();
  const lengths = new Map<string, number>();
  const trails = visibleTrails(frame);
  for (const { from, to, label, tone, value } of trails) {
    const path = pathBetween(frame.plan, from, to)!;
    const color = value === undefined ? palette.tone[tone] : inkColor(palette, value).edge;
    const count = Math.ceil(path.length / STEP);
    const points = Array.from({ length: count + 1 }, (_, i) => {
      const point = alongLink(path, from, i / count, 8 * scale);
      const around = boxAround(point.at, 18 * scale, 18 * scale);
      return occupied.some((box) => boxesOverlap(box, around)) ? null : point;
    });
    const free = points.filter((point) => point !== null);
    if (free.length < 5) continue;
    const { at, heading } = free.at(-1)!;
    ctx.beginPath();
    // The line stops one point early, inside the arrowhead, which keeps the tip sharp.
    points.forEach((point, i) => {
      if (point && point.at !== at)
        ctx[points[i - 1] ? "lineTo" : "moveTo"](point.at.x, point.at.y);
    });
    pen.paint({ stroke: color, width: 3.2 * scale });
    pen.disc(free[0]!.at.x, free[0]!.at.y, 3.6 * scale, { fill: color });
    const tip = { x: at.x + heading.x * 5 * scale, y: at.y + heading.y * 5 * scale };
    drawArrowhead(ctx, tip, heading, 14 * scale, color, true);
    const middle = free[free.length >> 1]!;
    // The longest arrow has the most room for a label that several of them share.
    if (free.length > (lengths.get(label) ?? 0)) {
      labeled.set(label, { ...middle.at, along: middle.heading, color });
      lengths.set(label, free.length);
    }
  }
  if (frame.scene.quiet || labeled.size > ORDINALS.length) return [];
  const isNumbered =
    labeled.size > 1 && isSequence(trails.filter(({ label }) => labeled.has(label)));
  return [...labeled].map(([label, place], i) => ({
    ...place,
    text: label,
    ...(isNumbered && { ordinal: ORDINALS[i]! }),
    required: false,
  }));
}

/**
 * Returns whether each kind of message first left after the kind before it had first arrived. Numbers on messages that
 * crossed or overtook each other would claim an order that they didn't have.
 */
export function isSequence(
  trails: readonly Pick<Trail, "label" | "sentAt" | "arrivedAt">[],
): boolean {
  const labels = [...new Set(trails.map(({ label }) => label))];
  const first = (label: string, time: "sentAt" | "arrivedAt"): number =>
    Math.min(...trails.filter((trail) => trail.label === label).map((trail) => trail[time]));
  // Arrows that share a label also share its number, so they must have been on their way together.
  if (
    trails.some(
      ({ label, sentAt }) => sentAt >= first(label, "arrivedAt") && sentAt > first(label, "sentAt"),
    )
  )
    return false;
  return labels
    .slice(1)
    .every((label, i) => first(label, "sentAt") >= first(labels[i]!, "arrivedAt"));
}
