/**
 * Lays out the concept map, a graph of lessons and their prerequisites. Each lesson is to the right of its
 * prerequisites, and each chapter gets a horizontal band. Boxes never overlap, however many lessons there are.
 */
import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";

/** A lesson's box. Coordinates are in pixels from the map's top left corner. */
export interface LessonBox {
  readonly lesson: LessonMeta;
  readonly x: number;
  readonly y: number;
}

/** The horizontal band that holds a chapter's lessons. */
export interface Band {
  readonly title: string;
  readonly y: number;
  readonly height: number;
}

/** An arrow from a lesson to a lesson that builds on it. */
export interface Arrow {
  readonly from: LessonBox;
  readonly to: LessonBox;
}

export interface ConceptMap {
  readonly width: number;
  readonly height: number;
  readonly bands: readonly Band[];
  readonly boxes: readonly LessonBox[];
  readonly arrows: readonly Arrow[];
}

export const BOX = { width: 184, height: 60 };
const GAP = { x: 56, y: 12 };
const BAND = { head: 30, foot: 16 };
const MARGIN = 16;

/**
 * Computes the layout of the concept map.
 *
 * @param lessons the lessons in display order. Prerequisites that aren't in this list are ignored.
 */
export function conceptMap(lessons: readonly LessonMeta[]): ConceptMap {
  const before = directPrerequisites(lessons);
  const column = columns(lessons, before);
  const boxes: LessonBox[] = [];
  const bands: Band[] = [];
  let y = 0;
  for (const title of new Set(lessons.map((lesson) => lesson.chapter))) {
    const here = lessons.filter((lesson) => lesson.chapter === title);
    const filled = new Map<number, number>();
    for (const lesson of sortByPrerequisiteHeight(here, before, boxes)) {
      const at = column.get(lesson.id) ?? 0;
      const row = filled.get(at) ?? 0;
      filled.set(at, row + 1);
      boxes.push({
        lesson,
        x: MARGIN + at * (BOX.width + GAP.x),
        y: y + BAND.head + row * (BOX.height + GAP.y),
      });
    }
    const rows = Math.max(...filled.values());
    const height = BAND.head + rows * (BOX.height + GAP.y) - GAP.y + BAND.foot;
    bands.push({ title, y, height });
    y += height;
  }
  const boxById = new Map(boxes.map((box) => [box.lesson.id, box]));
  const arrows = lessons.flatMap((lesson) =>
    (before.get(lesson.id) ?? []).map((id) => ({
      from: boxById.get(id)!,
      to: boxById.get(lesson.id)!,
    })),
  );
  const width = Math.max(0, ...boxes.map(({ x }) => x)) + BOX.width + MARGIN;
  return { width, height: y, bands, boxes, arrows };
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
 * Returns the box that an arrow key moves to, or null at the edge of the map. Up and down move within the column,
 * across chapters. Left and right move to the nearest nonempty column, preferring a box connected by an arrow.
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

/** Sorts a chapter's lessons by the average vertical position of their prerequisites, so that fewer arrows cross. */
function sortByPrerequisiteHeight(
  lessons: readonly LessonMeta[],
  before: ReadonlyMap<string, readonly string[]>,
  placed: readonly LessonBox[],
): readonly LessonMeta[] {
  const height = new Map(placed.map(({ lesson, y }) => [lesson.id, y]));
  const order = new Map(lessons.map((lesson, i) => [lesson.id, 1e6 + i]));
  const weight = (lesson: LessonMeta): number => {
    const above = (before.get(lesson.id) ?? []).map((id) => height.get(id) ?? order.get(id) ?? 0);
    return above.length === 0
      ? order.get(lesson.id)!
      : above.reduce((sum, value) => sum + value, 0) / above.length;
  };
  return lessons.toSorted((a, b) => weight(a) - weight(b));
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
