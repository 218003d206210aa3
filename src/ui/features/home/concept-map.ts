/**
 * Lays out the concept map, with a column for each prerequisite depth and a horizontal band for each chapter. Every
 * arrow points right, the lessons of a chapter stay together, and boxes never overlap, whatever the number of
 * lessons.
 */
import type { LessonMeta } from "../../../lessons/catalog/lesson-meta.ts";

/** A lesson's box. Coordinates are in pixels from the map's top left corner. */
export interface Spot {
  readonly card: LessonMeta;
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
  readonly from: Spot;
  readonly to: Spot;
}

export interface ConceptMap {
  readonly width: number;
  readonly height: number;
  readonly bands: readonly Band[];
  readonly spots: readonly Spot[];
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
export function conceptMap(cards: readonly LessonMeta[]): ConceptMap {
  const before = directly(cards);
  const column = columns(cards, before);
  const spots: Spot[] = [];
  const bands: Band[] = [];
  let y = 0;
  for (const title of new Set(cards.map((card) => card.chapter))) {
    const here = cards.filter((card) => card.chapter === title);
    const filled = new Map<number, number>();
    for (const card of calm(here, before, spots)) {
      const at = column.get(card.id) ?? 0;
      const row = filled.get(at) ?? 0;
      filled.set(at, row + 1);
      spots.push({
        card,
        x: MARGIN + at * (BOX.width + GAP.x),
        y: y + BAND.head + row * (BOX.height + GAP.y),
      });
    }
    const rows = Math.max(...filled.values());
    const height = BAND.head + rows * (BOX.height + GAP.y) - GAP.y + BAND.foot;
    bands.push({ title, y, height });
    y += height;
  }
  const spot = new Map(spots.map((other) => [other.card.id, other]));
  const arrows = cards.flatMap((card) =>
    (before.get(card.id) ?? []).map((id) => ({ from: spot.get(id)!, to: spot.get(card.id)! })),
  );
  const width = Math.max(0, ...spots.map(({ x }) => x)) + BOX.width + MARGIN;
  return { width, height: y, bands, spots, arrows };
}

/** Returns the IDs of a lesson's direct and indirect prerequisites. */
export function leadingTo(map: ConceptMap, id: string): ReadonlySet<string> {
  return reach(id, (at) =>
    map.arrows.filter(({ to }) => to.card.id === at).map(({ from }) => from.card.id),
  );
}

/** Returns the IDs of all lessons that build on this one, directly or indirectly. */
export function buildingOn(map: ConceptMap, id: string): ReadonlySet<string> {
  return reach(id, (at) =>
    map.arrows.filter(({ from }) => from.card.id === at).map(({ to }) => to.card.id),
  );
}

export type Direction = "ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown";

/**
 * Returns the box that an arrow key moves to, or null at the edge of the map. Up and down move within the column,
 * across chapters. Left and right move to the nearest nonempty column, preferring a box connected by an arrow.
 */
export function neighbor(map: ConceptMap, id: string, key: Direction): Spot | null {
  const here = map.spots.find(({ card }) => card.id === id);
  if (!here) return null;
  const upright = key === "ArrowUp" || key === "ArrowDown";
  const sign = key === "ArrowLeft" || key === "ArrowUp" ? -1 : 1;
  const ahead = map.spots.filter((spot) =>
    upright ? spot.x === here.x && (spot.y - here.y) * sign > 0 : (spot.x - here.x) * sign > 0,
  );
  const dx = (spot: Spot): number => Math.abs(spot.x - here.x);
  const dy = (spot: Spot): number => Math.abs(spot.y - here.y);
  const joined = (spot: Spot): number =>
    Number(
      map.arrows.some(({ from, to }) => [from, to].includes(here) && [from, to].includes(spot)),
    );
  return (
    ahead.toSorted((a, b) => dx(a) - dx(b) || joined(b) - joined(a) || dy(a) - dy(b))[0] ?? null
  );
}

/**
 * Returns each lesson's direct prerequisites, without those that another prerequisite already implies (the transitive
 * reduction).
 */
function directly(cards: readonly LessonMeta[]): ReadonlyMap<string, readonly string[]> {
  const known = new Map(cards.map((card) => [card.id, card]));
  const named = (id: string): readonly string[] =>
    known
      .get(id)
      ?.prerequisites.filter((prerequisite) => known.has(prerequisite) && prerequisite !== id) ??
    [];
  return new Map(
    cards.map((card) => {
      const all = named(card.id);
      const farther = new Set(all.flatMap((id) => [...reach(id, named)]));
      return [card.id, all.filter((id) => !farther.has(id))];
    }),
  );
}

/** Returns each lesson's column, which is the length of its longest chain of prerequisites. */
function columns(
  cards: readonly LessonMeta[],
  before: ReadonlyMap<string, readonly string[]>,
): ReadonlyMap<string, number> {
  const known = new Map<string, number>();
  const depth = (id: string, above: ReadonlySet<string>): number => {
    const found = known.get(id);
    if (found !== undefined) return found;
    // A cycle would be a mistake in the lesson metadata, but it must not hang the page.
    const deeper = (before.get(id) ?? [])
      .filter((item) => !above.has(item))
      .map((item) => 1 + depth(item, new Set([...above, id])));
    const longest = Math.max(0, ...deeper);
    known.set(id, longest);
    return longest;
  };
  return new Map(cards.map((card) => [card.id, depth(card.id, new Set())]));
}

/** Sorts a chapter's lessons by the average vertical position of their prerequisites, so that fewer arrows cross. */
function calm(
  cards: readonly LessonMeta[],
  before: ReadonlyMap<string, readonly string[]>,
  placed: readonly Spot[],
): readonly LessonMeta[] {
  const height = new Map(placed.map(({ card, y }) => [card.id, y]));
  const order = new Map(cards.map((card, i) => [card.id, 1e6 + i]));
  const weight = (card: LessonMeta): number => {
    const above = (before.get(card.id) ?? []).map((id) => height.get(id) ?? order.get(id) ?? 0);
    return above.length === 0
      ? order.get(card.id)!
      : above.reduce((sum, value) => sum + value, 0) / above.length;
  };
  return cards.toSorted((a, b) => weight(a) - weight(b));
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
