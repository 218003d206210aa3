/** Draws users and crowds, with their moods, their speech bubbles, and the outcomes of their requests. */
import type { NodeFrame, Service, Severity } from "../../../worker/messages/frame.ts";
import { circle } from "../draw-context.ts";
import { centerOf, type Box } from "../geometry.ts";
import { mix } from "../rgb.ts";
import { LINE_HEIGHT } from "./anatomy.ts";
import { BOB, LONG, LOOKS } from "./looks.ts";
import type { CharacterPen, Pen } from "./pen.ts";

export type Mood = "happy" | "neutral" | "waiting" | "worried" | "sad" | "asleep";

const MOUTHS: Readonly<Record<Mood, string>> = {
  happy: "M-8 -13 L8 -13 Q7 -5 0 -5 Q-7 -5 -8 -13 Z",
  neutral: "M-5.5 -11.5 Q0 -7.5 5.5 -11.5",
  waiting: "M-5 -10 L5 -10",
  worried: "M-8 -9 Q-5 -13 -3 -10 Q0 -7 3 -10 Q5 -13 8 -9",
  asleep: "M-3 -11 L3 -11",
  sad: "M-7 -8 Q0 -15 7 -8",
};
const SWEAT = "M27 -41 Q35 -29 27 -28 Q19 -29 27 -41 Z";
const TEAR = "M13 -18 Q19 -9 13 -8 Q7 -9 13 -18 Z";
const RAISED_BROWS = "M-12 -25 L-4 -28 M4 -28 L12 -25";
const CLOSED_EYES = "M-11 -21 Q-7 -17 -3 -21 M3 -21 Q7 -17 11 -21";
const SHIRT = "M-29 32 L-29 26 Q-29 7 -8 5 Q0 13 8 5 Q29 7 29 26 L29 32 Z";

/** A crowd forgets its failures after this many successes in a row. */
const RECOVERY = 8;

/** Someone who has no outcomes takes their mood from their status line. */
const MOODS = { plain: "neutral", good: "happy", warning: "worried", bad: "sad" } as const;

/**
 * Returns the mood after the latest outcomes. A crowd's mood follows more of them than one user's does. Someone who has
 * waited too long is worried, and so is a crowd in which a tenth have. A user's smile about one answer ends with the
 * next request, which may already be lost.
 */
export function moodOf(frame: NodeFrame, crowd: boolean): Mood {
  const { outcomes, status, view, waitingSince, overdue = 0 } = frame;
  if (status === "crashed") return "asleep";
  const mood = outcomes ? moodAfter(outcomes, crowd) : MOODS[view.severity ?? "plain"];
  const tolerated = crowd ? (outcomes?.recent.length ?? 0) / 10 : 0;
  if (mood !== "sad" && overdue > tolerated) return "worried";
  const isContent = mood === "neutral" || (mood === "happy" && outcomes);
  return isContent && waitingSince && !crowd ? "waiting" : mood;
}

function moodAfter(outcomes: NonNullable<NodeFrame["outcomes"]>, crowd: boolean): Mood {
  const { latest, recent } = outcomes;
  if (!crowd) return latest.service === "served" || latest.glad ? "happy" : "sad";
  if (recent.slice(-RECOVERY).every((one) => one === "served")) return "happy";
  const share = (service: Service) =>
    recent.filter((one) => one === service).length / recent.length;
  if (share("failed") >= 0.3) return "sad";
  return share("failed") >= 0.1 || share("served") < 0.3 ? "neutral" : "happy";
}

function drawBust(pen: CharacterPen, look: number, mood: Mood, shirt?: string): void {
  const { edge, skin, hair, terms } = pen.palette;
  const i = look % LOOKS.length;
  const { back, shirt: own } = LOOKS[i]!;
  if (back) pen.path(back, { fill: hair[i], stroke: edge });
  pen.rect({ x: -7, y: -6, width: 14, height: 18 }, 0, { fill: skin[i] });
  pen.path(SHIRT, { fill: pen.tint(shirt ?? terms[own]!.fill, 0.8), stroke: edge });
  drawFace(pen, i, mood);
}

/** Draws a person's head without shoulders, centered at (0, -22). */
export function drawHead(pen: CharacterPen, look: number, mood: Mood): void {
  const { edge, hair } = pen.palette;
  const { back } = LOOKS[look]!;
  if (back) pen.path(back === LONG ? BOB : back, { fill: hair[look], stroke: edge });
  drawFace(pen, look, mood);
}

