/** Draws the objects that stand beside or under a body: a token bucket, lock, clock, key ranges, certificate, or tickets. */
import type { Parts } from "../../../worker/messages/frame.ts";
import { boxAround, centerOf, type Box } from "../geometry.ts";
import { describeCertificate, describeLock } from "./describe.ts";
import { DASHED, type Pen } from "./pen.ts";

type Part<K extends keyof Parts> = NonNullable<Parts[K]>;

/** The number of coins in a full bucket. In a larger bucket, each coin stands for several tokens. */
const COINS = 12;

export function drawBucket(pen: Pen, slot: Box, { tokens, size }: Part<"bucket">): void {
  const { surface, edge, warning, terms, ink2 } = pen.palette;
  const whole = Math.floor(tokens);
  const coins = size <= COINS ? whole : Math.ceil((whole / size) * COINS);
  const { x } = centerOf(slot);
  pen.at({ x, y: slot.y + 28 }, 1, () => {
    pen.path("M-27 -26 L-21 28 L21 28 L27 -26", { fill: surface, stroke: edge });
    const coin = { fill: pen.tint(terms[1]!.fill, 0.65), stroke: warning, width: 1.4 };
    for (let i = 0; i < coins; i++)
      pen.disc(((i % 3) - 1) * 12.5, 20 - Math.floor(i / 3) * 12.5, 5.4, coin);
  });
  const color = whole === 0 ? warning : ink2;
  pen.text(whole === 0 ? "empty" : `${whole} left`, x, slot.y + 68, {
    weight: 500,
    color,
    plate: true,
  });
  pen.plates.push(slot);
  pen.sign(slot, `${whole} of ${size} tokens`);
}

export function drawLock(
  pen: Pen,
  slot: Box,
  lock: Part<"lock">,
  nameOf: (id: string) => string,
): void {
  const { edge, warning, terms, surface, ink2 } = pen.palette;
  const { holder, label, token, lease } = lock;
  const at = { x: centerOf(slot).x, y: slot.y + 48 };
  pen.at(at, 1, () => {
    const shackle =
      holder === null
        ? "M-15 -20 L-15 -32 C-15 -50 15 -50 15 -34"
        : "M-15 -20 L-15 -28 C-15 -46 15 -46 15 -28 L15 -20";
    pen.path(shackle, { stroke: edge, width: 5.5 });
    const fill = holder === null ? surface : pen.tint(terms[1]!.fill, 0.35);
    pen.rect({ x: -27, y: -22, width: 54, height: 44 }, 9, { fill, stroke: edge });
  });
  if (token !== undefined) pen.text(String(token), at.x, at.y, { weight: 700, max: 26 });
  if (lease !== undefined)
    pen.dials.push({ ...at, r: 16.5, color: warning, shows: { countdown: lease } });
  pen.text(holder === null ? "unlocked" : (label ?? nameOf(holder)), at.x, at.y + 33, {
    color: ink2,
    max: slot.width + 10,
    plate: true,
  });
  pen.plates.push(slot);
  pen.sign(slot, describeLock(lock, nameOf));
}

/** Draws a clock's face. Its hands and its skew move with time, so `dials.ts` draws them. */
export function drawClock(pen: Pen, slot: Box): void {
  const { surface, edge, ink3 } = pen.palette;
  const at = { x: centerOf(slot).x, y: slot.y + 27 };
  const ticks = Array.from({ length: 12 }, (_, i) => {
    const [x, y] = [Math.sin((i * Math.PI) / 6), Math.cos((i * Math.PI) / 6)];
    return `M${x * 21} ${y * 21} L${x * 18} ${y * 18}`;
  });
  pen.plate(slot);
  pen.disc(at.x, at.y, 25, { fill: surface, stroke: edge, width: 2.4 });
  pen.at(at, 1, () => pen.path(ticks.join(" "), { stroke: ink3, width: 1.4 }));
  pen.dials.push({ ...at, r: 25, color: edge, shows: "clock" });
}

