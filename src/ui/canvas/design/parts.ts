/** Finds the components and wires under the pointer, and draws what marks them while the user edits. */
import { componentNamed, componentOfNode } from "../../../sandbox/design/design.ts";
import { KINDS, type Kind } from "../../../sandbox/design/kinds.ts";
import { wiringProblem } from "../../../sandbox/design/wires.ts";
import { distance, distanceToBox, grow, type Box, type Point } from "../geometry.ts";
import { FINGER, MOUSE, nearestNode, nearestPath } from "../hits.ts";
import type { Pen } from "../kit/pen.ts";
import { traceAround } from "../links.ts";
import type { Target } from "../scene.ts";
import { REGION_PADDING } from "./packing.ts";
import { outlineOf, type Picture } from "./picture.ts";
import type { DesignLink } from "./wires.ts";

/** A component or a wire of a design. */
export type Part =
  | { readonly type: "component"; readonly name: string }
  | { readonly type: "wire"; readonly from: string; readonly to: string };

/** Returns the link that joins two nodes, in either order. */
export function linkBetween(
  { links }: Picture,
  one: string,
  other: string,
): DesignLink | undefined {
  return links.find(({ pairs }) =>
    pairs.some(({ a, b }) => (a === one && b === other) || (a === other && b === one)),
  );
}

/** Returns the part that a node or a link belongs to. A link between replicas belongs to their store. */
export function partOf(picture: Picture, target: Target | null): Part | null {
  if (target?.type !== "node" && target?.type !== "link") return null;
  const wire = target.type === "link" ? linkBetween(picture, target.from, target.to)?.wire : null;
  if (wire) return { type: "wire", from: wire.from, to: wire.to };
  const name = componentOfNode(target.type === "node" ? target.id : target.from);
  return componentNamed(picture.design, name) ? { type: "component", name } : null;
}

/** Returns what's at a point. A rack or a region is a node whose ID is the component's name. */
export function targetAt(picture: Picture, at: Point, touch: boolean): Target | null {
  const { layout, figures, regions, links } = picture;
  const reach = touch ? FINGER : MOUSE;
  const bodyWithin = (margin: number): Target | null => {
    const id =
      nearestNode(at, layout, margin)?.id ??
      figures.flatMap(({ card, component, ends }) =>
        ends
          .filter(({ solid }) => distanceToBox(at, solid) <= margin)
          .map(({ ids }) => (card ? component.name : ids[0])),
      )[0];
    return id === undefined ? null : { type: "node", id };
  };
  const paths = links.map(({ path }) => path);
  const pair = nearestPath(at, paths, reach.link)?.pair;
  // A region is grabbed by the strip that has its label, or anywhere if it's empty.
  const region = regions.find(({ component, box }) => {
    const isEmpty = !figures.some((figure) => figure.region === component.name);
    const height = isEmpty ? box.height : (REGION_PADDING.label + 8) * layout.scale;
    return distanceToBox(at, { ...box, height }) <= reach.node;
  });
  return (
    bodyWithin(2) ??
    (pair && { type: "link", from: pair.a, to: pair.b }) ??
    bodyWithin(reach.node) ??
    (region ? { type: "node", id: region.component.name } : null)
  );
}

/** Returns whether a wire can start at this kind of component. */
export function canCall(kind: Kind): boolean {
  return (Object.keys(KINDS) as Kind[]).some((to) => wiringProblem(kind, to) === null);
}

/** Returns the handles from which the user drags new wires. Each is at the right edge of a body. */
export function portsOf({ figures, arrangement, layout }: Picture): (Point & { name: string })[] {
  return figures
    .filter(({ component }) => canCall(component.kind))
    .flatMap(({ component: { name }, ends }) =>
      (arrangement.turned ? ends.slice(-1) : ends).map(({ box }) => ({
        name,
        x: box.x + box.width + 5 * layout.scale,
        y: box.y + box.height / 2,
      })),
    );
}

/** Returns the handle at a point. A finger gets a 44 px target, except where it would cover a body. */
export function portAt(picture: Picture, at: Point, touch: boolean) {
  const isOnBody = picture.figures.some(({ ends }) =>
    ends.some(({ box }) => distanceToBox(at, grow(box, -5)) === 0),
  );
  return isOnBody
    ? undefined
    : portsOf(picture).find((port) => distance(port, at) <= (touch ? 22 : 12));
}

/** @param active - The name of the component whose handles stand out. */
export function drawPorts(pen: Pen, picture: Picture, active: readonly string[]): void {
  const { act, surface, ink3 } = pen.palette;
  for (const port of portsOf(picture))
    pen.at(port, picture.layout.scale, () => {
      const isActive = active.includes(port.name);
      pen.disc(
        0,
        0,
        isActive ? 9 : 7,
        isActive ? { fill: act } : { fill: surface, stroke: ink3, width: 1.2 },
      );
      pen.path("M-3.5 0 L3.5 0 M0 -3.5 L0 3.5", { stroke: isActive ? surface : ink3, width: 1.6 });
    });
}

const HALOS = {
  selected: { width: 2.5, alpha: 1, dash: undefined },
  pointed: { width: 1.5, alpha: 0.55, dash: undefined },
  offered: { width: 2, alpha: 0.9, dash: [6, 4] as number[] },
};

/** Outlines a component or traces a wire. An `offered` component is one that a new wire can end at. */
export function drawHalo(
  pen: Pen,
  picture: Picture,
  part: Part,
  look: keyof typeof HALOS,
  occupied: readonly Box[],
): void {
  const { ctx, palette } = pen;
  const { figures, regions, links, layout } = picture;
  const { alpha, ...line } = HALOS[look];
  const paint = { ...line, stroke: palette.act };
  ctx.globalAlpha = alpha;
  if (part.type === "wire") {
    ctx.beginPath();
    for (const { wire, path } of links)
      if (wire?.from === part.from && wire.to === part.to) traceAround(ctx, path, occupied);
    pen.paint({ ...paint, width: line.width + 1 });
  } else {
    for (const figure of figures) {
      if (figure.component.name !== part.name) continue;
      const boxes =
        figure.ends.length > 0 ? figure.ends.map(({ solid }) => solid) : [outlineOf(figure)];
      for (const box of boxes) pen.rect(grow(box, 5 * layout.scale), 14 * layout.scale, paint);
    }
    for (const { component, box } of regions)
      if (component.name === part.name) pen.rect(box, 16 * layout.scale, paint);
  }
  ctx.globalAlpha = 1;
}
