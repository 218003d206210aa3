import type { Page } from "@playwright/test";

/**
 * Turns the page's pixels on or off. Without a GPU, painting takes a fifth of a test's time, and a test that measures
 * positions doesn't need it. A transparent page has the same layout, and it still gets input.
 */
export async function setPainting(page: Page, isOn: boolean): Promise<void> {
  await page.evaluate(
    (opacity) => {
      document.documentElement.style.opacity = opacity;
    },
    isOn ? "" : "0",
  );
}
