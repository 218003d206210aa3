/** Draws the marks that show a node's state: crown, horns, badge, timer ring, and the signs for faults. */
import type { Face, NodeFrame } from "../../../worker/messages/frame.ts";
import { termColor } from "../colors.ts";
import { boxAround, type Point } from "../geometry.ts";
import type { Anatomy } from "./anatomy.ts";
import type { Pen } from "./pen.ts";

const CROWN = "M-14 0 L-17 -15 L-8 -8 L0 -19 L8 -8 L17 -15 L14 0 Z";

/** Draws the marks that go behind the body. */
export function drawBackMarks(
  pen: Pen,
  { body, kind, detail }: Anatomy,
  frame: NodeFrame,
  inViolation: boolean,
): void {
  const { broken, tone } = pen.palette;
  if (inViolation) {
    const round = kind === "user" ? body.width : kind === "database" ? 24 : 10;
    pen.glow(body, round, detail === "full" ? 10 : 6, pen.tint(broken, 0.45));
  }
  if (frame.traitor === null || frame.status === "crashed") return;
  const spread = kind === "user" ? body.width * 0.2 : Math.max(8, body.width / 2 - 26);
  for (const side of [-1, 1]) {
    const horn = `M${-6 * side} 2 Q${10 * side} -6 ${9 * side} -21 Q${24 * side} -4 ${10 * side} 12 Z`;
    pen.at({ x: side * spread, y: body.y + 5 }, kind === "user" ? body.width / 80 : 1, () =>
      pen.path(horn, { fill: tone.traitor }),
    );
  }
}

export function drawMarks(
  pen: Pen,
  anatomy: Anatomy,
  frame: NodeFrame,
  {
    inViolation,
    ringed,
    color,
    face,
  }: { inViolation: boolean; ringed: boolean; color: string; face?: Face | undefined },
): void {
  const { palette } = pen;
  const { body, detail } = anatomy;
  const { view, status } = frame;
  const crowned = view.isLeader === true && status !== "crashed";
  if (crowned) {
    const paint = {
      fill: palette.terms[1]!.fill,
      stroke: palette.warning,
      width: 1.6,
    };
    pen.at({ x: 0, y: body.y - 1 }, detail === "full" ? 0.95 : 0.7, () => pen.path(CROWN, paint));
  }
  drawBadge(pen, anatomy, frame, ringed && view.ring !== undefined ? color : null, crowned);
  // A character's head or a large emblem takes the top left corner, so the sign goes in a free corner at the bottom.
  // A small emblem is hidden under the sign instead, because a crowded canvas has no free corner.
  const corner =
    (face || (anatomy.emblem && detail === "full")) && !anatomy.slots.name
      ? {
          x: inViolation || anatomy.slots.queue ? body.x + body.width + 4 : body.x - 4,
          y: body.y + body.height - 3,
        }
      : anatomy.kind === "user"
        ? { x: body.x + 2, y: body.y + 6 }
        : { x: body.x + 2, y: body.y - 4 };
  if (status === "crashed") {
    pen.disc(corner.x, corner.y, 11, { fill: palette.broken, stroke: palette.paper, width: 2.5 });
    pen.cross(corner.x, corner.y, 4, palette.surface);
  } else if (status === "paused") drawSign(pen, corner, "M-3 -4 L-3 4 M3 -4 L3 4", 2.6);
  else if (frame.slow > 0) drawSign(pen, corner, "M-4 -5 L4 -5 L-4 5 L4 5 Z M-1 4 L1 4", 1.7);
  if (!inViolation) return;
  // A queue and its length take the left side.
  const at = {
    x: anatomy.slots.queue ? body.x + body.width + 5 : body.x - 5,
    y: body.y + body.height - 10,
  };
  pen.disc(at.x, at.y, 9, { fill: palette.broken });
  pen.text("!", at.x, at.y, { weight: 700, color: palette.surface });
  pen.plates.push({ x: at.x - 9, y: at.y - 9, width: 18, height: 18 });
}

function drawSign(pen: Pen, at: Point, icon: string, width: number): void {
  const { surface, warning } = pen.palette;
  pen.disc(at.x, at.y, 10, { fill: surface, stroke: warning });
  pen.at(at, 1, () => pen.path(icon, { stroke: warning, width }));
}

/** Draws the badge at the top right corner. The timer ring goes around a short badge and next to a long one. */
function drawBadge(
  pen: Pen,
  { body, kind, detail, slots }: Anatomy,
  { view, status }: NodeFrame,
  ring: string | null,
  crowned: boolean,
): void {
  const { palette } = pen;
  const { badge } = view;
  // On a small body, the corner is moved out so that the ring stays clear of the name.
  const out =
    kind === "user" && detail === "full" ? 8 : detail === "small" ? 7 : detail === "full" ? 0 : -2;
  // If a user's bubble takes the corner, the badge goes under the bubble.
  const displaced = slots.bubble !== undefined && detail !== "full";
  const corner = displaced
    ? { x: Math.max(body.width, slots.name!.width) / 2 + 20, y: body.y + 52 }
    : {
        x: body.x + body.width - 1 + out,
        y: body.y + (kind === "user" ? 8 : kind === "database" && detail === "full" ? 2 : -4),
      };
  const round = !badge || pen.measure(badge.text) <= 18;
  if (ring !== null) {
    const r = badge && round ? 14 : 8;
    // A user's long badge starts at the corner, so the ring goes under it.
    const at = { x: corner.x, y: corner.y + (round || kind !== "user" ? 0 : 20) };
    pen.disc(at.x, at.y, r + 3, { fill: palette.paper });
    pen.dials.push({
      ...at,
      r,
      color: ring,
      shows: { countdown: view.ring!, span: view.ringSpan },
    });
  }
  if (!badge) return;
  const right = corner.x + (ring === null ? 10 : -13);
  const max = Math.max(30, right - (crowned ? 17 : body.x + 15));
  const room = kind === "user" ? Math.min(max, 48) : max;
  const text = pen.shorten(badge.text, { max: room - 3 });
  // A badge's rounded ends need this much room, or the corners of its text stick out.
  const least = pen.measure(text) + 8;
  const width = Math.max(least, Math.min(room, pen.measure(badge.text) + 12));
  const box = round
    ? boxAround(corner, Math.max(22, least), 22)
    : kind === "user"
      ? {
          x: corner.x - 13,
          y: corner.y - (displaced ? 10 : 15),
          width,
          height: 19,
        }
      : { x: right - width, y: body.y - 16, width, height: 19 };
  const color = termColor(palette, badge.epoch);
  const down = status === "crashed";
  pen.rect(box, 11, { fill: down ? color.faint : color.fill, stroke: palette.paper, width: 1.5 });
  pen.sign(box, badge.title);
  pen.text(badge.text, box.x + box.width / 2, box.y + box.height / 2, {
    color: down ? palette.ink2 : color.ink,
    max: room - 3,
  });
  pen.plates.push(box);
}
