/** Measures that the key figure of every beat is entirely on a phone's screen, without any scrolling. */
import { expect, test } from "@playwright/test";
import { formatPosition } from "../src/ui/store/scene-positions.ts";
import { sweep } from "../tools/vite/test-tiers.ts";
import { LESSONS } from "./pages/lessons.ts";
import { skipPainting } from "./pages/painting.ts";
import { Reader, scenesOf } from "./pages/reader.ts";

/**
 * Runs in the page. Returns how many pixels of the first figure are cut off by the screen or by a box that clips or
 * scrolls, or 0 if the beat's figures are all drawn on the canvas.
 */
function pixelsCutOff(): number {
  const figure = document.querySelector("figure");
  let worst = 0;
  for (const part of figure
    ? [figure, ...figure.querySelectorAll("figcaption, p, table, ol, ul, svg")]
    : []) {
    const { left, top, right, bottom, width } = part.getBoundingClientRect();
    if (width <= 1) continue;
    const boxes = [new DOMRect(0, 0, innerWidth, innerHeight)];
    for (let box = part.parentElement; box; box = box.parentElement)
      if (getComputedStyle(box).overflow !== "visible") boxes.push(box.getBoundingClientRect());
    for (const box of boxes)
      worst = Math.max(
        worst,
        box.left - left,
        box.top - top,
        right - box.right,
        bottom - box.bottom,
      );
  }
  return worst;
}

// The layout is the same at any pixel density, and a lower one is faster to draw.
test.use({ serviceWorkers: "block", deviceScaleFactor: 1 });

for (const id of sweep(LESSONS)) {
  const lesson = scenesOf(id);
  // A figure grows as its run goes on, so this visits the last beat of each scene that shows it.
  const stops = lesson.scenes.flatMap(({ parts, figures, shows }, scene) => {
    const last = new Map<string, { at: string; caption: string }>();
    for (const [part, beat] of parts.entries()) {
      if (beat.type !== "beat") continue;
      const key =
        (beat.shows === undefined ? shows : beat.shows) ?? (beat.figures ?? figures).join(" ");
      if (key !== "")
        last.set(key, { at: formatPosition(lesson, { scene, part }), caption: beat.caption });
    }
    return [...last.values()];
  });
  if (stops.length === 0) continue;
  test(`${id}: no key figure is cut off`, async ({ page }) => {
    const reader = new Reader(page);
    await page.setViewportSize({ width: 375, height: 667 });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await skipPainting(page);
    await page.goto(`./#/${id}?scene=${stops[0]!.at}`);
    for (const [i, { at, caption }] of stops.entries()) {
      if (i > 0) await reader.goTo(id, at);
      await reader.waitForBeat(caption);
      // Wait for the figure to be drawn and fitted.
      await page.evaluate(
        () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
      );
      await expect
        .poll(() => page.evaluate(pixelsCutOff), { message: at, timeout: 5_000 })
        .toBeLessThan(1.5);
    }
  });
}
