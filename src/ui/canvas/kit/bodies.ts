/** Draws the body and name of every kind of node that isn't a person. */
import { grow, type Box } from "../geometry.ts";
import { EMBLEM_INDENT, headerHeight, nameSize, type Anatomy } from "./anatomy.ts";
import type { Paint, Pen } from "./pen.ts";

/** The colors that a node's state gives to its body. */
export interface Finish {
  /** The color that tints the body. */
  readonly color: string;
  readonly outline: Paint;
  readonly nameColor: string;
  /** The color of a server's status light. */
  readonly light: string;
}

export function drawServer(pen: Pen, anatomy: Anatomy, finish: Finish): void {
  const { body, kind, detail, slots } = anatomy;
  const { x, y, width } = body;
  const [right, low] = [x + width, y + headerHeight(kind, detail)];
  const round = detail === "full" ? 10 : 7;
  drawShadow(pen, body, 2);
  pen.rect(body, round, { fill: pen.palette.surface });
  pen.path(
    `M${x} ${low} L${x} ${y + round} Q${x} ${y} ${x + round} ${y} L${right - round} ${y} Q${right} ${y} ${right} ${y + round} L${right} ${low}`,
    { fill: pen.tint(finish.color, 0.28) },
  );
  pen.path(`M${x} ${low} L${right} ${low}`, finish.outline);
  pen.rect(body, round, finish.outline);
  if (detail !== "small")
    pen.disc(right - (detail === "full" ? 14 : 11), (y + low) / 2 + 1, 3.6, { fill: finish.light });
  if (
    !slots.role &&
    !slots.cells &&
    !slots.rows &&
    !slots.photos &&
    !slots.threads &&
    !slots.pods
  ) {
    const vent = (low + y + body.height) / 2;
    pen.path(`M${x + 11} ${vent} L${right - 11} ${vent}`, {
      stroke: pen.palette.line,
      width: 4,
      dash: [2, 4],
    });
  }
  drawHeading(
    pen,
    anatomy,
    finish,
    detail === "full" ? 11 + (slots.emblem ? EMBLEM_INDENT : 0) : 7,
  );
}

export function drawDatabase(
  pen: Pen,
  { body, kind, detail, name }: Anatomy,
  finish: Finish,
): void {
  const rx = body.width / 2;
  const ry = headerHeight(kind, detail) / 2;
  const bulge = ry * 0.8;
  const [top, low] = [body.y + ry, body.y + body.height - bulge];
  const dip = low + (bulge * 4) / 3;
  pen.oval(0, low + bulge - 1, rx + 4, 6, { fill: pen.palette.shadow });
  pen.path(`M${-rx} ${top} L${-rx} ${low} C${-rx} ${dip} ${rx} ${dip} ${rx} ${low} L${rx} ${top}`, {
    ...finish.outline,
    fill: pen.tint(finish.color, 0.12),
  });
  pen.oval(0, top, rx, ry, { ...finish.outline, fill: pen.tint(finish.color, 0.34) });
  pen.text(name, 0, top, {
    size: nameSize(detail),
    weight: 700,
    color: finish.nameColor,
    max: body.width - 12,
  });
}

export function drawCache(pen: Pen, anatomy: Anatomy, finish: Finish): void {
  const { body } = anatomy;
  const pins = Math.floor((body.width - 16) / 18);
  drawShadow(pen, body, 7);
  const lines = Array.from({ length: pins }, (_, i) => {
    const x = (i - (pins - 1) / 2) * 18;
    return `M${x} ${body.y - 6} L${x} ${body.y + body.height + 6}`;
  });
  pen.path(lines.join(" "), { stroke: finish.outline.stroke, width: 3 });
  pen.rect(body, 8, { ...finish.outline, fill: pen.tint(finish.color, 0.13) });
  drawIconAndHeading(pen, anatomy, finish, "M2 -9 L-6 2 L-1 2 L-2 9 L6 -2 L1 -2 Z");
}

