/** Draws a node from the kit's parts. Everything here is static; `dials.ts` draws what moves with time. */
import type { Face, NodeFrame } from "../../../worker/messages/frame.ts";
import { roleOf, toneOf, type Palette, type Tone } from "../colors.ts";
import type { DrawContext } from "../draw-context.ts";
import { centerOf, placeBox, type Box } from "../geometry.ts";
import type { NodePosition } from "../layout.ts";
import { closeGaps, figureScale, LINE_HEIGHT, nameSize, type Anatomy } from "./anatomy.ts";
import {
  drawBalancer,
  drawBroker,
  drawCache,
  drawDatabase,
  drawEdge,
  drawGateway,
  drawRegion,
  drawServer,
  type Finish,
} from "./bodies.ts";
import { drawEmblem } from "./emblems.ts";
import { drawCells, drawQueue, drawRows, drawThreads } from "./insides.ts";
import { lazyParts } from "./lazy-parts.ts";
import { lookOf } from "./looks.ts";
import { drawBackMarks, drawMarks } from "./marks.ts";
import { Pen, type Dial, type Sign } from "./pen.ts";
import {
  drawBubble,
  drawCrowd,
  drawOutcomes,
  drawUser,
  hasHistory,
  moodOf,
  speechOf,
} from "./people.ts";
import { drawPhotos } from "./photos.ts";
import { drawTapes, type Slide, type TapeRange } from "./tapes.ts";

export interface NodeOptions {
  readonly inViolation: boolean;
  /** Whether to show the node's timer ring. */
  readonly ringed: boolean;
  /** Whether to leave out the status line. */
  readonly quiet: boolean;
  readonly nameOf: (id: string) => string;
  /** Puts one of the room's labels into the reading level's words. */
  readonly reword?: ((text: string) => string) | undefined;
  /** Draws the node as a character with this face, in the space of its usual body. */
  readonly face?: Face | undefined;
  readonly range: TapeRange;
  readonly slide?: Slide | undefined;
  /** A color that replaces the tint of the node's role, such as its color on a hash ring. */
  readonly color?: string | undefined;
}

/** What a drawn node leaves for the moving layer and for the pointer. */
export interface DrawnNode {
  /** The areas that messages must stay out of, in canvas coordinates. */
  readonly occupied: readonly Box[];
  /** The areas that have tooltips, in canvas coordinates. */
  readonly signs: readonly Sign[];
  /** The moving parts, in the node's own coordinates. */
  readonly dials: readonly Dial[];
}

export function drawNode(
  ctx: DrawContext,
  palette: Palette,
  position: NodePosition,
  frame: NodeFrame,
  options: NodeOptions,
): DrawnNode {
  const pen = new Pen(ctx, palette);
  const anatomy = closeGaps(position.anatomy!, frame.view);
  const finish = finishOf(palette, anatomy, frame, options.color);
  pen.at(position, position.scale, () => {
    if (anatomy.slots.region)
      drawRegion(pen, anatomy.slots.region, frame.view.region ?? "", finish.color);
    drawOwnCrowd(pen, anatomy, frame, options);
    drawBackMarks(pen, anatomy, frame, options.inViolation);
    drawOutsides(pen, anatomy, frame, options);
    drawBody(pen, position, frame, finish, options);
    drawInsides(pen, anatomy, frame, options);
    // A child's characters belong to a different story than the emblems do.
    if (anatomy.emblem && !options.face)
      drawEmblem(
        pen,
        anatomy.slots.emblem!,
        anatomy.emblem,
        finish.color,
        frame.status === "crashed",
      );
    drawMarks(pen, anatomy, frame, { ...options, color: finish.color });
    drawWords(pen, anatomy, frame, options);
    for (const { x, y, r, shows } of pen.dials)
      if (shows !== "clock") pen.disc(x, y, r, { stroke: palette.line, width: 3 });
  });
  const place = (box: Box): Box => placeBox(box, position, position.scale);
  return {
    occupied: [position.box, ...pen.plates.map(place)],
    signs: pen.signs.map((sign) => ({ ...place(sign), description: sign.description })),
    dials: pen.dials,
  };
}

