/** Paints the layers of the space-time diagram into any drawing context. */
import type { DrawContext } from "../draw-context.ts";
import { drawAxis, drawPlayhead, dimFuture } from "./axis.ts";
import { drawBands, drawLabels } from "./bands.ts";
import { needsRibbons, drawLines, visibleLines } from "./lines.ts";
import { drawInterventions, drawMarks, drawSpans } from "./marks.ts";
import { drawOverlay } from "./overlay.ts";
import { named, type View } from "./view.ts";

/** The number of visible items of each kind. */
export interface Counts {
  readonly bands: number;
  readonly messages: number;
  readonly lost: number;
  readonly held: number;
}

export function paint(ctx: DrawContext, view: View): Counts {
  const { layout } = view;
  drawAxis(ctx, view);
  ctx.save();
  ctx.beginPath();
  ctx.rect(layout.left - 3, 0, layout.right - layout.left + 14, layout.bottom);
  ctx.clip();
  drawInterventions(ctx, view);
  const visible = visibleLines(view);
  const many = needsRibbons(visible);
  // When zoomed out on a long run, the states matter most, so draw the messages behind them.
  if (many) drawLines(ctx, view, visible);
  const { count: bands, labels } = drawBands(ctx, view);
  if (!many) drawLines(ctx, view, visible);
  const operations = drawSpans(ctx, view);
  drawMarks(ctx, view);
  drawLabels(ctx, view.palette, [...labels, ...operations]);
  dimFuture(ctx, view);
  drawOverlay(ctx, view);
  ctx.restore();
  drawPlayhead(ctx, view);
  let [lost, held] = [0, 0];
  for (const { line } of visible) {
    if (line.lost) lost++;
    if (line.held !== null) held++;
  }
  return { bands, messages: visible.length, lost, held };
}

/**
 * Paints the diagram for export. Also paints the background and node names, which the page normally renders in HTML.
 */
export function paintForExport(ctx: DrawContext, view: View): void {
  const { layout, palette, traceIndex } = view;
  ctx.fillStyle = palette.surface;
  ctx.fillRect(0, 0, layout.width, layout.height);
  paint(ctx, view);
  ctx.font = `600 13px ${palette.text}`;
  ctx.textAlign = "left";
  ctx.textBaseline = "middle";
  ctx.fillStyle = palette.ink;
  traceIndex.tracks.forEach(({ id }, i) =>
    ctx.fillText(named(view.scene, id), 12, layout.tracks[i]!),
  );
}
