/**
 * Measures what the canvas really draws. It records the calls that reach the browser's 2D context during a full
 * repaint, so it knows nothing about the layout and can't share its mistakes.
 */
import type { Page } from "@playwright/test";

export interface Drawing {
  /** Every piece of text that was drawn. */
  readonly texts: readonly string[];
  /** The smallest font size, in CSS pixels. */
  readonly smallestFont: number;
  /** One sentence for each text that is cut off by the canvas's edge, covered, or crossed by a line. */
  readonly overlaps: readonly string[];
}

/** Repaints the page's canvases and measures them. The run must be paused. */
export async function measureDrawing(page: Page): Promise<Drawing> {
  return await page.evaluate(async () => {
    interface Written {
      readonly text: string;
      readonly size: number;
      readonly box: DOMRect;
      readonly step: number;
    }
    interface Painted {
      readonly path: Path2D;
      /** A box around the shape, which rules out most shapes before the slow exact test. */
      readonly bounds: DOMRect;
      /** The line width, or null for a fill. */
      readonly width: number | null;
      readonly opaque: boolean;
      readonly step: number;
    }
    interface Layer {
      path: Path2D;
      /** Points whose bounding box contains the path. */
      corners: DOMPointInit[];
      written: Written[];
      painted: Painted[];
    }
    await document.fonts.ready;
    const layers = new Map<unknown, Layer>();
    let step = 0;
    const prototype = CanvasRenderingContext2D.prototype;
    const restore: (() => void)[] = [];
    const watch = (
      name: string,
      record: (layer: Layer, ctx: CanvasRenderingContext2D, values: never[]) => void,
    ): void => {
      const original = Reflect.get(prototype, name) as (...values: unknown[]) => unknown;
      restore.push(() => Reflect.set(prototype, name, original));
      Reflect.set(prototype, name, function (this: CanvasRenderingContext2D, ...values: never[]) {
        if (!layers.has(this.canvas))
          layers.set(this.canvas, { path: new Path2D(), corners: [], written: [], painted: [] });
        record(layers.get(this.canvas)!, this, values);
        return original.apply(this, values);
      });
    };
    const zoomOf = (ctx: CanvasRenderingContext2D) =>
      Math.hypot(ctx.getTransform().a, ctx.getTransform().b);

    const cornersOf = (name: string, values: number[]): DOMPointInit[] => {
      const [x = 0, y = 0, a = 0, b = 0] = values;
      const box = (xs: number[], ys: number[]) =>
        xs.flatMap((left) => ys.map((top) => ({ x: left, y: top })));
      if (name === "arc") return box([x - a, x + a], [y - a, y + a]);
      if (name === "rect" || name === "roundRect") return box([x, x + a], [y, y + b]);
      // A curve stays between its control points.
      return values.flatMap((value, i) => (i % 2 ? [] : [{ x: value, y: values[i + 1]! }]));
    };

    watch("beginPath", (layer) => Object.assign(layer, { path: new Path2D(), corners: [] }));
    for (const name of [
      "moveTo",
      "lineTo",
      "quadraticCurveTo",
      "bezierCurveTo",
      "arc",
      "rect",
      "roundRect",
      "closePath",
    ] as const)
      watch(name, (layer, _, values) => {
        Reflect.apply(layer.path[name].bind(layer.path), null, values);
        layer.corners.push(...cornersOf(name, values));
      });
    for (const name of ["fill", "stroke"])
      watch(name, (layer, ctx) => {
        const path = new Path2D();
        path.addPath(layer.path, ctx.getTransform());
        const width = name === "fill" ? null : ctx.lineWidth * zoomOf(ctx);
        const transform = ctx.getTransform();
        const corners = layer.corners.map((corner) => transform.transformPoint(corner));
        // A mitered corner sticks out by up to five line widths.
        const margin = 5 * (width ?? 0) + 1;
        const [xs, ys] = [corners.map(({ x }) => x), corners.map(({ y }) => y)];
        const [left, top] = [Math.min(...xs) - margin, Math.min(...ys) - margin];
        const [right, bottom] = [Math.max(...xs) + margin, Math.max(...ys) + margin];
        const bounds = new DOMRect(left, top, right - left, bottom - top);
        layer.painted.push({ path, bounds, width, opaque: ctx.globalAlpha === 1, step: step++ });
      });
    watch("fillText", (layer, ctx, values) => {
      const [text, x, y] = values as unknown as [string, number, number];
      const ink = ctx.measureText(text);
      const from = ctx
        .getTransform()
        .transformPoint({ x: x - ink.actualBoundingBoxLeft, y: y - ink.actualBoundingBoxAscent });
      const to = ctx
        .getTransform()
        .transformPoint({ x: x + ink.actualBoundingBoxRight, y: y + ink.actualBoundingBoxDescent });
      const size = Number(/([\d.]+)px/.exec(ctx.font)![1]) * zoomOf(ctx);
      layer.written.push({
        text,
        size,
        box: new DOMRect(from.x, from.y, to.x - from.x, to.y - from.y),
        step: step++,
      });
    });
    // Copying a whole cached layer replaces everything on the target.
    watch("drawImage", (layer, _, values) => {
      const source = layers.get(values[0]);
      if (values.length !== 3 || !source) return;
      layer.written = [...source.written];
      layer.painted = [...source.painted];
    });

    const canvases = [
      ...document.querySelectorAll<HTMLCanvasElement>('[aria-label="Canvas"] canvas'),
    ].filter((canvas) => canvas.clientWidth > 0);
    // The canvas repaints all of its layers when a font has loaded.
    document.fonts.dispatchEvent(new Event("loadingdone"));
    while (canvases.some((canvas) => !layers.get(canvas)?.painted.length))
      await new Promise((resolve) => requestAnimationFrame(resolve));
    for (const undo of restore) undo();

    const probe = document.createElement("canvas").getContext("2d")!;
    const hits = ({ path, width }: Painted, { x, y }: { x: number; y: number }): boolean => {
      if (width === null) return probe.isPointInPath(path, x, y);
      probe.lineWidth = width;
      return probe.isPointInStroke(path, x, y);
    };
    const intersect = (a: DOMRect, b: DOMRect): boolean =>
      a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    const overlaps: string[] = [];
    const sizes: number[] = [];
    for (const canvas of canvases) {
      const { written, painted } = layers.get(canvas)!;
      const stretch = canvas.width / canvas.clientWidth / (canvas.height / canvas.clientHeight);
      if (Math.abs(stretch - 1) > 0.02) overlaps.push("the picture is stretched");
      for (const { text, size, box, step: own } of written) {
        sizes.push((size * canvas.clientWidth) / canvas.width);
        if (box.left < 0 || box.top < 0 || box.right > canvas.width || box.bottom > canvas.height)
          overlaps.push(`“${text}” is cut off`);
        for (const other of written)
          if (other.step > own && intersect(box, other.box))
            overlaps.push(`“${text}” overlaps “${other.text}”`);
        const points = [];
        for (let x = box.left + 1; x < box.right; x += 3)
          for (const y of [box.top + 1.5, box.top + box.height / 2, box.bottom - 1.5])
            points.push({ x, y });
        // At each point, the topmost shape must be a fill that was drawn before the text.
        const shapes = painted.filter(
          ({ width, bounds, opaque, step: at }) =>
            (at > own || width !== null || opaque) && intersect(box, bounds),
        );
        const culprit = points
          .map((point) => shapes.findLast((shape) => hits(shape, point)))
          .find((top) => top && (top.step > own || top.width !== null));
        if (culprit)
          overlaps.push(`“${text}” is ${culprit.width === null ? "covered" : "crossed by a line"}`);
      }
    }
    // A key figure is HTML or SVG, and it's scaled down if it doesn't fit.
    for (const content of document.querySelectorAll<HTMLElement>(
      "[data-board] [data-key-figure] > *",
    )) {
      const scale = content.getBoundingClientRect().width / content.offsetWidth;
      const walker = document.createTreeWalker(content, NodeFilter.SHOW_TEXT);
      while (walker.nextNode()) {
        const parent = walker.currentNode.parentElement!;
        const zoom = parent instanceof SVGGraphicsElement ? (parent.getScreenCTM()?.a ?? 1) : scale;
        if (!parent.closest(".hidden, title") && walker.currentNode.textContent?.trim())
          sizes.push(Number.parseFloat(getComputedStyle(parent).fontSize) * zoom);
      }
    }
    const texts = canvases.flatMap((canvas) => layers.get(canvas)!.written.map(({ text }) => text));
    return { texts, smallestFont: Math.round(Math.min(99, ...sizes) * 10) / 10, overlaps };
  });
}