/** The index in `Palette.terms` of the color of each body that doesn't take its role's color. */
const OWN_COLORS: Partial<Record<Anatomy["kind"], number>> = {
  cache: 7,
  edge: 7,
  balancer: 5,
  gateway: 5,
  broker: 0,
};

/** The same for the roles whose own colors are dull as a tint. */
const ROLE_COLORS: Partial<Record<Tone, number>> = { follower: 0, leader: 1 };

function finishOf(
  palette: Palette,
  { kind }: Anatomy,
  frame: NodeFrame,
  own: string | undefined,
): Finish {
  const { edge, broken, ink, ink3 } = palette;
  const tone = toneOf(frame);
  const gray = palette.tone.crashed;
  if (tone === "crashed")
    return { color: gray, outline: { stroke: gray }, nameColor: ink3, light: gray };
  if (frame.view.overloaded)
    return { color: broken, outline: { stroke: broken, width: 3 }, nameColor: ink, light: broken };
  const usual =
    tone === "candidate" || tone === "traitor"
      ? undefined
      : palette.terms[OWN_COLORS[kind] ?? -1]?.edge;
  const role =
    tone === "plain" ? gray : (palette.terms[ROLE_COLORS[tone] ?? -1]?.fill ?? palette.tone[tone]);
  return {
    color: own ?? usual ?? role,
    outline: { stroke: edge, dash: frame.view.shape === "dashed" ? [7, 4] : undefined },
    nameColor: ink,
    light: palette[lightOf(frame)],
  };
}

/** Returns the color of a running server's light. It's green only if nothing is wrong. */
export function lightOf({ status, slow, overdue, view }: NodeFrame): "good" | "warning" | "broken" {
  if (view.severity === "bad") return "broken";
  return status === "paused" || slow > 0 || overdue || view.severity === "warning"
    ? "warning"
    : "good";
}

const ROLES: ReadonlySet<Tone> = new Set(["leader", "candidate", "traitor"]);

function drawBody(
  pen: Pen,
  position: NodePosition,
  frame: NodeFrame,
  finish: Finish,
  { face, color }: NodeOptions,
): void {
  const anatomy = position.anatomy!;
  const { kind, detail, slots, name } = anatomy;
  const down = frame.status === "crashed";
  // Only a container has its name inside.
  if (face && !slots.name && lazyParts.characters)
    return lazyParts.characters.drawCharacter(pen, anatomy, finish, face, down);
  if (kind === "server") return drawServer(pen, anatomy, finish);
  if (kind === "database") return drawDatabase(pen, anatomy, finish);
  if (kind === "cache") return drawCache(pen, anatomy, finish);
  if (kind === "broker") return drawBroker(pen, anatomy, finish);
  const isPerson = face === "girl" || face === "boy";
  const look = lookOf(name, isPerson ? face : undefined) ?? position.look;
  // A peer's shirt shows a role that stands out. Otherwise, people keep their own shirts, which helps to tell them apart.
  const wearsRole = down || (!position.client && (color !== undefined || ROLES.has(toneOf(frame))));
  pen.at({ x: 0, y: 0 }, figureScale(detail), () => {
    if (isPerson && kind !== "user")
      return pen.at({ x: 0, y: -2 }, 0.86, () =>
        drawUser(pen, look, down ? "asleep" : "happy", false, finish.color),
      );
    if (kind === "balancer") return drawBalancer(pen, finish);
    if (kind === "gateway") return drawGateway(pen, finish);
    if (kind === "edge") return drawEdge(pen, finish);
    if (down) pen.ctx.globalAlpha = 0.4;
    if (kind === "crowd") drawCrowd(pen, moodOf(frame, true));
    else
      drawUser(
        pen,
        look,
        moodOf(frame, false),
        position.client && (!anatomy.emblem || isPerson),
        wearsRole ? finish.color : undefined,
      );
    pen.ctx.globalAlpha = 1;
  });
  pen.text(name, 0, centerOf(slots.name!).y + 1, {
    size: nameSize(detail),
    color: finish.nameColor,
    plate: !slots.region,
  });
}

