/**
 * Turns the page's pixels on and off. Without a GPU, painting is slow, and only screenshots and
 * contrast checks need it. A transparent page has the same layout, and it still gets input.
 */
import { test, type Page } from "@playwright/test";

/** Makes the pages that load from now on transparent, unless someone is watching the browser. */
export async function skipPainting(page: Page): Promise<void> {
  if (test.info().project.use.headless === false) return;
  await page.addInitScript(() => {
    if (window !== top) return;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync("html { opacity: 0 }");
    document.adoptedStyleSheets = [sheet];
  });
}

/** Returns the result of `look`, and paints the open page while it runs. */
export async function whilePainting<T>(page: Page, look: () => Promise<T>): Promise<T> {
  await page.evaluate(() => void (document.documentElement.style.opacity = "1"));
  const result = await look();
  await page.evaluate(() => void (document.documentElement.style.opacity = ""));
  return result;
}
