/** Checks the illustrations on a page, as the browser has laid them out. */
import type { Page } from "@playwright/test";
import type { Exercise } from "../../src/sdk/teaching/scenes.ts";
import { numberOf } from "../../src/sim/parameter-range.ts";

/** Returns a sentence for each text that is under 13 px, cut off, overlapped, covered, or crossed by a line. */
export function findIllustrationProblems(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const intersect = (a: DOMRect, b: DOMRect): boolean =>
      a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    const opacityOf = (element: Element | null): number =>
      element instanceof SVGElement
        ? Number(getComputedStyle(element).opacity) * opacityOf(element.parentElement)
        : 1;
    const pictures = [...document.querySelectorAll<SVGSVGElement>("svg[data-illustration]")];
    const problems = pictures
      .filter((picture) => picture.checkVisibility())
      .flatMap((picture) => {
        const frame = picture.getBoundingClientRect();
        const parts = [
          ...picture.querySelectorAll<SVGGraphicsElement>(
            "text, image, rect, circle, ellipse, path, line, polyline, polygon",
          ),
        ]
          .filter(
            (element) =>
              !element.closest("defs, clipPath, mask, pattern") && opacityOf(element) > 0.2,
          )
          .map((element, order) => ({
            element,
            order,
            box: element.getBoundingClientRect(),
            style: getComputedStyle(element),
          }));
        const texts = parts
          .filter(({ element }) => element.tagName === "text" && element.textContent.trim() !== "")
          .map((part) => {
            const { a, b } = part.element.getScreenCTM()!;
            const size = Number.parseFloat(part.style.fontSize) * Math.hypot(a, b);
            // A line of text has blank space above and below its letters.
            const { x, y, width, height } = part.box;
            const ink = new DOMRect(x + 1, y + 0.24 * height, width - 2, 0.56 * height);
            return { ...part, size, ink, name: `“${part.element.textContent}”` };
          });
        /** Returns a test for what a part paints at a point. It reads the style once, because that's the slow part. */
        const probeOf = ({ element, style, box }: (typeof parts)[number], ink: DOMRect) => {
          const inverse = element.getScreenCTM()!.inverse();
          const width = style.stroke === "none" ? 0 : Number.parseFloat(style.strokeWidth);
          const isFilled = style.fill !== "none" && Number(style.fillOpacity) > 0.2;
          const shape = element instanceof SVGGeometryElement ? element : null;
          const margin = shape ? width / Math.hypot(inverse.a, inverse.b) : 0;
          const { left, top, right, bottom } = box;
          const paintAt = (x: number, y: number): "line" | "fill" | null => {
            if (x < left - margin || x > right + margin || y < top - margin || y > bottom + margin)
              return null;
            if (!shape) return "fill";
            const { a, b, c, d, e, f } = inverse;
            const local = { x: a * x + c * y + e, y: b * x + d * y + f };
            // A wide stroke, such as a road, is a background.
            if (width > 0 && shape.isPointInStroke(local)) return width < 14 ? "line" : "fill";
            return isFilled && shape.isPointInFill(local) ? "fill" : null;
          };
          // Exact tests are slow, and most text is on a card. If a convex shape has all four corners of the text inside
          // its solid outline, it has the whole text there.
          const isInside = (x: number, y: number): boolean => {
            const local = new DOMPoint(x, y).matrixTransform(inverse);
            return shape!.isPointInFill(local) && !(width > 0 && shape!.isPointInStroke(local));
          };
          const surrounds =
            ["rect", "circle", "ellipse"].includes(element.tagName) &&
            style.strokeDasharray === "none" &&
            [ink.left, ink.right].every((x) => isInside(x, ink.top) && isInside(x, ink.bottom));
          return { paintAt: surrounds ? () => (isFilled ? "fill" : null) : paintAt };
        };
        const found = texts.flatMap(({ ink, size, name, order }) => {
          const padded = new DOMRect(ink.x - 8, ink.y - 8, ink.width + 16, ink.height + 16);
          const topFirst = parts
            .filter((part) => intersect(padded, part.box) && part.element.tagName !== "text")
            .toReversed();
          const probes: ReturnType<typeof probeOf>[] = [];
          const culprits: string[] = [];
          for (let x = ink.left; x < ink.right; x += 3)
            for (const y of [ink.top + 1, ink.top + ink.height / 2, ink.bottom - 1])
              for (const [i, part] of topFirst.entries()) {
                const paint = (probes[i] ??= probeOf(part, ink)).paintAt(x, y);
                if (paint === null) continue;
                if (part.order > order) culprits.push("covered");
                else if (paint === "line") culprits.push("crossed by a line");
                break;
              }
          const isInside =
            ink.left >= frame.left &&
            ink.right <= frame.right &&
            ink.top >= frame.top &&
            ink.bottom <= frame.bottom;
          return [
            ...(Math.round(size) < 13 ? [`the font is ${Math.round(size)} px`] : []),
            ...(isInside ? [] : [`${name} is cut off`]),
            ...culprits.slice(0, 1).map((what) => `${name} is ${what}`),
            ...texts
              .filter((other) => other.order > order && intersect(ink, other.ink))
              .map((other) => `${name} overlaps ${other.name}`),
          ];
        });
        // A chip or a speech bubble can be cut off or overlapped even though its text isn't.
        const plates = parts.filter(({ element }) => element.hasAttribute("data-plate"));
        const wordsOn = (plate: Element): string =>
          `“${plate.closest("g:has(text)")?.textContent}”`;
        for (const [i, { element, box }] of plates.entries()) {
          const inner = new DOMRect(box.x + 3, box.y + 3, box.width - 6, box.height - 6);
          for (const other of plates.slice(i + 1))
            if (intersect(inner, other.box))
              found.push(
                `the shapes around ${wordsOn(element)} and ${wordsOn(other.element)} overlap`,
              );
          const overhang = Math.max(
            frame.left - box.left,
            box.right - frame.right,
            frame.top - box.top,
            box.bottom - frame.bottom,
          );
          if (overhang > 2)
            found.push(
              `the shape around ${wordsOn(element)} is cut off by ${Math.round(overhang)} px`,
            );
        }
        if (/NaN|undefined|\[object/.test(picture.outerHTML)) found.push("a value is missing");
        return found.map((problem) => `${picture.dataset["illustration"]}: ${problem}`);
      });
    return [...new Set(problems)];
  });
}