function drawFace(pen: CharacterPen, look: number, mood: Mood): void {
  const { edge, skin, hair, face, terms, coats } = pen.palette;
  const { front, glasses } = LOOKS[look]!;
  pen.disc(0, -22, 21, { fill: skin[look], stroke: edge });
  pen.path(front, { fill: hair[look], stroke: edge });
  const cheek = mix(skin[look]!, "#e5604d", 0.25);
  for (const x of [-13, 13]) pen.disc(x, -14, 3.4, { fill: cheek });
  if (mood === "asleep") pen.path(CLOSED_EYES, { stroke: face });
  else for (const x of [-7.5, 7.5]) pen.oval(x, -20.5, 2.3, 2.9, { fill: face });
  if (glasses) for (const x of [-7.5, 7.5]) pen.disc(x, -20.5, 6.5, { stroke: face, width: 1.4 });
  if (mood === "happy") pen.path(MOUTHS.happy, { fill: coats.cream, stroke: face, width: 1.7 });
  else pen.path(MOUTHS[mood], { stroke: face });
  if (mood !== "worried" && mood !== "sad") return;
  if (!glasses) pen.path(RAISED_BROWS, { stroke: face, width: 1.6 });
  pen.path(mood === "sad" ? TEAR : SWEAT, { fill: terms[0]!.fill });
}

/** Draws a user around the origin. `look` selects the person, and `shirt` overrides the color of the shirt. */
export function drawUser(
  pen: CharacterPen,
  look: number,
  mood: Mood,
  phone: boolean,
  shirt?: string,
): void {
  const { shadow, surface, edge } = pen.palette;
  pen.oval(0, 38, 34, 5, { fill: shadow });
  pen.at({ x: 0, y: 5 }, 1, () => {
    drawBust(pen, look, mood, shirt);
    if (!phone) return;
    pen.rect({ x: 17, y: 2, width: 16, height: 27 }, 4, { fill: surface, stroke: edge });
    pen.path("M23 24 L27 24", { stroke: edge, width: 1.6 });
  });
}

export function drawCrowd(pen: Pen, mood: Mood): void {
  pen.oval(0, 31, 52, 5, { fill: pen.palette.shadow });
  pen.at({ x: -30, y: -1 }, 0.72, () => drawBust(pen, 1, mood));
  pen.at({ x: 30, y: -1 }, 0.72, () => drawBust(pen, 5, mood));
  pen.at({ x: 0, y: 5 }, 0.84, () => drawBust(pen, 2, mood));
}

const LABEL = { weight: 500, align: "left", plate: true } as const;

/** The most hourglasses that a node shows, so that they don't crowd out its outcomes. */
const MAX_HOURGLASSES = 3;

/** Returns the marks for a node's requests: its latest outcomes, and then the requests that have waited too long. */
export function outcomeMarks({ outcomes, overdue = 0 }: NodeFrame): (Service | "overdue")[] {
  const waiting = Array.from(
    { length: Math.min(overdue, MAX_HOURGLASSES) },
    () => "overdue" as const,
  );
  return [...(outcomes?.recent ?? []), ...waiting];
}

/** With fewer requests than this, a node shows its marks only if they add something. */
const MANY_REQUESTS = 4;

/** Returns whether to draw a node's marks. A few are redundant if they match its speech bubble or, without one, all succeeded. */
export function hasHistory(frame: NodeFrame, hasBubble: boolean): boolean {
  const marks = outcomeMarks(frame);
  const known = hasBubble ? frame.outcomes?.recent.at(-1) : "served";
  return marks.length >= MANY_REQUESTS || marks.some((mark) => mark !== known);
}

/**
 * Fills a box with a node's latest requests, oldest first: a dot if served, a ring if degraded, a cross if failed, and
 * an hourglass if overdue. The `label` comes first, for as long as it fits on their line.
 */
