/**
 * Groups a design's nodes into blocks. A block is the nodes that one component has in one region: either a body for
 * each of them, or a rack with a small tile for each. Its size never depends on the run, so the picture holds still.
 */
import {
  labelOf,
  nodesOf,
  regionOf,
  settingsOf,
  type Component,
  type Design,
} from "../../../sandbox/design/design.ts";
import { nodeLabel } from "../../../sandbox/design/names.ts";
import { isService, isStore } from "../../../sandbox/design/kinds.ts";
import type { Room } from "../../../worker/messages/frame.ts";
import type { NodeInfo } from "../../../worker/messages/manifest.ts";
import { boxAround, grow, placeBox, union, type Box, type Point } from "../geometry.ts";
import { anatomyOf, estimateWidth, type Anatomy, type Detail } from "../kit/anatomy.ts";

/** One way to draw a design. */
export interface Level {
  readonly detail: Detail;
  /** A component with more instances, or a store with more replicas, is drawn as a rack. */
  readonly instances: number;
  readonly replicas: number;
  /**
   * How the columns can bend. With `wrapped`, a long column continues in another one, and a phone puts the components
   * in front of the services in one row. With `folded`, any chain of components can share a column.
   */
  readonly columns: "airy" | "plain" | "wrapped" | "folded";
  /** It's below 1 only if the design doesn't fit in any other way. */
  readonly scale: number;
}

/** A block's coordinates are in CSS pixels, relative to its center. */
export interface Block {
  readonly key: string;
  readonly component: Component;
  /** The name of the region that it's in. */
  readonly region: string | null;
  /** A tile has no anatomy. An empty region is a block without nodes. */
  readonly nodes: readonly (Point & { readonly id: string; readonly anatomy: Anatomy | null })[];
  /** The outline of a rack or of an empty region. */
  readonly card: Box | null;
  /** The box that contains everything that the block draws. */
  readonly extent: Box;
}

/** The distance between two tiles, and the height of a rack's header, in px. */
export const TILE = 24;
export const RACK_HEADER = 24;

/** The most characters of a label that each level of detail shows. */
const NAME_LENGTHS: Readonly<Record<Detail, number>> = {
  full: 22,
  tight: 18,
  brief: 15,
  small: 12,
};

export function shortLabel(component: Component, detail: Detail): string {
  const letters = Array.from(labelOf(component));
  const most = NAME_LENGTHS[detail];
  const cut = letters.slice(0, most - 1).join("");
  return letters.length > most ? `${cut.trimEnd()}…` : letters.join("");
}

/** @param turned - Whether requests flow down the screen instead of across it. */
export function blocksOf(
  design: Design,
  infos: readonly NodeInfo[],
  level: Level,
  turned: boolean,
): Block[] {
  const byId = new Map(infos.map((info) => [info.id, info]));
  const used = new Set<string | null>();
  const blocks = design.components.flatMap((component) => {
    const ids = nodesOf(component);
    const regions = new Set(ids.map((_, i) => regionOf(component, i)));
    return [...regions].map((region) => {
      used.add(region);
      const own = ids.filter((_, i) => regionOf(component, i) === region);
      const most = isStore(component.kind) ? level.replicas : level.instances;
      const shape =
        own.length > most
          ? rack(component, own, level.detail)
          : bodies(
              component,
              own.map((id) => byId.get(id)!),
              level,
              turned,
            );
      return { key: `${component.name} ${region ?? ""}`, component, region, ...shape };
    });
  });
  const { width, height } = EMPTY_REGION[level.detail === "full" ? "full" : "other"];
  const card = boxAround({ x: 0, y: 0 }, width, height);
  const empty = design.components
    .filter(({ kind, name }) => kind === "region" && !used.has(name))
    .map((component): Block => {
      return { key: component.name, component, region: null, nodes: [], card, extent: card };
    });
  return [...blocks, ...empty].map((block) => scaled(block, level.scale));
}

const EMPTY_REGION = { full: { width: 190, height: 130 }, other: { width: 150, height: 64 } };

type Shape = Pick<Block, "nodes" | "card" | "extent">;

function scaled(block: Block, scale: number): Block {
  const origin = { x: 0, y: 0 };
  return {
    ...block,
    nodes: block.nodes.map((node) => ({ ...node, x: node.x * scale, y: node.y * scale })),
    card: block.card && placeBox(block.card, origin, scale),
    extent: placeBox(block.extent, origin, scale),
  };
}

