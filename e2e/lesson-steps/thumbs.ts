/** Moves the handles that change only a picture, and not its run. `toys.ts` tests the others. */
import { expect, type Page } from "@playwright/test";
import { expectLegibleCloseUps } from "../pages/legibility.ts";

/** Returns the markup of the pictures on the stage, without their handles. */
function drawingsOn(page: Page): Promise<string> {
  return page.locator("#stage [data-illustration]").evaluateAll((pictures) =>
    pictures
      .map((picture) => {
        const copy = picture.cloneNode(true) as Element;
        for (const handle of copy.querySelectorAll("[data-stops]")) handle.remove();
        return copy.innerHTML;
      })
      .join(),
  );
}

/** Measures the open beat's picture with each such handle at both ends of its range. */
export async function checkThumbs(page: Page, where: string): Promise<void> {
  const thumbs = page.locator("#stage [data-stops]:not([data-setting])");
  // A move can add a handle to the picture, or remove one.
  for (let i = 0; i < (await thumbs.count()); i++) {
    await thumbs.nth(i).focus();
    const drawings = new Set([await drawingsOn(page)]);
    for (const key of ["End", "Home"]) {
      if (await thumbs.and(page.locator(":focus")).count()) await page.keyboard.press(key);
      await expectLegibleCloseUps(page, `${where} (handle ${i + 1} after ${key})`);
      drawings.add(await drawingsOn(page));
    }
    expect(drawings.size, `${where}: handle ${i + 1} must change the picture`).toBeGreaterThan(1);
    await expect(page.locator("#stage [data-illustration]").first()).not.toContainText(
      /NaN|undefined/,
    );
  }
}