export function drawRanges(pen: Pen, slot: Box, ranges: Part<"ranges">): void {
  const { terms, broken, edge } = pen.palette;
  const blue = terms[0]!.fill;
  const step = Math.min(64, slot.width / ranges.length);
  const left = -(step * ranges.length) / 2;
  const base = slot.y + slot.height - 23;
  pen.plate({ ...slot, x: left, y: slot.y + 2, width: -2 * left, height: slot.height - 2 });
  ranges.forEach(({ label, heat, title }, i) => {
    const x = left + i * step;
    const height = 3 + Math.min(1, heat) * (slot.height - 33);
    pen.rect({ x: x + 5, y: base - 3 - height, width: step - 10, height }, 3, {
      fill: heat >= 1 ? broken : pen.tint(blue, 0.5),
    });
    const box = { x: x + 1, y: base, width: step - 2, height: 22 };
    pen.rect(box, 5, { fill: pen.tint(blue, 0.15), stroke: edge, width: 1.4 });
    pen.text(label, x + step / 2, base + 11, { max: step - 5 });
    pen.sign(box, title ?? `${label}: ${Math.round(heat * 100)}% load`);
  });
}

export function drawCertificate(
  pen: Pen,
  slot: Box,
  certificate: Part<"certificate">,
  nameOf: (id: string) => string,
): void {
  const { surface, edge, warning, terms, hairline } = pen.palette;
  const { value, signers, needed } = certificate;
  const card = { ...slot, y: slot.y + 3, height: slot.height - 5 };
  const complete = signers.length >= needed;
  pen.rect(card, 8, { fill: surface, stroke: edge, dash: complete ? undefined : DASHED });
  pen.chip(
    boxAround({ x: 0, y: card.y + 17 }, Math.min(slot.width - 14, pen.measure(value) + 18), 21),
    value,
    value,
    { pending: !complete },
  );
  const step = Math.min(29, (slot.width - 8) / needed);
  for (let i = 0; i < needed; i++) {
    const [x, y, signer] = [(i - (needed - 1) / 2) * step, card.y + 45, signers[i]];
    const seal =
      signer === undefined
        ? { stroke: hairline }
        : { fill: pen.tint(terms[1]!.fill, 0.4), stroke: warning };
    pen.disc(x, y, step / 2 - 2, { ...seal, width: 1.5 });
    if (signer === undefined || step < 22) continue;
    const name = nameOf(signer);
    pen.text(name.length > 2 ? name[0]! : name, x, y);
  }
  pen.plates.push(card);
  pen.sign(card, describeCertificate(certificate));
}

/** Draws the last tickets that fit, after a count of the earlier ones. */
export function drawTickets(pen: Pen, slot: Box, tickets: Part<"tickets">): void {
  const { edge, terms, ink2 } = pen.palette;
  const shown = tickets.slice(-2);
  const more = tickets.length > shown.length ? 28 : 0;
  const step = Math.min(84, (slot.width - more) / shown.length);
  const left = slot.x + (slot.width + more - step * shown.length) / 2;
  const y = slot.y + slot.height / 2 + 1;
  if (more > 0)
    pen.text(`+${tickets.length - shown.length}`, left - 14, y, { color: ink2, plate: true });
  shown.forEach(({ text, severity = "plain" }, i) => {
    const at = { x: left + (i + 0.5) * step, y };
    const half = step / 2 - 3;
    const color = severity === "plain" ? null : pen.colorOf(severity);
    pen.at(at, 1, () =>
      pen.path(
        `M${-half} -15 L${half} -15 L${half} -5 C${half - 6} -5 ${half - 6} 5 ${half} 5 L${half} 15 L${-half} 15 L${-half} 5 C${6 - half} 5 ${6 - half} -5 ${-half} -5 Z`,
        {
          fill: pen.tint(color ?? terms[1]!.fill, 0.18),
          stroke: color ?? edge,
          width: 1.8,
          dash: severity === "bad" ? [6, 2] : undefined,
        },
      ),
    );
    pen.text(text, at.x, y, { max: 2 * half - 12 });
    pen.plates.push(boxAround(at, step, 30));
  });
}
