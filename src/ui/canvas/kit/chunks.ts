/** Draws partial sums as jars. Each node that has added to a sum fills one band of its jar, in that node's color. */
import { inkColor } from "../colors.ts";
import type { Box } from "../geometry.ts";
import { LINE_HEIGHT } from "./anatomy.ts";
import { describeChunks, type Chunks } from "./describe.ts";
import type { Pen } from "./pen.ts";

/** Draws `count` jars, each with its sum below it. Without `chunks`, they're empty. */
export function drawChunks(pen: Pen, slot: Box, count: number, chunks: Chunks | undefined): void {
  const { palette } = pen;
  const { contributors = 1, sums = [] } = chunks ?? {};
  const step = slot.width / count;
  const height = slot.height - LINE_HEIGHT - 2;
  const band = height / contributors;
  for (let i = 0; i < count; i++) {
    const { text = "", sources = [] } = sums[i] ?? {};
    const jar = { x: slot.x + i * step + 2, y: slot.y, width: step - 4, height };
    const complete = sources.length === contributors;
    pen.rect(jar, 3, { fill: palette.sunken });
    for (const [level, source] of sources.toSorted((a, b) => a - b).entries()) {
      const y = jar.y + height - (level + 1) * band;
      pen.rect({ ...jar, y, height: band }, 1, { fill: inkColor(palette, source + 1).fill });
    }
    pen.rect(jar, 3, complete ? { stroke: palette.ink } : { stroke: palette.hairline, width: 1.2 });
    const style = complete ? {} : { weight: 500, color: palette.ink2 };
    pen.text(text, jar.x + jar.width / 2, jar.y + height + 9, { ...style, max: step });
  }
  if (chunks && sums.length > 0) pen.sign(slot, describeChunks(chunks));
}
