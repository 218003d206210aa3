/**
 * Draws the paths that messages took during one step (beat) of a lesson, or during an exercise. They stay on the
 * canvas when it ends, so that the paused picture shows how its state came about.
 */
import { boxAround, boxesOverlap, type Box } from "./geometry.ts";
import { isDirectionHighlighted } from "./highlight.ts";
import type { Pen } from "./kit/pen.ts";
import { messageColor } from "./kit/pills.ts";
import { detailOf } from "./layout.ts";
import { bend, MANY_LINKS, pathOf, type LinkPath } from "./link-paths.ts";
import { drawArrowhead } from "./links.ts";
import { alongLink, messageOffset, type Mark, type Tag } from "./messages.ts";
import { pathBetween, type Plan } from "./plan.ts";
import type { RenderFrame } from "./renderer.ts";
import type { Trail } from "./scene.ts";

/** With more arrows than this, none are drawn, because they would be a tangle. */
const MAX_TRAILS = { roomy: 8, exercise: 6, crowded: 4 };
/** With more different labels than there are ordinals, only the latest ones are shown. */
const ORDINALS = ["1st", "2nd", "3rd", "4th"];
/** The distance between the points of an arrow, in px. */
const STEP = 6;
/** The fewest points in a piece of an arrow. */
const MIN_STOPS = 5;

/** How far an arrow is from its link, in px, if it's alone, beside another arrow, across from a message in flight, or on that message's side. */
const OFFSETS = { alone: 0, paired: 8, oncoming: 15, passing: 23 };
/** With more labeled messages in flight than this, none of them gets a dotted arrow. */
const MAX_AHEAD = { step: 4, exercise: 2 };

/** An arrow of this length, in px, has room for a message beside it or a label on it. */
const LONG = 220;

type Direction = Pick<Trail, "from" | "to">;

const goes = (from: string, to: string) => (other: Direction) =>
  other.from === from && other.to === to;

/**
 * Returns the trails worth drawing: those on highlighted links that show no lost message. In an exercise, a long link
 * can show both, because a retry may have decided it. A trail beside a message in
 * flight needs a long link and a different label, and it's the first to go if there are too many.
 */
export function visibleTrails({
  scene: { trails = [], highlight, hashRing, arrows, isExercise },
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
      ((isExercise && path.length >= LONG) || !ghosts.some(({ mark }) => goes(from, to)(mark))) &&
      !marks.some((mark) => goes(from, to)(mark) && (mark.label === label || path.length < LONG))
    );
  });
  const clear = visible.filter(({ from, to }) => !marks.some(goes(from, to)));
  const max =
    MAX_TRAILS[detailOf(plan.layout) !== "full" ? "crowded" : isExercise ? "exercise" : "roomy"];
  const fits = (some: readonly Trail[]): boolean =>
    some.length <= max &&
    (some === clear || new Set(some.map(({ label }) => label)).size <= ORDINALS.length);
  // An exercise has no highlights to pick the links that matter, so it falls back on what the clients sent and heard.
  const isClient = (id: string) => plan.layout.positions.get(id)!.client;
  const clients = clear.filter(({ from, to }) => isExercise && (isClient(from) || isClient(to)));
  return [visible, clear].find(fits) ?? clients.slice(-ORDINALS.length);
}

/** Returns the path of a trail. Links that are too many to draw are straight, so a trail finds its own way around the nodes. */
function routeOf(plan: Plan, from: string, to: string): LinkPath {
  const path = pathBetween(plan, from, to)!;
  if (plan.paths.listed.length > 0 && plan.pairs.length <= MANY_LINKS) return path;
  const a = plan.layout.positions.get(path.pair.a)!;
  const b = plan.layout.positions.get(path.pair.b)!;
  return pathOf(path.pair, a, b, bend(a, b, plan.layout));
}

type Stop = ReturnType<typeof alongLink>;

/** Returns evenly spaced points along a link, from `start` (0 to 1) to its end. A point is null where something is in the way. */
function stopsAlong(
  path: LinkPath,
  { from, start, offset }: { from: string; start: number; offset: number },
  scale: number,
  occupied: readonly Box[],
): (Stop | null)[] {
  const count = Math.ceil((path.length * (1 - start)) / STEP) || 1;
  const stops = Array.from({ length: count + 1 }, (_, i) => {
    const stop = alongLink(path, from, start + ((1 - start) * i) / count, offset);
    const around = boxAround(stop.at, 18 * scale, 18 * scale);
    return occupied.some((box) => boxesOverlap(box, around)) ? null : stop;
  });
  // A short piece between two obstacles would look like a stray mark or a loose arrowhead.
  const startsPiece = (i: number): boolean =>
    i >= 0 && stops.slice(i, i + MIN_STOPS).filter(Boolean).length === MIN_STOPS;
  return stops.map((stop, i) =>
    Array.from({ length: MIN_STOPS }, (_, back) => i - back).some(startsPiece) ? stop : null,
  );
}

