/** Moves the handles that change only a picture, and not its run. `toys.ts` tests the others. */
import { expect, type Page } from "@playwright/test";
import { expectLegibleCloseUps } from "../pages/legibility.ts";

/** Measures the open beat's picture with each such handle at both ends of its range. */
export async function checkThumbs(page: Page, where: string): Promise<void> {
  const thumbs = page.locator("#stage [data-stops]:not([data-setting])");
  // A move can add a handle to the picture, or remove one.
  for (let i = 0; i < (await thumbs.count()); i++) {
    await thumbs.nth(i).focus();
    for (const key of ["End", "Home"]) {
      if (await thumbs.and(page.locator(":focus")).count()) await page.keyboard.press(key);
      await expectLegibleCloseUps(page, `${where} (handle ${i + 1} after ${key})`);
    }
    await expect(page.locator("#stage [data-illustration]").first()).not.toContainText(
      /NaN|undefined/,
    );
  }
}
