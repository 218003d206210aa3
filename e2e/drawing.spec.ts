/** Checks the drawing kit's gallery, and that nothing covers text in any lesson. */
import { expect, test, type Page } from "@playwright/test";
import { measureDrawing } from "./pages/drawing.ts";
import { Lab } from "./pages/lab.ts";
import { LESSONS } from "./pages/lessons.ts";
import { Reader, scenesOf } from "./pages/reader.ts";

const SCREENS = { laptop: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } };
/** A system with more nodes than this is drawn as dots. */
const MAX_BODIES = 24;
const SECTIONS = ["Bodies", "Insides", "States", "Messages", "Systems", "Characters"];

// Caching the whole site for offline use would take longer than most of these tests do.
test.use({ serviceWorkers: "block" });

async function expectLegible(page: Page, where: string): Promise<void> {
  const { texts, overlaps, smallestFont } = await measureDrawing(page);
  // Finding no text would mean that the measurement is broken, unless the nodes are drawn as dots.
  const dots =
    (await page.locator("[data-detail=dots]").count()) > 0 &&
    (await new Lab(page).state()).nodes.length > MAX_BODIES;
  expect.soft(texts.length > 0 || dots, `${where} has text`).toBe(true);
  expect.soft(overlaps, where).toEqual([]);
  expect.soft(smallestFont, where).toBeGreaterThanOrEqual(13);
}

async function openGallery(page: Page): Promise<void> {
  await page.setViewportSize({ width: 1440, height: 1400 });
  await page.goto("./#/kit");
  await expect(page.getByRole("heading", { name: "Drawing kit" })).toBeVisible();
  await expect(page.locator("canvas:not([data-draws])")).toHaveCount(0);
}

for (const colorScheme of ["light", "dark"] as const) {
  test(`the gallery in ${colorScheme}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await openGallery(page);
    await expectLegible(page, "the gallery");
    for (const name of SECTIONS) {
      await expect(page.getByRole("region", { name, exact: true })).toHaveScreenshot(
        `kit-${name.toLowerCase()}-${colorScheme}.png`,
        { maxDiffPixelRatio: 0.001 },
      );
    }
  });
}

test("screen readers hear every part", async ({ page }) => {
  await openGallery(page);
  const labels = await page
    .locator("[data-node]")
    .evaluateAll((nodes) => nodes.map((node) => node.ariaLabel).join("\n"));
  for (const phrase of [
    "holds Zoo; Park (pending)",
    "4 of 4 threads busy and 1 of 4 threads busy",
    "269 waiting",
    "reader Worker 2 down · lag 8",
    "circuit breaker half-open",
    "5 of 10 tokens",
    "lock held by Alice with token 34",
    "G–J at 100% load",
    "certificate for Oslo with 2 of 3 signatures",
    "tickets Alice; Alice",
    "says Rome",
    "5 served; 0 degraded; 3 failed",
  ])
    expect(labels).toContain(phrase);
});

test("the measurement finds small, covered, crossed, and cut off text", async ({ page }) => {
  await page.setContent(
    '<div aria-label="Canvas"><canvas width="300" height="200"></canvas></div>',
  );
  await page.evaluate(() =>
    document.fonts.addEventListener("loadingdone", () => {
      const ctx = document.querySelector("canvas")!.getContext("2d")!;
      const bar = (y: number, height: number): void => {
        ctx.beginPath();
        ctx.rect(0, y, 300, height);
      };
      ctx.font = "12px sans-serif";
      bar(16, 0);
      ctx.lineWidth = 3;
      ctx.stroke();
      ["crossed", "covered", "first", "clear"].forEach((text, i) =>
        ctx.fillText(text, 10, 20 + 40 * i),
      );
      ctx.fillText("second", 20, 102);
      ctx.fillText("outside", 290, 180);
      bar(50, 12);
      ctx.fill();
    }),
  );
  expect(await measureDrawing(page)).toMatchObject({
    smallestFont: 12,
    overlaps: [
      "“crossed” is crossed by a line",
      "“covered” is covered",
      "“first” overlaps “second”",
      "“outside” is cut off",
    ],
  });
});

for (const lesson of LESSONS) {
  for (const [screen, viewport] of Object.entries(SCREENS)) {
    test(`the lab of ${lesson} is legible on a ${screen}`, async ({ page }) => {
      await page.setViewportSize(viewport);
      const lab = new Lab(page);
      await lab.open(lesson);
      const ids = (await lab.state()).nodes.map(({ id }) => id);
      await page.evaluate(
        (line) => window.netsplit.do(line),
        `at 4s partition ${ids.slice(0, Math.min(2, ids.length - 1)).join(" ")} | ${ids.slice(Math.min(2, ids.length - 1)).join(" ")}`,
      );
      for (const seconds of [1.03, 2.11, 3.37, 4.1, 6.05, 9.4]) {
        await lab.goTo(seconds);
        await expectLegible(page, `at ${seconds} s`);
      }
    });

    test(`every beat of ${lesson} is legible on a ${screen}`, async ({ page }) => {
      test.slow();
      await page.setViewportSize(viewport);
      await page.emulateMedia({ reducedMotion: "reduce" });
      const reader = new Reader(page);
      for (const [s, { parts }] of scenesOf(lesson).scenes.entries()) {
        for (const [b, beat] of parts.filter((part) => part.type === "beat").entries()) {
          await page.goto(`./#/${lesson}?scene=${s + 1}.${b + 1}`);
          await reader.waitForBeat(beat.caption);
          // A beat can show a figure in place of the canvas, which then stays behind it and is inert.
          if ((await page.locator("#stage [inert] canvas").count()) === 0)
            await expectLegible(page, `beat ${s + 1}.${b + 1}`);
        }
      }
    });
  }
}
