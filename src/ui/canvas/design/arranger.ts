/**
 * Decides where a design's blocks go and how much detail they get. It remembers its last arrangement, so that an edit
 * moves as little as possible.
 */
import type { Design, Place } from "../../../sandbox/design/design.ts";
import type { NodeInfo } from "../../../worker/messages/manifest.ts";
import { boxAround, distanceToBox, union, type Box, type Point } from "../geometry.ts";
import { blocksOf, type Block, type Level } from "./blocks.ts";
import { inColumns } from "./columns.ts";
import { pack, type Hint } from "./packing.ts";
import { seatsFor, type Seats } from "./seats.ts";

export interface Arrangement {
  /** The part of the canvas that the blocks can use, in CSS pixels. */
  readonly area: Box;
  /** The range of places that the area shows. */
  readonly sheet: Box;
  /** Whether requests flow from top to bottom. */
  readonly turned: boolean;
  readonly level: Level;
  readonly blocks: readonly (Block & { readonly at: Point })[];
}

/** The places that fill the canvas, unless a design has some outside this range. */
const SHEET: Box = { x: 0, y: 0, width: 1_000, height: 600 };
/** Rather than pushing a block farther than this from where it belongs, the arranger drops detail. In px. */
const NUDGE = 40;

const LEVELS = (
  [
    ["full", 4, 5, "airy"],
    ["full", 4, 5, "plain"],
    ["tight", 4, 5, "airy"],
    ["tight", 4, 5, "plain"],
    ["tight", 3, 3, "wrapped"],
    ["brief", 3, 3, "wrapped"],
    ["tight", 1, 3, "wrapped"],
    ["tight", 3, 1, "wrapped"],
    ["tight", 1, 1, "wrapped"],
    ["brief", 1, 1, "wrapped"],
    ["tight", 3, 3, "folded"],
    ["tight", 1, 1, "folded"],
    ["brief", 1, 1, "folded"],
    ["small", 1, 3, "wrapped"],
    ["small", 1, 1, "wrapped"],
    ["small", 1, 1, "folded"],
  ] as const
).map(([detail, instances, replicas, columns]): Level => {
  return { detail, instances, replicas, columns, scale: 1 };
});
const SMALLEST = LEVELS.at(-1)!;

type View = Pick<Arrangement, "area" | "sheet" | "turned">;

/** Converts a point on the canvas to a place in the design. */
export function toPlace({ area, sheet, turned }: View, { x, y }: Point): Place {
  const [right, down] = [(x - area.x) / area.width, (y - area.y) / area.height];
  const share = (value: number): number => Math.max(0, Math.min(1, value));
  return {
    x: Math.round(sheet.x + share(turned ? down : right) * sheet.width),
    y: Math.round(sheet.y + share(turned ? right : down) * sheet.height),
  };
}

function toPoint({ area, sheet, turned }: View, { x, y }: Place): Point {
  const [along, across] = [(x - sheet.x) / sheet.width, (y - sheet.y) / sheet.height];
  return {
    x: area.x + (turned ? across : along) * area.width,
    y: area.y + (turned ? along : across) * area.height,
  };
}

export class Arranger {
  private seats: Seats = new Map();
  private last: Arrangement | null = null;

  /** Arranges a design in an area of the canvas. `nodes` must include all of the design's nodes. */
  arrange(design: Design, nodes: readonly NodeInfo[], area: Box, turned: boolean): Arrangement {
    const before = this.seats;
    this.seats = seatsFor(design, before);
    const { last } = this;
    const isSameView = last?.turned === turned && isSame(last.area, area);
    this.last =
      (isSameView ? this.adjusted(design, nodes, last, before) : null) ??
      this.fromScratch(design, nodes, { area, turned, sheet: sheetOf(design) });
    return this.last;
  }