export function drawOutcomes(pen: Pen, box: Box, frame: NodeFrame, label = ""): void {
  const step = box.width >= 140 || box.height < 24 ? 14 : 11;
  const columns = Math.floor(box.width / step);
  const shown = outcomeMarks(frame).slice(-columns * Math.floor(box.height / step));
  if (shown.length === 0) return;
  const width = Math.min(columns, shown.length) * step;
  const needed = label ? pen.measure(label, LABEL) + 4 : 0;
  const indent = width + needed <= box.width ? needed : 0;
  const left = box.x + (box.width - width + indent) / 2;
  if (indent > 0) pen.text(label, left - indent, box.y + 8, { ...LABEL, color: pen.palette.ink2 });
  pen.plate({ x: left, y: box.y + 1, width, height: Math.ceil(shown.length / columns) * step });
  const { ctx, palette } = pen;
  const r = step * 0.29;
  for (const service of new Set(shown)) {
    ctx.beginPath();
    shown.forEach((one, i) => {
      if (one !== service) return;
      const x = left + ((i % columns) + 0.5) * step;
      const y = box.y + 1 + (Math.floor(i / columns) + 0.5) * step;
      if (one === "overdue") {
        ctx.moveTo(x - r, y - r - 1);
        ctx.lineTo(x + r, y - r - 1);
        ctx.lineTo(x - r, y + r + 1);
        ctx.lineTo(x + r, y + r + 1);
        return ctx.closePath();
      }
      if (one !== "failed") return circle(ctx, x, y, one === "served" ? r + 0.8 : r);
      for (const side of [-r, r]) {
        ctx.moveTo(x - side, y - r);
        ctx.lineTo(x + side, y + r);
      }
    });
    const stroke = service === "failed" ? palette.broken : palette.warning;
    if (service === "overdue") pen.paint({ fill: stroke, stroke, width: 1 });
    else pen.paint(service === "served" ? { fill: palette.good } : { stroke, width: 2.2 });
  }
  pen.sign(
    box,
    "The latest requests. A dot was served, a ring was stale or degraded, a cross failed, and an hourglass is taking too long.",
  );
}

export interface Speech {
  readonly text: string;
  readonly note?: string | undefined;
  readonly severity: Severity;
}

const SEVERITIES = { served: "good", degraded: "warning", failed: "bad" } as const;

/**
 * Returns what a user says: the status line while waiting, and the latest answer afterward. With `ownWords`, the status
 * line also replaces the answer's text.
 */
export function speechOf(frame: NodeFrame, ownWords = false): Speech | null {
  const { view, outcomes, waitingSince, annotation } = frame;
  const caption = view.caption || null;
  if (frame.status === "crashed") return null;
  if (frame.overdue)
    return {
      text: caption ?? "Still waiting…",
      severity: view.severity === "bad" ? "bad" : "warning",
    };
  if (!outcomes || (waitingSince && caption !== null)) {
    const severity = view.severity ?? "plain";
    // An annotation is about the previous answer, so it doesn't belong under a new question.
    const remark = waitingSince ? undefined : (annotation ?? undefined);
    return caption === null ? null : { text: caption, note: remark, severity };
  }
  const { text, note, service } = outcomes.latest;
  const severity = SEVERITIES[service];
  return ownWords && caption !== null
    ? { text: caption, note: annotation ?? undefined, severity }
    : { text, note, severity };
}

/** Draws a speech bubble inside `slot`. Its tail points down, or to the left if the bubble is `beside` the user. */
export function drawBubble(pen: Pen, slot: Box, speech: Speech, beside: boolean): void {
  const { palette } = pen;
  const plain = speech.severity === "plain";
  const color = plain ? palette.edge : pen.colorOf(speech.severity);
  const max = slot.width - 12;
  const size = !beside && pen.measure(speech.text, { size: 15 }) <= max - 6 ? 15 : 13;
  const style = { size, max, color: plain ? palette.ink : color };
  const lines = pen
    .wrap(speech.text, speech.note === undefined ? 2 : 1, style)
    .map((text) => ({ text, style: { ...style, weight: 680 } }));
  if (speech.note !== undefined)
    lines.push({ text: speech.note, style: { size: 13, max, color: palette.ink, weight: 500 } });
  const width = Math.min(
    slot.width,
    Math.max(44, ...lines.map((line) => pen.measure(line.text, line.style) + 22)),
  );
  const height = Math.min(slot.height, lines.length * LINE_HEIGHT + 14);
  const box = beside
    ? { x: slot.x, y: slot.y + (slot.height - height) / 2, width, height }
    : { x: -width / 2, y: slot.y + slot.height - height, width, height };
  const fill = plain ? palette.surface : pen.tint(color, 0.11);
  const { x, y } = centerOf(box);
  pen.rect(box, 9, { fill, stroke: color });
  pen.at(beside ? { x: box.x, y } : { x, y: box.y + height }, 1, () => {
    pen.path(beside ? "M1.5 -6 L-7 0 L1.5 6" : "M-8 -1.5 L0 8 L8 -1.5", { fill });
    pen.path(beside ? "M0 -5 L-7 0 L0 5" : "M-7 0 L0 8 L7 0", { stroke: color });
  });
  lines.forEach((line, i) =>
    pen.text(line.text, x, y + (i - (lines.length - 1) / 2) * LINE_HEIGHT, line.style),
  );
  pen.plates.push(box);
}