export function drawBroker(pen: Pen, anatomy: Anatomy, finish: Finish): void {
  drawShadow(pen, anatomy.body, 2);
  pen.rect(anatomy.body, 12, { ...finish.outline, fill: pen.tint(finish.color, 0.08) });
  const bars = [-7, -2, 3].map((x) => `M${x} -6 L${x + 3} -6 L${x + 3} 6 L${x} 6 Z`);
  drawIconAndHeading(pen, anatomy, finish, bars.join(" "));
}

export function drawBalancer(pen: Pen, { color, outline }: Finish): void {
  pen.oval(0, 34, 29, 5, { fill: pen.palette.shadow });
  pen.disc(0, 0, 33, { ...outline, fill: pen.tint(color, 0.15) });
  pen.path(
    "M-21 0 L20 0 M14 -5 L20 0 L14 5 M-7 0 Q2 0 6 -8 L13 -17 M6 -18 L14 -18 L15 -11 M-7 0 Q2 0 6 8 L13 17 M6 18 L14 18 L15 11",
    { stroke: color, width: 3 },
  );
}

export function drawGateway(pen: Pen, { color, outline }: Finish): void {
  pen.oval(0, 37, 38, 5, { fill: pen.palette.shadow });
  pen.path("M-17 12 L17 12 M-17 23 L17 23", { stroke: color, width: 3 });
  pen.path("M-36 36 L-36 -21 L0 -37 L36 -21 L36 36 L17 36 L17 4 C17 -19 -17 -19 -17 4 L-17 36 Z", {
    ...outline,
    fill: pen.tint(color, 0.15),
  });
}

export function drawEdge(pen: Pen, { color, outline }: Finish): void {
  pen.oval(0, 33, 29, 5, { fill: pen.palette.shadow });
  pen.disc(0, 0, 32, { fill: pen.tint(color, 0.15) });
  pen.path("M-32 0 L32 0 M-26 -18 L26 -18 M-26 18 L26 18 M0 -32 Q-28 0 0 32 Q28 0 0 -32", {
    stroke: color,
  });
  pen.disc(0, 0, 32, outline);
}

export function drawRegion(pen: Pen, slot: Box, name: string, color: string): void {
  pen.rect(grow(slot, 1), 16, {
    fill: pen.tint(color, 0.07),
    stroke: pen.tint(color, 0.45),
    width: 1.5,
  });
  pen.text(name, slot.x + 12, slot.y + 15, {
    align: "left",
    color: pen.palette.ink2,
    max: slot.width - 24,
  });
}

function drawShadow(pen: Pen, body: Box, below: number): void {
  pen.oval(0, body.y + body.height + below - 2, body.width / 2, 6, { fill: pen.palette.shadow });
}

function drawIconAndHeading(pen: Pen, anatomy: Anatomy, finish: Finish, icon: string): void {
  const { body, kind, detail, slots } = anatomy;
  if (detail === "small") return drawHeading(pen, anatomy, finish, 7);
  if (slots.emblem)
    return drawHeading(pen, anatomy, finish, detail === "full" ? 11 + EMBLEM_INDENT : 15);
  const indent = detail === "full" ? 16 : 12;
  const at = { x: body.x + indent, y: body.y + headerHeight(kind, detail) / 2 + 1 };
  pen.at(at, detail === "full" ? 1 : 0.8, () => pen.path(icon, { fill: finish.color }));
  drawHeading(pen, anatomy, finish, indent + 11);
}

function drawHeading(
  pen: Pen,
  { body, kind, detail, name }: Anatomy,
  finish: Finish,
  indent: number,
): void {
  pen.text(name, body.x + indent, body.y + headerHeight(kind, detail) / 2 + 0.5, {
    size: nameSize(detail),
    weight: 700,
    align: "left",
    color: finish.nameColor,
    max: body.width - indent - 3,
  });
}
