/**
 * Computes where each part of a node goes. The result depends on the node's body, room, and name, but never on its
 * contents, so the layout holds still while a run plays. Coordinates are relative to the body's center, before scaling.
 */
import type { Body, NodeFrame, Room } from "../../../worker/messages/frame.ts";
import type { NodeInfo } from "../../../worker/messages/manifest.ts";
import { boxAround, grow, union, type Box } from "../geometry.ts";

/**
 * How much of a node is drawn. Text never shrinks, so a crowded canvas uses less detail instead: `tight` has narrower
 * parts, `brief` also drops the status line, and `small` has only the body, its name, and its marks.
 */
export type Detail = "full" | "tight" | "brief" | "small";

type Slot = keyof Room | "name" | "bubble" | "outcomes" | "region" | "emblem";

export interface Anatomy {
  readonly kind: Body;
  readonly name: string;
  readonly emblem?: string | undefined;
  readonly detail: Detail;
  readonly room: Room;
  readonly body: Box;
  readonly slots: Readonly<Partial<Record<Slot, Box>>>;
  /** The box at whose edge links end. */
  readonly solid: Box;
  /** The box that contains everything that the node can ever draw. */
  readonly footprint: Box;
}

export const LINE_HEIGHT = 16;
export const TAPE_LABEL_WIDTH = 30;
/** The height of the line of index numbers above a tape beside a node. */
export const TAPE_INDEX_HEIGHT = 16;
const READER_HEIGHT = 28;
/** How far an emblem pushes a name to the right, in px. */
export const EMBLEM_INDENT = 21;

/** The size of each body that is a picture with its name below, instead of a container with its name inside. */
const FIGURE_SIZES: Partial<Record<Body, readonly [number, number]>> = {
  user: [66, 76],
  crowd: [104, 66],
  balancer: [68, 68],
  gateway: [72, 74],
  edge: [66, 66],
};

/** Returns the font size of a node's name, in px. */
export function nameSize(detail: Detail): number {
  return detail === "full" ? 16 : 14;
}

/** Returns the height of the part of a container that holds its name. */
export function headerHeight(kind: Body, detail: Detail): number {
  return (detail === "full" ? 30 : 22) + (kind === "database" ? 2 : 0);
}

/** Returns the size of one entry of a tape, including the gap after it. */
export function entrySize(
  kind: Body,
  detail: Detail,
  wide = false,
): { width: number; height: number } {
  if (wide) return detail === "full" ? { width: 58, height: 32 } : { width: 52, height: 24 };
  if (detail !== "full") return { width: kind === "broker" ? 28 : 44, height: 24 };
  return { width: kind === "broker" ? 38 : 52, height: 32 };
}

/** Estimates the width of bold text generously. Measuring it would make the layout change when the font loads. */
export function estimateWidth(text: string, size: number): number {
  const narrow = text.match(/[iljtfr .]/g)?.length ?? 0;
  const wide = text.match(/[mwA-Z]/g)?.length ?? 0;
  return Math.ceil(size * (text.length * 0.6 - narrow * 0.22 + wide * 0.2));
}

