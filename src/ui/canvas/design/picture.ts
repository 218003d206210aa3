/** Turns an arrangement into the geometry that the canvas draws and hit-tests: nodes, regions, and links. */
import { componentNamed, type Component, type Design } from "../../../sandbox/design/design.ts";
import { boxAround, placeBox, union, type Box, type Point } from "../geometry.ts";
import { placeBody, RADII, type Layout, type NodePosition } from "../layout.ts";
import type { Arrangement } from "./arranger.ts";
import { TILE } from "./blocks.ts";
import { regionAround } from "./packing.ts";
import { drawInRegion, drawTile } from "./tiles.ts";
import { linksOf, type DesignLink, type End } from "./wires.ts";

/** A block on the canvas. All of its boxes are in canvas coordinates. */
export interface Figure {
  readonly component: Component;
  readonly region: string | null;
  readonly at: Point;
  readonly card: Box | null;
  readonly extent: Box;
  /** What wires attach to: each body, or the whole rack. */
  readonly ends: readonly End[];
}

export interface Picture {
  readonly design: Design;
  readonly arrangement: Arrangement;
  readonly layout: Layout;
  readonly figures: readonly Figure[];
  readonly regions: readonly { readonly component: Component; readonly box: Box }[];
  readonly links: readonly DesignLink[];
}

/** A component or a region that the user is moving, and how far. */
export interface Shift extends Point {
  readonly name: string;
}

/** @param hidden - The IDs of the instances that autoscaling hasn't started. They keep their space. */
export function pictureOf(
  design: Design,
  arrangement: Arrangement,
  canvas: Pick<Layout, "width" | "height" | "insets">,
  hidden: ReadonlySet<string>,
  shift: Shift | null,
): Picture {
  const { blocks, level } = arrangement;
  const { scale } = level;
  const positions = new Map<string, NodePosition>();
  const moved = ({ x, y }: Point, isMoved: boolean): Point =>
    shift && isMoved ? { x: x + shift.x, y: y + shift.y } : { x, y };
  const figures = blocks.map(({ component, region, nodes, ...block }): Figure => {
    const at = moved(block.at, component.name === shift?.name || region === shift?.name);
    const shown = nodes.filter(({ id }) => !hidden.has(id));
    // The nodes that are running stay in the middle of the space that the whole pool would need.
    const last = shown.at(-1) ?? nodes.at(-1);
    const spare = {
      x: last && !block.card ? nodes.at(-1)!.x - last.x : 0,
      y: last ? nodes.at(-1)!.y - last.y : 0,
    };
    const own = shown.map(({ id, anatomy, x, y }): NodePosition => {
      const center = {
        x: Math.round(at.x + x + spare.x / 2),
        y: Math.round(at.y + y + spare.y / 2),
      };
      const shared = { id, client: component.kind === "users", look: 0 };
      if (anatomy)
        return {
          ...shared,
          ...placeBody(anatomy, center, scale),
          ...(region !== null && { draw: drawInRegion }),
        };
      const r = (TILE / 2 - 2) * scale;
      const box = boxAround(center, 2 * r, 2 * r);
      const boxes = { box, solid: box, footprint: box };
      return { ...shared, ...center, ...boxes, r, ring: r, anatomy, scale, draw: drawTile };
    });
    for (const position of own) positions.set(position.id, position);
    const card =
      block.card &&
      placeBox(
        { ...block.card, height: block.card.height - spare.y },
        { x: at.x, y: at.y + spare.y / 2 },
        1,
      );
    const ends = card
      ? [{ ids: own.map(({ id }) => id), box: card, solid: card, queueLength: 0 }]
      : own.map(({ id, box, solid, anatomy, ...center }) => {
          const { outcomes, queue } = anatomy!.slots;
          const below = outcomes ? [placeBox(outcomes, center, scale)] : [];
          return {
            ids: [id],
            box,
            solid: union([solid, ...below]),
            queueLength: (queue?.width ?? 0) * scale,
          };
        });
    return {
      component,
      region,
      at,
      card,
      extent: placeBox(block.extent, at, 1),
      ends: ends.filter(({ ids }) => ids.length > 0),
    };
  });
  const regions = [
    // A region keeps its outline while one of its components is dragged, so that the component can leave it.
    ...[...new Set(blocks.flatMap(({ region }) => region ?? []))].map((name) => ({
      component: componentNamed(design, name)!,
      box: regionAround(
        blocks
          .filter(({ region }) => region === name)
          .map(({ extent, at }) => placeBox(extent, moved(at, name === shift?.name), 1)),
        scale,
      ),
    })),
    ...figures
      .filter(({ component }) => component.kind === "region")
      .map(({ component, extent }) => ({ component, box: extent })),
  ];
  const solid = figures.filter(({ component }) => component.kind !== "region");
  return {
    design,
    arrangement,
    layout: {
      ...canvas,
      r: RADII[level.detail] * scale,
      scale,
      dots: false,
      largeCluster: false,
      circle: null,
      positions,
    },
    figures: solid,
    regions,
    links: linksOf(design, solid, arrangement),
  };
}

/** Returns the box around all the bodies of a figure. */
export function outlineOf({ ends, extent }: Figure): Box {
  return ends.length === 0 ? extent : union(ends.map(({ solid }) => solid));
}
