/**
 * Lays out the concept map, a graph of lessons and their prerequisites. Each lesson is to the right of its
 * prerequisites, and no arrow passes through a box.
 */
import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";
import { arrangeColumns, type Slot } from "./arrange-columns.ts";

/** A point, in pixels from the map's top left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A lesson's box, located by its top left corner. */
export interface LessonBox extends Point {
  readonly lesson: LessonMeta;
  /** The direct prerequisites that have no arrow, which the box names instead. */
  readonly alsoNeeds: readonly LessonMeta[];
}

/** An arrow from a lesson to a lesson that builds on it. */
export interface Arrow {
  readonly from: LessonBox;
  readonly to: LessonBox;
  /** The points that the arrow passes through. Empty if the arrow isn't drawn. */
  readonly route: readonly Point[];
}

export interface ConceptMap {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly LessonBox[];
  readonly arrows: readonly Arrow[];
}

export const BOX = { width: 240, height: 64 };
const GAP = { x: 64, y: 10, group: 36 };
/** The height that an arrow needs to pass between two boxes. */
const LANE = 14;
/** The distance between two arrowheads on one box. */
const PORT = 18;
const MARGIN = 16;
/** How far the outline indents a lesson from its prerequisite. */
const INDENT = 30;

/**
 * Lays out the map for a wide screen. Each group of connected lessons gets its own rows, so arrows stay short, and
 * lessons without any arrows come last.
 *
 * @param lessons the lessons in teaching order. Prerequisites that aren't in this list are ignored.
 */
export function conceptMap(lessons: readonly LessonMeta[]): ConceptMap {
  const { column, edges } = graphOf(lessons);
  const xOf = (at: number): number => MARGIN + at * (BOX.width + GAP.x);
  const slots = new Map<string, Slot>();
  for (const { id } of lessons) {
    // A lesson without prerequisites moves right, up to the first lesson that builds on it.
    const after = edges.filter(({ from }) => from === id).map(({ to }) => column.get(to)! - 1);
    const at = column.get(id) === 0 && after.length > 0 ? Math.min(...after) : column.get(id)!;
    slots.set(id, { column: at, height: BOX.height + GAP.y, linked: [] });
  }
  // An arrow that skips a column reserves a lane in it.
  const chains = edges.map(({ from, to }) => {
    const chain = [slots.get(from)!];
    for (let at = chain[0]!.column + 1; at <= slots.get(to)!.column; at++) {
      const isLane = at < slots.get(to)!.column;
      const slot: Slot = isLane ? { column: at, height: LANE, linked: [] } : slots.get(to)!;
      slot.linked.push(chain.at(-1)!);
      chain.at(-1)!.linked.push(slot);
      chain.push(slot);
    }
    return chain;
  });

  const centers = new Map<Slot, number>();
  let top = MARGIN;
  for (const slot of slots.values()) {
    if (centers.has(slot) || slot.linked.length === 0) continue;
    const group = arrangeColumns(slot);
    for (const [member, y] of group) centers.set(member, top + y);
    top += Math.max(...[...group].map(([member, y]) => y + member.height / 2)) + GAP.group;
  }
  const count = Math.max(4, ...[...column.values()].map((at) => at + 1));
  const alone = [...slots.values()].filter(({ linked }) => linked.length === 0);
  const boxes = lessons.map((lesson): LessonBox => {
    const slot = slots.get(lesson.id)!;
    const i = alone.indexOf(slot);
    const y = centers.get(slot) ?? top + (Math.floor(i / count) + 0.5) * slot.height;
    const x = xOf(i < 0 ? slot.column : i % count);
    return { lesson, x, y: Math.round(y - BOX.height / 2), alsoNeeds: [] };
  });

  const boxOf = (id: string): LessonBox => boxes.find(({ lesson }) => lesson.id === id)!;
  const arrows = edges.map((edge, i): Arrow => {
    const [from, to, chain] = [boxOf(edge.from), boxOf(edge.to), chains[i]!];
    const end = chain.at(-1)!;
    const incoming = end.linked
      .filter((slot) => slot.column < end.column)
      .toSorted((a, b) => centers.get(a)! - centers.get(b)!);
    const step = Math.min(PORT, (BOX.height - PORT) / incoming.length);
    const port = (incoming.indexOf(chain.at(-2)!) - (incoming.length - 1) / 2) * step;
    const lanes = chain
      .slice(1, -1)
      .flatMap((lane) =>
        [0, BOX.width].map((dx) => ({ x: xOf(lane.column) + dx, y: centers.get(lane)! })),
      );
    const start = { x: from.x + BOX.width, y: from.y + BOX.height / 2 };
    return { from, to, route: [start, ...lanes, { x: to.x, y: to.y + BOX.height / 2 + port }] };
  });
  return { ...sizeOf(boxes), boxes, arrows };
}

/**
 * Lays out the map for a phone, as an outline with one lesson per row. A lesson is indented under its deepest
 * prerequisite, and names any others.
 */