/** Draws the crowd whose requests a node generates itself, and their outcomes. */
function drawOwnCrowd(
  pen: Pen,
  { slots: { crowd }, room, detail, body }: Anatomy,
  frame: NodeFrame,
  { reword }: NodeOptions,
): void {
  if (!crowd) return;
  const full = detail === "full";
  const at = full ? { x: centerOf(crowd).x, y: 0 } : { x: crowd.x + 109, y: crowd.y + 20 };
  const wire = full
    ? `M${at.x + 50} 0 L${body.x} 0`
    : `M${at.x} ${crowd.y + 60} L${at.x} ${body.y}`;
  pen.path(wire, { stroke: pen.palette.link });
  pen.at(at, figureScale(detail), () => drawCrowd(pen, moodOf({ ...frame, status: "up" }, true)));
  pen.text(reword?.(room.crowd!) ?? room.crowd!, at.x, at.y + (full ? 48 : 30), {
    size: nameSize(detail),
    max: full ? crowd.width : 78,
    plate: true,
  });
  const grid = full
    ? { ...crowd, y: 60, height: 56 }
    : { x: crowd.x, y: crowd.y, width: 66, height: 55 };
  drawOutcomes(pen, grid, frame);
  pen.plates.push(crowd);
}

function drawOutsides(
  pen: Pen,
  { slots, room }: Anatomy,
  frame: NodeFrame,
  { nameOf }: NodeOptions,
): void {
  const { view } = frame;
  if (slots.queue && view.queue)
    drawQueue(pen, slots.queue, view.queue, view.queue.capacity ?? room.queue!);
  const { props } = lazyParts;
  if (!props) return;
  if (slots.bucket && view.bucket) props.drawBucket(pen, slots.bucket, view.bucket);
  if (slots.lock && view.lock) props.drawLock(pen, slots.lock, view.lock, nameOf);
  if (slots.clock) props.drawClock(pen, slots.clock);
  if (slots.ranges && view.ranges?.length) props.drawRanges(pen, slots.ranges, view.ranges);
  if (slots.certificate && view.certificate)
    props.drawCertificate(pen, slots.certificate, view.certificate, nameOf);
  if (slots.tickets && view.tickets?.length) props.drawTickets(pen, slots.tickets, view.tickets);
}