function rack(component: Component, ids: readonly string[], detail: Detail): Shape {
  const name = estimateWidth(shortLabel(component, detail), 14) + 18;
  const fitting = Math.max(Math.floor((name - 10) / TILE), Math.ceil(Math.sqrt(ids.length * 2.4)));
  const columns = Math.min(ids.length, Math.max(5, fitting));
  const rows = Math.ceil(ids.length / columns);
  const width = Math.max(name, columns * TILE + 10);
  const card = boxAround({ x: 0, y: 0 }, width, RACK_HEADER + rows * TILE + 10);
  const nodes = ids.map((id, i) => ({
    id,
    x: ((i % columns) - (columns - 1) / 2) * TILE,
    y: card.y + RACK_HEADER + 5 + (Math.floor(i / columns) + 0.5) * TILE,
    anatomy: null,
  }));
  return { nodes, card, extent: { ...grow(card, 6), width: width + 18 } };
}

/** Lines the bodies up across the flow of requests, so that each one can be reached by a wire. */
function bodies(
  component: Component,
  infos: readonly NodeInfo[],
  { detail, columns }: Level,
  turned: boolean,
): Shape {
  const gap = columns === "airy" ? 24 : 1;
  const anatomies = infos.map((info) => anatomyIn(component, info, detail, turned));
  const { width, height } = union(anatomies.map(({ footprint }) => footprint));
  const nodes = infos.map(({ id }, i) => {
    const offset = i - (infos.length - 1) / 2;
    const [x, y] = turned ? [offset * (width + gap), 0] : [0, offset * (height + gap)];
    return { id, x, y, anatomy: anatomies[i]! };
  });
  const extent = union(nodes.map((node) => placeBox(node.anatomy.footprint, node, 1)));
  // The links between replicas curve behind them.
  const arcs = isStore(component.kind) ? infos.length - 1 : 0;
  const behind = turned
    ? { height: extent.height + (arcs > 1 ? 8 * arcs : 0) }
    : { width: extent.width + (arcs > 0 ? (component.kind === "sql" ? 44 : 12) + 8 * arcs : 0) };
  return { nodes, card: null, extent: { ...extent, ...behind } };
}

/** Fits the kit's anatomy to a design, which has more bodies than a lesson and less room for each. */
function anatomyIn(component: Component, info: NodeInfo, detail: Detail, turned: boolean): Anatomy {
  const name = nodeLabel(component, info.id, shortLabel(component, detail));
  // The kit puts an edge server in a region of its own. A balancer is the same size without one.
  const body = info.body === "edge" ? "balancer" : info.body;
  const kind = component.kind === "users" ? "client" : info.kind;
  const room = roomIn(component, info.room ?? {}, detail, turned);
  const anatomy = anatomyOf({ ...info, kind, body, room }, name, detail);
  const { queue, status } = anatomy.slots;
  const narrowed = (box: Box, width: number, x: number): Box => ({ ...box, x, width });
  const queueLength = detail === "full" ? 54 : 40;
  const line =
    status &&
    Math.min(status.width, Math.max(isStore(component.kind) ? 150 : 116, anatomy.body.width));
  const slots = {
    ...anatomy.slots,
    ...(queue && { queue: narrowed(queue, queueLength, anatomy.body.x - queueLength) }),
    ...(line && { status: narrowed(status, line, -line / 2) }),
  };
  const top = isStore(component.kind) && detail === "full" ? 19 : 15;
  const { x, y, width, height } = anatomy.body;
  const marks = { x: x - 10, y: y - top, width: width + 24, height: height + top + 2 };
  return {
    ...anatomy,
    kind: info.body ?? anatomy.kind,
    slots,
    footprint: union([marks, ...Object.values(slots)]),
  };
}

function roomIn(component: Component, room: Room, detail: Detail, turned: boolean): Room {
  const { kind } = component;
  const full = detail === "full";
  const { queue, tapes, threads, ...rest } = room;
  const partitions = kind === "log" ? settingsOf(component, kind).partitions : 1;
  return {
    ...rest,
    ...(threads && { threads: 8 }),
    // Bodies that stand side by side have no room to draw a queue, so their status line has the queue's length.
    ...(queue && !turned && { queue }),
    ...(tapes && {
      tapes: {
        count: Math.min(partitions, full ? 3 : detail === "tight" ? 2 : 1),
        entries: full && kind === "log" ? 3 : 2,
        // A log's offsets soon have several digits.
        wide: true,
        ...(tapes.readers && full && partitions <= 2 && { readers: true }),
      },
    }),
    ...((kind === "users" || (isService(kind) && !full && !turned)) && { status: 0 }),
  };
}