export function conceptOutline(lessons: readonly LessonMeta[]): ConceptMap {
  const { column, edges } = graphOf(lessons);
  const parentOf = (id: string): string | undefined =>
    edges.findLast(({ from, to }) => to === id && column.get(from) === column.get(id)! - 1)?.from;
  const boxes: LessonBox[] = [];
  const place = (parent: string | undefined, x: number): void => {
    for (const lesson of lessons.filter(({ id }) => parentOf(id) === parent)) {
      const alsoNeeds = lessons.filter(
        ({ id }) => id !== parent && edges.some(({ from, to }) => from === id && to === lesson.id),
      );
      boxes.push({ lesson, x, y: boxes.length * (BOX.height + GAP.y), alsoNeeds });
      place(lesson.id, x + INDENT);
    }
  };
  place(undefined, 0);
  const boxOf = (id: string): LessonBox => boxes.find(({ lesson }) => lesson.id === id)!;
  const arrows = edges.map((edge): Arrow => {
    const [from, to] = [boxOf(edge.from), boxOf(edge.to)];
    const [x, y] = [from.x + INDENT / 3, to.y + BOX.height / 2];
    const route = [
      { x, y: from.y + BOX.height },
      { x, y },
      { x: to.x, y },
    ];
    return { from, to, route: parentOf(edge.to) === edge.from ? route : [] };
  });
  return { ...sizeOf(boxes), boxes, arrows };
}

function sizeOf(boxes: readonly LessonBox[]): Pick<ConceptMap, "width" | "height"> {
  return {
    width: Math.max(0, ...boxes.map(({ x }) => x)) + BOX.width + MARGIN,
    height: Math.max(0, ...boxes.map(({ y }) => y)) + BOX.height + MARGIN,
  };
}

/** Returns each lesson's column and the edges to draw, which leave out any that others imply or that close a cycle. */
function graphOf(lessons: readonly LessonMeta[]) {
  const before = directPrerequisites(lessons);
  const column = columns(lessons, before);
  const edges = lessons
    .flatMap(({ id }) => before.get(id)!.map((from) => ({ from, to: id })))
    .filter(({ from, to }) => column.get(from)! < column.get(to)!);
  return { column, edges };
}

/** Returns the IDs of a lesson's direct and indirect prerequisites. */
export function allPrerequisites(map: ConceptMap, id: string): ReadonlySet<string> {
  return reach(id, (at) =>
    map.arrows.filter(({ to }) => to.lesson.id === at).map(({ from }) => from.lesson.id),
  );
}

/** Returns the IDs of all lessons that build on this one, directly or indirectly. */
export function allDependents(map: ConceptMap, id: string): ReadonlySet<string> {
  return reach(id, (at) =>
    map.arrows.filter(({ from }) => from.lesson.id === at).map(({ to }) => to.lesson.id),
  );
}

export type Direction = "ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown";

/**
 * Returns the box that an arrow key moves to, or null at the edge of the map. Up and down move within the column.
 * Left and right move to the nearest nonempty column, preferring a box connected by an arrow.
 */
export function neighbor(map: ConceptMap, id: string, key: Direction): LessonBox | null {
  const here = map.boxes.find(({ lesson }) => lesson.id === id);
  if (!here) return null;
  const isVertical = key === "ArrowUp" || key === "ArrowDown";
  const sign = key === "ArrowLeft" || key === "ArrowUp" ? -1 : 1;
  const ahead = map.boxes.filter((box) =>
    isVertical ? box.x === here.x && (box.y - here.y) * sign > 0 : (box.x - here.x) * sign > 0,
  );
  const dx = (box: LessonBox): number => Math.abs(box.x - here.x);
  const dy = (box: LessonBox): number => Math.abs(box.y - here.y);
  const joined = (box: LessonBox): number =>
    Number(
      map.arrows.some(({ from, to }) => [from, to].includes(here) && [from, to].includes(box)),
    );
  return (
    ahead.toSorted((a, b) => dx(a) - dx(b) || joined(b) - joined(a) || dy(a) - dy(b))[0] ?? null
  );
}

/**
 * Returns each lesson's direct prerequisites (the transitive reduction). For example, if C requires A and B, and B
 * requires A, then C gets only B.
 */
function directPrerequisites(
  lessons: readonly LessonMeta[],
): ReadonlyMap<string, readonly string[]> {
  const known = new Map(lessons.map((lesson) => [lesson.id, lesson]));
  const named = (id: string): readonly string[] =>
    known
      .get(id)
      ?.prerequisites.filter((prerequisite) => known.has(prerequisite) && prerequisite !== id) ??
    [];
  return new Map(
    lessons.map((lesson) => {
      const all = named(lesson.id);
      const farther = new Set(all.flatMap((id) => [...reach(id, named)]));
      return [lesson.id, all.filter((id) => !farther.has(id))];
    }),
  );
}

/** Returns each lesson's column, which is the length of its longest chain of prerequisites. */
function columns(
  lessons: readonly LessonMeta[],
  before: ReadonlyMap<string, readonly string[]>,
): ReadonlyMap<string, number> {
  const known = new Map<string, number>();
  const depth = (id: string, above: ReadonlySet<string>): number => {
    const found = known.get(id);
    if (found !== undefined) return found;
    // Skip prerequisites that form a cycle, so that a mistake in the lesson metadata can't hang the page.
    const deeper = (before.get(id) ?? [])
      .filter((prerequisite) => !above.has(prerequisite))
      .map((prerequisite) => 1 + depth(prerequisite, new Set([...above, id])));
    const longest = Math.max(0, ...deeper);
    known.set(id, longest);
    return longest;
  };
  return new Map(lessons.map((lesson) => [lesson.id, depth(lesson.id, new Set())]));
}

function reach(id: string, next: (id: string) => readonly string[]): ReadonlySet<string> {
  const found = new Set<string>();
  const ahead = [...next(id)];
  for (let at = ahead.pop(); at !== undefined; at = ahead.pop()) {
    if (found.has(at)) continue;
    found.add(at);
    ahead.push(...next(at));
  }
  return found;
}
