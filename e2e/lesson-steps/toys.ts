/** Drags the handle in each toy's picture, measures the picture at both ends of its range, and meets the toy's goals. */
import { expect, test, type Locator, type Page } from "@playwright/test";
import type { SceneLesson, ToyOutcome } from "../../src/sdk/teaching/scenes.ts";
import { numberOf } from "../../src/sim/parameter-range.ts";
import { centerOf, dragWithMouse } from "../pages/drag.ts";
import { expectLegibleCloseUps, SCREENS } from "../pages/legibility.ts";
import type { Reader } from "../pages/reader.ts";

/** A toy's caption tells the learner to drag if, and only if, its picture has a handle. */
const INVITES_DRAG = /\b(Drag|Pull|Stretch) /;
/** The least distance between a handle's two extremes, in CSS pixels. */
const MIN_TRAVEL = 40;

const thumbOf = (handle: Locator) => centerOf(handle.locator("circle").first());
const experimentOn = (page: Page) => page.getByRole("region", { name: "Experiment" });

/** Waits until the runs have the latest values. */
async function settle(page: Page): Promise<void> {
  await expect(experimentOn(page)).toHaveAttribute("aria-busy", "false");
}

/** Starts and ends on a laptop. */
async function expectHandleToWork(page: Page, handle: Locator): Promise<void> {
  const values = () =>
    experimentOn(page)
      .getByRole("slider")
      .evaluateAll((all) => all.map((one) => one.ariaValueText).join());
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

  await dragWithMouse(page, low, { x: (low.x + 3 * high.x) / 4, y: (low.y + 3 * high.y) / 4 });
  await page.mouse.up();
  await expect.poll(values).not.toBe(lowValues);
  await settle(page);
  await expectLegibleCloseUps(page, "after a drag on a phone");
  await page.setViewportSize(SCREENS.laptop);
  await expectLegibleCloseUps(page, "after a drag on a laptop");
}

/** Moves a slider to a value that is written as in a script. */
async function slideTo(slider: Locator, value: string): Promise<void> {
  const step = Number(await slider.getAttribute("data-step"));
  await slider.fill(String(Math.round(numberOf(value) / step)));
}

/** Enters each outcome's example in the open toy, and expects the page to report that outcome. */
export async function meetGoals(page: Page, outcomes: readonly ToyOutcome[]): Promise<void> {
  const goals = page.getByRole("region", { name: "Goals" });
  const enter = async (values: readonly string[]): Promise<void> => {
    for (const [i, value] of values.entries())
      await slideTo(experimentOn(page).getByRole("slider").nth(i), value);
    await settle(page);
  };
  // The first example may be where the sliders already are, so they move away from it first.
  await enter(outcomes[1]!.example);
  // The outcome that the toy opens with isn't a goal.
  const count = outcomes.length - 1;
  await expect(goals.getByRole("listitem")).toHaveCount(count);
  const listed = await goals.getByRole("listitem").allTextContents();
  for (const { goal, example } of outcomes) {
    await enter(example);
    await expect(goals.locator("[aria-current=true]")).toHaveText(
      listed.includes(goal) ? [goal] : [],
    );
  }
  await expect(goals).toContainText(`Goals: ${count} of ${count}`);
}

/** Tests every beat that has sliders. The page must have a laptop's size, and it has that size afterward. */
export async function checkToys(
  reader: Reader,
  id: string,
  { scenes }: SceneLesson,
): Promise<void> {
  const { page } = reader;
  for (const [s, { parts }] of scenes.entries())
    for (const [b, { caption, sliders, outcomes = [] }] of parts
      .filter((part) => part.type === "beat")
      .entries()) {
      if (!sliders) continue;
      await test.step(`the toy in beat ${s + 1}.${b + 1} can be dragged`, async () => {
        await reader.goTo(id, `${s + 1}.${b + 1}`);
        await reader.waitForBeat(caption);
        const handle = page.locator("#stage [data-setting]").first();
        await expect(handle, caption).toHaveCount(Number(INVITES_DRAG.test(caption)));
        if (INVITES_DRAG.test(caption)) await expectHandleToWork(page, handle);
        await meetGoals(page, outcomes);
      });
    }
}