/** The moves that the learner makes beside the picture. */
const IN_PANE = /^((client|lie|rule|set) |heal$)/;
const ON_NODE = /^(?:crash|restart|pause|resume|fire|traitor) (\S+)/;
const ON_LINK = /^(?:cut|heal|stall) ([^\s>-]+)[>-](\S+)$/;
const BY_HANDLE = /^((?:clock|drift|latency) \S+) (\S+)$/;
/** One line makes two groups. */
const BY_LINE = /^(?:partition|stall) ([^|]+) \| ([^|]+)$/;

const signedNumberOf = (text: string): number =>
  (text.startsWith("-") ? -1 : 1) * numberOf(text.replace(/^[+-]/, ""));

/** Splits a step of a solution into its time, in simulated µs, and its move. A step without a time is at `opens`. */
function parseStep(step: string, opens: number): { time: number; move: string } {
  const [, amount, unit, move = step] = /^at ([\d.]+)(m?s) (.+)$/.exec(step) ?? [];
  return { time: amount ? Math.round(Number(amount) * (unit === "s" ? 1e6 : 1e3)) : opens, move };
}

/**
 * Returns a sentence for each move in the open exercise's solution that its illustration has no way to make. A move on a
 * message counts only if it's the first one, and the run is put back at its start after checking it.
 */
export async function findUnreachableMoves(
  page: Page,
  { solution, opens }: Exercise,
): Promise<string[]> {
  const appears = (selector: string) =>
    page
      .locator(`#stage ${selector}`)
      .first()
      .waitFor({ state: "attached", timeout: 5_000 })
      .then(
        () => true,
        () => false,
      );
  const missing: string[] = [];
  for (const [i, step] of solution.entries()) {
    const { time, move } = parseStep(step, opens);
    if (IN_PANE.test(move)) continue;
    const [, node] = ON_NODE.exec(move) ?? [];
    const [, a, b] = ON_LINK.exec(move) ?? [];
    const [, setting, value] = BY_HANDLE.exec(move) ?? [];
    const divided = BY_LINE.exec(move)?.slice(1).join(" ").split(" ");
    let isReachable = false;
    if (divided) {
      const nodes = divided.map((id) => `:is([data-subject="node ${id}"], [data-person="${id}"])`);
      isReachable = (await Promise.all(["[data-partition-layer]", ...nodes].map(appears))).every(
        Boolean,
      );
    } else if (node) isReachable = await appears(`[data-subject="node ${node}"]`);
    else if (a)
      isReachable = await appears(
        `:is([data-subject="link ${a} ${b}"], [data-subject="link ${b} ${a}"])`,
      );
    else if (setting) {
      const stops = page.locator(`#stage [data-setting="${setting}"]`);
      isReachable =
        (await appears(`[data-setting="${setting}"]`)) &&
        (await stops.first().getAttribute("data-stops"))!
          .split(" ")
          .some((stop) => Math.abs(Number(stop) - signedNumberOf(value!)) < 1e-6);
    } else if (/^(drop|deliver|duplicate) /.test(move)) {
      if (i > 0) continue;
      await page.evaluate((to) => window.netsplit.seek(to), time);
      isReachable = await appears('[data-subject^="message"][role=button]');
      await page.evaluate((to) => window.netsplit.seek(to), opens);
    }
    if (!isReachable) missing.push(`the picture has no way to “${move}”`);
  }
  return missing;
}

/**
 * Makes the open exercise's solution one move at a time, except for its last move. Returns a sentence for each move that
 * the illustration has no way to make when its turn comes.
 */
export async function findUnreachableLaterMoves(page: Page, exercise: Exercise): Promise<string[]> {
  const missing: string[] = [];
  let now = exercise.opens;
  for (const [i, step] of exercise.solution.slice(1).entries()) {
    const previous = exercise.solution[i]!;
    now = parseStep(step, parseStep(previous, now).time).time;
    await page.evaluate(
      async ([line, time]) => {
        await window.netsplit.do(line);
        await window.netsplit.seek(time);
        // The picture of the earlier moment must be gone before the next control is looked for.
        await new Promise((resolve) => setTimeout(resolve, 300));
      },
      [previous, now] as const,
    );
    const found = await findUnreachableMoves(page, { ...exercise, solution: [step], opens: now });
    missing.push(...found.map((problem) => `${problem} after “${previous}”`));
  }
  return missing;
}