export function anatomyOf(info: NodeInfo, name: string, detail: Detail): Anatomy {
  const client = info.kind === "client";
  const kind = info.body ?? (client ? "user" : "server");
  const full = detail === "full";
  // A machine's pods and a log beside a node are the point of the picture, so they're never dropped.
  const least: Room = {
    status: 0,
    ...(info.room?.pods !== undefined && { pods: info.room.pods }),
    ...(info.room?.tapes && kind !== "broker" && { tapes: info.room.tapes }),
  };
  const room = detail === "small" ? least : (info.room ?? {});
  const slots: Partial<Record<Slot, Box>> = {};
  const contents = contentsOf(kind, room, detail);
  const nameWidth = estimateWidth(name, nameSize(detail));
  const figure = FIGURE_SIZES[kind];
  // A peer is a person who runs the protocol. It has wide rows and status lines in place of a speech bubble.
  const peer = kind === "user" && !client && info.room?.status !== undefined;
  const peerWidth = full ? 140 : 104;
  // A small user's latest outcome takes the place of its emblem.
  const emblem = figure && (kind !== "user" || detail === "small") ? undefined : info.emblem;
  // At full detail, an emblem reaches into the header. A cylinder's name is centered, so it needs room on both sides.
  const indent = emblem && full ? (kind === "database" ? 2 * EMBLEM_INDENT : EMBLEM_INDENT) : 0;
  const body = figure
    ? boxAround({ x: 0, y: 0 }, figure[0] * figureScale(detail), figure[1] * figureScale(detail))
    : containerOf(kind, detail, nameWidth + indent, contents, room.tapes !== undefined);
  if (emblem) slots.emblem = emblemSlot(kind, body, full);

  let y = figure ? body.height / 2 + 3 : body.y + headerHeight(kind, detail) + (full ? 6 : 3);
  const stack = (slot: Slot, width: number, height: number): void => {
    slots[slot] = { x: -width / 2, y, width, height };
    y += height;
  };
  if (figure)
    stack("name", nameWidth + 6, kind === "edge" && room.rows ? (full ? 23 : 19) : full ? 20 : 14);
  for (const { slot, width, height } of contents)
    stack(slot, peer ? peerWidth : figure ? width - 8 : body.width - (full ? 18 : 10), height);
  if (!figure) y = body.height / 2 + (kind === "cache" ? 10 : 6);

  // On the world map, the map itself shows where an edge is.
  if (kind === "edge" && detail !== "small" && !info.city)
    slots.region = union([
      grow(body, 14),
      ...Object.values(slots).map((slot) => grow(slot, 5)),
      { x: -66, y: body.y - 30, width: 132, height: 1 },
    ]);
  if (slots.region) y = slots.region.y + slots.region.height + 4;
  if (kind === "user" && !peer && detail !== "small") {
    slots.bubble = full
      ? { x: -76, y: body.y - (client ? 56 : 68), width: 152, height: 46 }
      : { x: body.width / 2 + 10, y: body.y, width: 118, height: 38 };
    if (full) stack("outcomes", 112, client ? 20 : 0);
    else if (client) slots.outcomes = { ...slots.bubble, y: body.y + 41, height: 18 };
  } else if (kind === "crowd" && (client || room.outcomes) && detail !== "small") {
    stack("outcomes", full ? 140 : 110, full ? 60 : 26);
  } else if (client && room.crowd === undefined && detail !== "small") stack("outcomes", 100, 15);

  const solid = figure ? union([body, slots.name!]) : body;
  if (room.photos && kind === "user") {
    const { width, height } = photosOf(room.photos, detail);
    stack("photos", width, height);
  }
  if (room.ranges) stack("ranges", full ? 184 : 164, full ? 74 : 54);
  if (room.certificate) stack("certificate", 124, 68);
  if (room.tickets) stack("tickets", full ? 168 : 124, 36);
  // Beside a speech bubble, the tickets start at the user's left edge, so that two users fit across a phone.
  if (slots.tickets && slots.bubble && !full) slots.tickets = { ...slots.tickets, x: body.x - 6 };
  const lines = (kind === "user" && !peer) || detail === "brief" ? 0 : (room.status ?? 1);
  const statusWidth = peer && !full ? peerWidth : Math.max(body.width, full ? 164 : 116);
  if (lines > 0) stack("status", statusWidth, lines * LINE_HEIGHT + 2);
  placeBeside(slots, kind, room, body, detail);

  // The margin holds the crown, the badge, and the other marks.
  const [side, above, below] = full ? [16, 19, 4] : [9, 15, 0];
  const marks = {
    x: body.x - side,
    y: body.y - above,
    width: body.width + side + (detail === "small" ? 21 : side),
    height: body.height + above + below,
  };
  const own =
    kind === "user" && client && slots.bubble && !full ? { ...body, x: body.x - 6 } : marks;
  return {
    kind,
    name,
    emblem,
    detail,
    room,
    body,
    slots,
    solid,
    footprint: union([own, ...Object.values(slots)]),
  };
}

/** Returns the anatomy with the parts under the body moved up into the room that the parts above them don't use. */
export function closeGaps(anatomy: Anatomy, view: NodeFrame["view"]): Anatomy {
  const { kind, room, body } = anatomy;
  const slots = { ...anatomy.slots };
  // The share of each slot that is in use, from top to bottom. Only a user's empty rows and photos have no placeholder.
  const shares = {
    rows: kind === "user" ? (view.rows?.length ?? 0) / room.rows! : 1,
    outcomes: 1,
    photos: kind === "user" ? view.photos?.length : 1,
    ranges: view.ranges?.length,
    certificate: view.certificate && 1,
    tickets: view.tickets?.length,
    status: 1,
  };
  let lift = 0;
  for (const [slot, share = 0] of Object.entries(shares) as [Slot, number?][]) {
    const box = slots[slot];
    if (!box || box.y < body.y + body.height) continue;
    slots[slot] = { ...box, y: box.y - lift };
    lift += box.height * Math.max(0, 1 - share);
  }
  return { ...anatomy, slots };
}

/** Returns where an emblem goes: in a person's hand, or on a container's top left corner. It stays inside the margin for marks. */
function emblemSlot(kind: Body, body: Box, full: boolean): Box {
  if (kind === "user")
    return full ? boxAround({ x: 29, y: 20 }, 34, 34) : boxAround({ x: 17, y: 11 }, 22, 22);
  return full
    ? { x: body.x - 16, y: body.y - 19, width: 40, height: 40 }
    : { x: body.x - 9, y: body.y - 15, width: 22, height: 22 };
}

