/** Drags the handles in every toy's picture, and measures the picture at both ends of their ranges. */
import { expect, test, type Locator, type Page } from "@playwright/test";
import { centerOf, dragWithMouse } from "./pages/drag.ts";
import { Lab } from "./pages/lab.ts";
import { expectLegibleCloseUps, SCREENS } from "./pages/legibility.ts";
import { LESSONS } from "./pages/lessons.ts";
import { Reader, scenesOf } from "./pages/reader.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

/** A toy has a handle if its caption tells the learner to use one. */
const INVITES_DRAG = /\b(Drag|Pull|Stretch) /;
/** The least distance between a handle's two extremes, in CSS pixels. */
const MIN_TRAVEL = 40;

const thumbOf = (handle: Locator) => centerOf(handle.locator("circle").first());

/** Waits until the runs have the latest values. */
async function settle(page: Page): Promise<void> {
  await expect(page.getByRole("region", { name: "Experiment" })).toHaveAttribute(
    "aria-busy",
    "false",
  );
}

for (const lesson of LESSONS)
  for (const [s, { parts }] of scenesOf(lesson).scenes.entries())
    for (const [b, { caption, sliders }] of parts
      .filter((part) => part.type === "beat")
      .entries()) {
      if (!sliders || !INVITES_DRAG.test(caption)) continue;
      test(`${lesson} ${s + 1}.${b + 1}`, async ({ page }) => {
        const lab = new Lab(page);
        await page.goto(`./#/${lesson}?scene=${s + 1}.${b + 1}`);
        await new Reader(page).waitForBeat(caption);
        const handle = page.locator("#stage [data-setting]").first();
        const inPane = page.getByRole("region", { name: "Experiment" }).getByRole("slider");
        const values = () =>
          inPane.evaluateAll((all) => all.map((one) => one.ariaValueText).join());
        // The phone starts where the laptop has left the handle, which saves simulating that value again.
        await handle.press("End");
        await settle(page);
        await expectLegibleCloseUps(page, "at the maximum on a laptop");
        await page.setViewportSize(SCREENS.phone);
        await expectLegibleCloseUps(page, "at the maximum on a phone");
        const [high, highValues] = [await thumbOf(handle), await values()];

        await handle.press("Home");
        await settle(page);
        await expectLegibleCloseUps(page, "at the minimum on a phone");
        const [low, lowValues] = [await thumbOf(handle), await values()];
        expect(lowValues).not.toBe(highValues);
        expect(Math.hypot(high.x - low.x, high.y - low.y)).toBeGreaterThan(MIN_TRAVEL);

        await dragWithMouse(page, low, {
          x: (low.x + 3 * high.x) / 4,
          y: (low.y + 3 * high.y) / 4,
        });
        await page.mouse.up();
        await expect.poll(values).not.toBe(lowValues);
        await settle(page);
        await expectLegibleCloseUps(page, "after a drag on a phone");
        await page.setViewportSize(SCREENS.laptop);
        await expectLegibleCloseUps(page, "after a drag on a laptop");
        expect(lab.consoleErrors).toEqual([]);
      });
    }