function drawInsides(
  pen: Pen,
  anatomy: Anatomy,
  frame: NodeFrame,
  { range, slide, quiet }: NodeOptions,
): void {
  const { slots, room, kind } = anatomy;
  const { view } = frame;
  const down = frame.status === "crashed";
  const hasCells = view.cells.length > 0;
  if (slots.role) {
    // Without cells, the role moves to the middle of the space that the two share.
    const lower = !slots.name && slots.cells && !hasCells ? slots.cells.height / 2 : 0;
    const style = {
      weight: 500,
      color: pen.palette.ink2,
      max: slots.role.width,
      plate: slots.name !== undefined,
    };
    pen.text(roleOf(frame), 0, centerOf(slots.role).y + lower - (slots.name ? 0 : 1), style);
  }
  if (slots.cells && hasCells) drawCells(pen, slots.cells, view.cells, down);
  if (slots.rows && room.rowLocks)
    lazyParts.rowLocks?.drawLockedRows(pen, slots.rows, view.rows ?? [], {
      count: room.rows!,
      down,
    });
  else if (slots.rows)
    drawRows(pen, slots.rows, view.rows ?? [], {
      count: room.rows!,
      down,
      placeholders: kind === "cache" || kind === "edge",
      outside: kind === "user" || (kind === "edge" && !slots.region),
    });
  if (slots.photos)
    drawPhotos(pen, slots.photos, view.photos ?? [], {
      count: room.photos!,
      down,
      quiet: quiet === true,
      placeholder: kind !== "user",
    });
  if (slots.chunks) lazyParts.chunks?.drawChunks(pen, slots.chunks, room.chunks!, view.chunks);
  if (slots.threads && view.threads) drawThreads(pen, slots.threads, view.threads);
  if (slots.pods) lazyParts.pods?.drawPods(pen, slots.pods, view.pods ?? [], room.pods!);
  if (slots.tapes && view.tapes)
    drawTapes(pen, anatomy, view.tapes, { range, slide, down, plain: quiet });
  // A small user has no bubble, but its margin has room for the latest outcome.
  if (kind === "user" && anatomy.detail === "small") {
    const { x, y, width, height } = anatomy.body;
    drawOutcomes(pen, { x: x + width + 3, y: y + height - 16, width: 14, height: 15 }, frame);
  }
  if (!slots.outcomes?.height) return;
  // A user that holds something, such as a version, shows it in place of the outcomes.
  const taken = kind === "user" && anatomy.detail !== "full" && (view.badge || view.ring) ? 46 : 0;
  const free = {
    ...slots.outcomes,
    x: slots.outcomes.x + taken,
    width: slots.outcomes.width - taken,
  };
  if (kind === "user" && hasCells && !slots.cells) drawCells(pen, free, view.cells, down);
  else if (kind === "crowd" || room.crowd) drawOutcomes(pen, free, frame);
  else if (hasHistory(frame, !!slots.bubble))
    drawOutcomes(pen, free, frame, quiet ? "" : "requests");
}

/** Returns what a Byzantine node claims, or null if it isn't known to lie. */
export function lieOf({ view, lies, status }: NodeFrame): string | null {
  if (status === "crashed") return null;
  return view.lie ?? ([...new Set(lies?.map(({ claim }) => claim))].join(", ") || null);
}

/** Draws a user's speech bubble, or any other node's status line. A lie or a metric's remark comes first. */
function drawWords(
  pen: Pen,
  { slots, detail, room }: Anatomy,
  frame: NodeFrame,
  { quiet }: NodeOptions,
): void {
  const { view, annotation } = frame;
  const lie = lieOf(frame);
  if (slots.bubble) {
    const speech =
      lie === null
        ? speechOf(frame, room.ownWords)
        : { text: `says ${lie}`, note: view.caption, severity: "bad" as const };
    if (speech) drawBubble(pen, slots.bubble, speech, detail !== "full");
    return;
  }
  if (!slots.status) return;
  const max = slots.status.width - 4;
  let lines = Math.floor(slots.status.height / LINE_HEIGHT);
  let y = slots.status.y + 10;
  // The word “says” is left out if the label would be cut off.
  const verb = lie !== null && pen.measure(`says ${lie}`) > max - 4 ? "" : "says ";
  const alert = lie === null ? annotation : verb + lie;
  if (alert !== null) {
    const width = Math.min(max, pen.measure(alert) + 14);
    const box = { x: -width / 2, y: y - 10, width, height: 18 };
    pen.rect(box, 6, { fill: lie === null ? pen.palette.warning : pen.palette.broken });
    pen.text(alert, 0, y - 1, { color: pen.palette.surface, max: width - 4 });
    pen.plates.push(box);
    [lines, y] = [lines - 1, y + LINE_HEIGHT + 1];
  }
  if (quiet || lines === 0 || !view.caption) return;
  const { severity = "plain" } = view;
  const style = {
    weight: severity === "plain" ? 500 : 680,
    color: pen.colorOf(severity),
    max,
    plate: true,
  };
  pen
    .wrap(view.caption, lines, style)
    .forEach((line, i) => pen.text(line, 0, y + i * LINE_HEIGHT, style));
}
