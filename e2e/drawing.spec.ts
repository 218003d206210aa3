/** Checks the drawing kit's gallery and the measurement of legibility, which `every-lesson.spec.ts` applies to lessons. */
import { expect, test, type Page } from "@playwright/test";
import { measureDrawing } from "./pages/drawing.ts";
import { expectLegible, SCREENS } from "./pages/legibility.ts";
import { visit } from "./pages/visit.ts";

const SECTIONS = ["Bodies", "Insides", "States", "Messages", "Systems", "Characters", "Figures"];

// Caching the whole site for offline use would take longer than most of these tests do.
test.use({ serviceWorkers: "block" });

async function openGallery(page: Page): Promise<void> {
  await page.setViewportSize({ width: 1440, height: 2400 });
  await visit(page, "#/kit");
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
    "in Sydney",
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

for (const route of ["timeline-fan-out/lab", "two-phase-locking/lab", "autoscaling?scene=2.2"]) {
  test(`a phone draws the nodes' insides at ${route}`, async ({ page }) => {
    await page.setViewportSize(SCREENS.phone);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto(`./#/${route}`);
    await expect(page.locator("[data-detail]").first()).toHaveAttribute(
      "data-detail",
      /full|tight|brief/,
    );
  });
}