export function figureScale(detail: Detail): number {
  return detail === "full" ? 1 : 0.6;
}

interface Content {
  readonly slot: Slot;
  readonly width: number;
  readonly height: number;
}

/** Lists the parts that go inside a container, from top to bottom, with the smallest size that each needs. */
function contentsOf(kind: Body, room: Room, detail: Detail): Content[] {
  const full = detail === "full";
  const width = full ? 104 : 88;
  const contents: Content[] = [];
  if (room.role) contents.push({ slot: "role", width, height: LINE_HEIGHT + 1 });
  if (room.cells)
    contents.push({ slot: "cells", width: full ? 114 : width, height: room.cells * 22 });
  if (room.chunks)
    contents.push({
      slot: "chunks",
      width: room.chunks * (full ? 23 : 18),
      height: full ? 66 : 44,
    });
  if (room.rows)
    contents.push({
      slot: "rows",
      width: room.rowLocks
        ? full
          ? 296
          : 200
        : kind === "cache" || kind === "edge"
          ? width + 22
          : width - 8,
      height: room.rows * (full ? 28 : 20),
    });
  if (room.photos && kind !== "user") contents.push(photosOf(room.photos, detail));
  if (room.threads) {
    const step = full ? 25 : 19;
    const columns = Math.min(4, room.threads);
    const height = Math.min(3, Math.ceil(room.threads / 4)) * step + 2;
    contents.push({ slot: "threads", width: columns * step + 12, height });
  }
  if (room.pods)
    contents.push({
      slot: "pods",
      width: room.pods * (full ? 46 : detail === "small" ? 20 : 28),
      height: full ? 44 : detail === "small" ? 21 : 28,
    });
  if (room.tapes && kind === "broker") {
    const { width: tape, height } = tapesSize(kind, room.tapes, detail);
    contents.push({ slot: "tapes", width: tape + TAPE_LABEL_WIDTH, height });
  }
  return contents;
}

function photosOf(count: number, detail: Detail): Content {
  const [width, height] = detail === "full" ? [72, 74] : [68, 52];
  return { slot: "photos", width: count * width, height };
}

function tapesSize(kind: Body, tapes: NonNullable<Room["tapes"]>, detail: Detail) {
  const { width, height } = entrySize(kind, detail, tapes.wide);
  const most = tapes.wide ? 4 : kind === "broker" ? 8 : 5;
  const entries = detail === "full" ? tapes.entries : Math.min(tapes.entries, most);
  return {
    width: entries * width,
    height: tapes.count * (height + (tapes.readers ? READER_HEIGHT : 0) + 6),
  };
}

function containerOf(
  kind: Body,
  detail: Detail,
  nameWidth: number,
  contents: readonly Content[],
  beside: boolean,
): Box {
  const full = detail === "full";
  const aroundName = kind === "database" ? 24 : detail === "small" ? 14 : full ? 42 : 30;
  const width = Math.max(
    detail === "small" ? 40 : full ? 84 : 64,
    nameWidth + aroundName,
    ...contents.map((content) => content.width + (full ? 18 : 10)),
  );
  const inside = contents.reduce((sum, { height }) => sum + height, 0);
  const padding = (full ? 11 : 5) + (kind === "database" ? (full ? 7 : 4) : 0);
  const empty = detail === "small" || (beside && !full) ? 2 : 16;
  return boxAround({ x: 0, y: 0 }, width, headerHeight(kind, detail) + (inside || empty) + padding);
}

/** Places the parts that stand to the left and right of the body. */
function placeBeside(
  slots: Partial<Record<Slot, Box>>,
  kind: Body,
  room: Room,
  body: Box,
  detail: Detail,
): void {
  const full = detail === "full";
  let left = body.x;
  if (room.queue) {
    const width = full ? 118 : 48;
    slots.queue = { x: (left -= width), y: -14, width, height: 46 };
  }
  if (room.crowd !== undefined) {
    slots.crowd = full
      ? { x: left - 190, y: -36, width: 140, height: 150 }
      : { x: body.width / 2 - 148, y: body.y - 76, width: 148, height: 58 };
  }
  let right = body.x + body.width + 16;
  const beside = (slot: Slot, width: number, height: number, y = -height / 2): void => {
    slots[slot] = { x: right, y, width, height };
    right += width + 8;
  };
  if (room.bucket) beside("bucket", 56, 76, -30);
  // With less detail, a user's speech bubble takes the place of its lock or clock.
  const hasSpace = full || slots.bubble === undefined;
  if (room.lock && hasSpace) beside("lock", 60, 88);
  if (room.clock && hasSpace) beside("clock", 58, 72);
  if (room.tapes && kind !== "broker") {
    const { width, height } = tapesSize(kind, room.tapes, detail);
    right += full ? 12 : 0;
    beside("tapes", width, height + TAPE_INDEX_HEIGHT);
  }
}
