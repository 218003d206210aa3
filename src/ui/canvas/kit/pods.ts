/** Draws the pods that a scheduler has placed on a machine. Each state has its own mark, so color isn't the only cue. */
import { inkColor } from "../colors.ts";
import { boxAround, centerOf, type Box } from "../geometry.ts";
import type { Pod } from "./describe.ts";
import { DASHED, type Pen } from "./pen.ts";

/** Draws a row of `count` slots, and fills the first ones with pods. */
export function drawPods(pen: Pen, slot: Box, pods: readonly Pod[], count: number): void {
  const step = slot.width / count;
  for (let i = 0; i < count; i++) {
    const center = { x: slot.x + (i + 0.5) * step, y: slot.y + slot.height / 2 + 1 };
    const box = boxAround(center, step - (step > 40 ? 7 : 2), slot.height - 6);
    const pod = pods[i];
    if (pod) drawPod(pen, box, pod);
    else
      pen.rect(box, box.height / 4, {
        fill: pen.palette.sunken,
        stroke: pen.palette.hairline,
        width: 1.2,
      });
  }
}

function drawPod(pen: Pen, box: Box, { text, ink, state }: Pod): void {
  const { palette } = pen;
  const color = inkColor(palette, ink);
  const paints = {
    waiting: { fill: palette.surface, stroke: palette.ink3, width: 1.5, dash: DASHED },
    starting: { fill: color.faint, stroke: color.edge, dash: DASHED },
    ready: { fill: color.fill },
    failing: { fill: pen.tint(palette.broken, 0.15), stroke: palette.broken },
    stopping: { fill: pen.tint(color.fill, 0.25) },
  };
  pen.rect(box, box.height / 4, paints[state]);
  // A pod that is too small for its text shows its mark in the middle instead.
  const hasText = box.height > 16 && pen.measure(text) <= box.width - 2;
  if (hasText)
    pen.text(text, box.x + box.width / 2, box.y + box.height / 2, {
      size: box.height > 30 ? 15 : 13,
      color: state === "ready" ? color.ink : state === "stopping" ? palette.ink2 : palette.ink,
    });
  pen.sign(box, `${text}: ${state}`);
  if (state === "stopping") return;
  // On a small pod, the mark sits higher so that it clears the text.
  const corner = { x: box.x + box.width - 4, y: box.y + (box.height > 30 ? 1 : -2) };
  pen.at(hasText ? corner : centerOf(box), box.height > 30 ? 1 : 0.72, () => {
    const { surface, good, broken, warning, ink3 } = palette;
    const fill = { waiting: ink3, starting: warning, ready: good, failing: broken }[state];
    pen.disc(0, 0, 7.5, { fill, stroke: surface, width: 1.5 });
    pen.path(MARKS[state], { stroke: surface, width: 1.8 });
  });
}

/** The marks are a pause sign, a clock, a check mark, and a cross. */
const MARKS = {
  waiting: "M-2 -3 L-2 3 M2 -3 L2 3",
  starting: "M0 -4 L0 0 L3 2",
  ready: "M-3.5 0 L-1 2.8 L3.5 -2.8",
  failing: "M-2.8 -2.8 L2.8 2.8 M2.8 -2.8 L-2.8 2.8",
};