  /** Keeps every block where it was, apart from those that the edit added or moved. Returns null if that looks bad. */
  private adjusted(
    design: Design,
    nodes: readonly NodeInfo[],
    last: Arrangement,
    before: Seats,
  ): Arrangement | null {
    const { area, sheet, level, turned } = last;
    if (design.components.some(({ place }) => place && distanceToBox(place, sheet) > 0))
      return null;
    const blocks = blocksOf(design, nodes, level, turned);
    const usual = inColumns(blocks, this.seats, area, level, turned).centers;
    // Once the user has placed something, the columns are no longer the picture's structure.
    const isManual = design.components.some(({ place }) => place);
    const columnOf = ({ component }: Block, seats = this.seats) =>
      seats.get(component.name)?.column;
    const kept: Hint[] = [];
    const changed: Hint[] = [];
    for (const block of blocks) {
      const { name, place, regions } = block.component;
      const old =
        last.blocks.find(({ key }) => key === block.key) ??
        (isManual && regions.length < 2
          ? last.blocks.find(({ component, region }) => [component.name, region].includes(name))
          : undefined);
      if (old && (isManual || columnOf(block) === columnOf(block, before))) {
        const isMoved = old.component.name === name && !isSame(old.component.place, place);
        const at = isMoved ? hintOf(block, last, place ? old.at : usual.get(block.key)!) : old.at;
        const isKept = !isMoved && old.key === block.key && isSame(old.extent, block.extent);
        (isKept ? kept : changed).push({ block, at });
        continue;
      }
      const above = last.blocks
        .filter((one) => columnOf(one, before) === columnOf(block) && one.region === block.region)
        .toSorted((a, b) => a.at.x + a.at.y - b.at.x - b.at.y)
        .at(-1);
      if (!isManual && (old || !above)) return null;
      const at = above ? behind(above, block, turned) : usual.get(block.key)!;
      if (!isManual && !contains(area, block.extent, at)) return null;
      changed.push({ block, at: hintOf(block, last, at) });
    }
    const centers = pack([...kept, ...changed], area, level.scale, isManual ? Infinity : 1);
    return centers && { ...last, blocks: positioned(blocks, centers) };
  }

  /** Finds the most detailed level at which the design fits. */
  private fromScratch(design: Design, nodes: readonly NodeInfo[], view: View): Arrangement {
    const { area, turned } = view;
    const isAllPlaced = design.components.every(({ place, kind }) => place ?? kind === "region");
    const attempt = (level: Level, limit: number, usesPlaces = true): Arrangement | null => {
      const blocks = blocksOf(design, nodes, level, turned);
      const { centers: usual, fits } = inColumns(blocks, this.seats, area, level, turned);
      if (!fits && limit < Infinity && !(isAllPlaced && usesPlaces)) return null;
      const hints = blocks.map((block) => {
        const at = usual.get(block.key)!;
        return { block, at: usesPlaces ? hintOf(block, view, at) : at };
      });
      const centers = pack(hints, area, level.scale, limit);
      return centers && { ...view, level, blocks: positioned(blocks, centers) };
    };
    const isManual = design.components.some(({ place }) => place);
    for (const level of LEVELS) {
      const found = attempt(level, isManual && level.detail !== "full" ? 4 * NUDGE : NUDGE);
      if (found) return found;
    }
    // The text shrinks only as a last resort. Places that make regions overlap can't be honored at any size.
    for (let scale = 1; ; scale *= 0.88) {
      const level = { ...SMALLEST, scale };
      // Filling the gaps makes a design untidy, which is only worth it to keep the text at its full size.
      const limit = scale === 1 ? Infinity : isManual ? 4 * NUDGE : NUDGE;
      const found = attempt(level, limit) ?? attempt(level, NUDGE, false);
      if (found) return found;
    }
  }
}

/** Returns where a block should go. A component that's in several regions only moves along its rows. */
function hintOf({ component }: Block, view: View, otherwise: Point): Point {
  if (!component.place) return otherwise;
  const at = toPoint(view, component.place);
  if (component.regions.length < 2) return at;
  return view.turned ? { x: otherwise.x, y: at.y } : { x: at.x, y: otherwise.y };
}

/** Returns the center for a block that joins the end of another's column. */
function behind({ at, extent }: Block & { at: Point }, block: Block, turned: boolean): Point {
  return turned
    ? { x: at.x + extent.x + extent.width + 4 - block.extent.x, y: at.y }
    : { x: at.x, y: at.y + extent.y + extent.height + 12 - block.extent.y };
}

function contains(area: Box, { x, y, width, height }: Box, at: Point): boolean {
  return [0, 1].every(
    (end) => distanceToBox({ x: at.x + x + end * width, y: at.y + y + end * height }, area) === 0,
  );
}

function sheetOf({ components }: Design): Box {
  const outside = components.flatMap(({ place }) =>
    place && distanceToBox(place, SHEET) > 0 ? boxAround(place, 160, 160) : [],
  );
  return union([SHEET, ...outside]);
}

function positioned(blocks: readonly Block[], centers: ReadonlyMap<string, Point>) {
  return blocks.map((block) => ({ ...block, at: centers.get(block.key)! }));
}

function isSame(a: Point | undefined, b: Point | undefined): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