/** Draws an arrow through the stops, and keeps labels off its head. Returns the stops that it used. */
function drawArrow(
  pen: Pen,
  stops: readonly (Stop | null)[],
  { color, scale, isAhead }: { color: string; scale: number; isAhead: boolean },
): Stop[] {
  const { ctx } = pen;
  const free = stops.filter((stop) => stop !== null);
  if (free.length === 0) return [];
  const { at, heading } = free.at(-1)!;
  ctx.beginPath();
  // The line stops one point early, inside the arrowhead, which keeps the tip sharp.
  stops.forEach((stop, i) => {
    if (stop && stop.at !== at) ctx[stops[i - 1] ? "lineTo" : "moveTo"](stop.at.x, stop.at.y);
  });
  ctx.setLineDash(isAhead ? [3 * scale, 6 * scale] : []);
  pen.paint({ stroke: color, width: (isAhead ? 2.4 : 3.2) * scale });
  ctx.setLineDash([]);
  if (!isAhead) pen.disc(free[0]!.at.x, free[0]!.at.y, 3.6 * scale, { fill: color });
  const tip = { x: at.x + heading.x * 5 * scale, y: at.y + heading.y * 5 * scale };
  drawArrowhead(ctx, tip, heading, (isAhead ? 10 : 14) * scale, color, !isAhead);
  if (!isAhead) pen.plates.push(boxAround(at, 14 * scale, 14 * scale));
  return free;
}

/**
 * Returns the messages in flight that get a dotted arrow to their receiver, because a paused message has no other sign of its
 * direction. The one in front stands for any others that follow it.
 */
export function messagesUnderWay({
  scene: { trails, arrows, highlight, hashRing, isExercise },
  plan,
  marks,
}: Pick<RenderFrame, "scene" | "plan" | "marks">): readonly Mark[] {
  if (!trails || arrows.length > 0 || plan.decor || hashRing) return [];
  const leading = marks.filter(
    (mark) =>
      mark.pill &&
      mark.waits === null &&
      !plan.states.has(pathBetween(plan, mark.from, mark.to)!.pair.key) &&
      isDirectionHighlighted(highlight, mark.from, mark.to) &&
      !marks.some((other) => goes(mark.from, mark.to)(other) && other.progress > mark.progress),
  );
  return leading.length > MAX_AHEAD[isExercise ? "exercise" : "step"] ? [] : leading;
}

/**
 * Draws a solid arrow along the link of each trail, and a dotted one ahead of each message in flight. They go around
 * the `occupied` boxes. Returns the tags that label the trails.
 */
export function drawTrails(pen: Pen, frame: RenderFrame, occupied: readonly Box[]): Tag[] {
  const { palette } = pen;
  const { plan, marks, ghosts } = frame;
  const { scale, r } = plan.layout;
  for (const mark of messagesUnderWay(frame)) {
    const route = { from: mark.from, start: mark.progress, offset: messageOffset(r) };
    const path = pathBetween(plan, mark.from, mark.to)!;
    const stops = stopsAlong(path, route, scale, [...occupied, mark.pill!]);
    drawArrow(pen, stops, { color: messageColor(palette, mark), scale, isAhead: true });
  }
  const trails = visibleTrails(frame);
  const inFlight = [...marks, ...ghosts.map(({ mark }) => mark)];
  const drawn = trails.flatMap((trail) => {
    const { from, to } = trail;
    const color = messageColor(palette, trail);
    const side = inFlight.some(goes(from, to))
      ? "passing"
      : inFlight.some(goes(to, from))
        ? "oncoming"
        : trails.some(goes(to, from))
          ? "paired"
          : "alone";
    const route = { from, start: 0, offset: OFFSETS[side] * scale };
    const stops = stopsAlong(routeOf(plan, from, to), route, scale, occupied);
    const free = drawArrow(pen, stops, { color, scale, isAhead: false });
    const middle = free[free.length >> 1];
    if (!middle) return [];
    const mayCover = side === "alone" && free.length * STEP > 1.5 * LONG;
    // The longest arrow has the most room for a label that several of them share. An arrow beside a message needs it
    // most, or it would seem to be that message's.
    const claim = free.length + (side === "passing" ? 1e4 : 0);
    return { trail, claim, place: { ...middle.at, along: middle.heading, color, mayCover } };
  });
  const labels = [...new Set(drawn.map(({ trail }) => trail.label))];
  if (frame.scene.quiet) return [];
  // Numbers would mislead if any message were missing from the picture, as when a retry is labeled “1st.”
  const isNumbered =
    !frame.scene.isExercise &&
    drawn.length === frame.scene.trails?.length &&
    drawn.every(({ trail }) => trail.isOnly) &&
    ghosts.length === 0 &&
    labels.length > 1 &&
    labels.length <= ORDINALS.length &&
    isSequence(drawn.map(({ trail }) => trail));
  const tags = labels.slice(-ORDINALS.length).map((label, i) => {
    const own = drawn.filter(({ trail }) => trail.label === label);
    // Two arrows get a label each, but one label is enough for a broadcast.
    return own
      .toSorted((a, b) => b.claim - a.claim)
      .slice(0, own.length === 2 ? 2 : 1)
      .map(({ place }) => ({
        ...place,
        text: label,
        ...(isNumbered && { ordinal: ORDINALS[i]! }),
        required: false,
      }));
  });
  // Every label gets a place before any of them is repeated.
  return [0, 1].flatMap((rank) => tags.flatMap((own) => own[rank] ?? []));
}

/**
 * Returns whether each kind of message first left after the kind before it had first arrived. Numbers on messages that
 * crossed or overtook each other would claim an order that they didn't have.
 */
export function isSequence(
  trails: readonly Pick<Trail, "label" | "to" | "sentAt" | "arrivedAt">[],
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
  // One receiver must also have gotten its messages in that order.
  const rank = ({ label }: Pick<Trail, "label">): number => labels.indexOf(label);
  if (
    trails.some((a) =>
      trails.some((b) => a.to === b.to && rank(a) < rank(b) && a.arrivedAt > b.arrivedAt),
    )
  )
    return false;
  return labels
    .slice(1)
    .every((label, i) => first(label, "sentAt") >= first(labels[i]!, "arrivedAt"));
}
