/**
 * Draws the paths that messages took during one step (beat) of a lesson. They stay on the canvas when the step ends, so
 * that the paused picture shows how its state came about.
 */
import { inkColor } from "./colors.ts";
import { boxAround, boxesOverlap, type Box } from "./geometry.ts";
import { isDirectionHighlighted } from "./highlight.ts";
import type { Pen } from "./kit/pen.ts";
import { detailOf } from "./layout.ts";
import { bend, MANY_LINKS, pathOf, type LinkPath } from "./link-paths.ts";
import { drawArrowhead } from "./links.ts";
import { alongLink, type Tag } from "./messages.ts";
import { pathBetween, type Plan } from "./plan.ts";
import type { RenderFrame } from "./renderer.ts";
import type { Trail } from "./scene.ts";

/** With more arrows than this, none are drawn, because they would be a tangle. */
const MAX_TRAILS = { roomy: 8, crowded: 4 };
/** With more different labels than there are ordinals, the arrows have none. */
const ORDINALS = ["1st", "2nd", "3rd", "4th"];
/** The distance between the points of an arrow, in px. */
const STEP = 6;

/** How far an arrow is from its link, in px, if it's alone, if the link has traffic the other way, and if a message is on its side. */
const OFFSETS = { alone: 0, oncoming: 8, passing: 23 };

/** An arrow of this length, in px, has room for a message beside it or a label on it. */
const LONG = 220;

type Direction = Pick<Trail, "from" | "to">;

const goes = (from: string, to: string) => (other: Direction) =>
  other.from === from && other.to === to;

/**
 * Returns the trails worth drawing: those on highlighted links that show no lost message. A trail beside a message in
 * flight needs a long link and a different label, and it's the first to go if there are too many.
 */
export function visibleTrails({
  scene: { trails = [], highlight, hashRing, arrows },
  plan,
  marks,
  ghosts,
}: Pick<RenderFrame, "scene" | "plan" | "marks" | "ghosts">): readonly Trail[] {
  // A figure's own arrows would be confused with trails.
  if (trails.length === 0 || arrows.length > 0 || plan.layout.dots || plan.decor || hashRing)
    return [];
  const visible = trails.filter(({ from, to, label }) => {
    const path = pathBetween(plan, from, to);
    return (
      path &&
      !plan.states.has(path.pair.key) &&
      isDirectionHighlighted(highlight, from, to) &&
      !ghosts.some(({ mark }) => goes(from, to)(mark)) &&
      !marks.some((mark) => goes(from, to)(mark) && (mark.label === label || path.length < LONG))
    );
  });
  const clear = visible.filter(({ from, to }) => !marks.some(goes(from, to)));
  const max = MAX_TRAILS[detailOf(plan.layout) === "full" ? "roomy" : "crowded"];
  const fits = (some: readonly Trail[]): boolean =>
    some.length <= max &&
    (some === clear || new Set(some.map(({ label }) => label)).size <= ORDINALS.length);
  return [visible, clear].find(fits) ?? [];
}

/** Returns the path of a trail. Links that are too many to draw are straight, so a trail finds its own way around the nodes. */
function routeOf(plan: Plan, from: string, to: string): LinkPath {
  const path = pathBetween(plan, from, to)!;
  if (plan.paths.listed.length > 0 && plan.pairs.length <= MANY_LINKS) return path;
  const a = plan.layout.positions.get(path.pair.a)!;
  const b = plan.layout.positions.get(path.pair.b)!;
  return pathOf(path.pair, a, b, bend(a, b, plan.layout));
}

/** Draws an arrow along the link of each trail, around the `occupied` boxes. Returns a tag for each different label. */
export function drawTrails(pen: Pen, frame: RenderFrame, occupied: readonly Box[]): Tag[] {
  const { ctx, palette } = pen;
  const { scale } = frame.plan.layout;
  const labeled = new Map<string, Omit<Tag, "text" | "required">>();
  const lengths = new Map<string, number>();
  const trails = visibleTrails(frame);
  const others = [...trails, ...frame.marks, ...frame.ghosts.map(({ mark }) => mark)];
  for (const { from, to, label, tone, value } of trails) {
    const path = routeOf(frame.plan, from, to);
    const color = value === undefined ? palette.tone[tone] : inkColor(palette, value).edge;
    const isPassing = frame.marks.some(goes(from, to));
    const isShared = others.some(goes(to, from));
    const offset = OFFSETS[isPassing ? "passing" : isShared ? "oncoming" : "alone"];
    const count = Math.ceil(path.length / STEP);
    const points = Array.from({ length: count + 1 }, (_, i) => {
      const point = alongLink(path, from, i / count, offset * scale);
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
    // The longest arrow has the most room for a label that several of them share. An arrow beside a message needs it
    // most, or it would seem to be that message's.
    const claim = isPassing ? Infinity : free.length;
    if (claim > (lengths.get(label) ?? 0)) {
      labeled.set(label, {
        ...middle.at,
        along: middle.heading,
        color,
        mayCover: !isPassing && !isShared && free.length * STEP > 1.5 * LONG,
      });
      lengths.set(label, claim);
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
