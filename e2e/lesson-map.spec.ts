/** Checks that the home page's map of all the lessons is readable and navigable. */
import { expect, test } from "@playwright/test";
import { LESSONS } from "./pages/lessons.ts";
import { axeViolations } from "./pages/scan.ts";

test("nothing overlaps, no title is cut off, and the arrow keys reach every lesson", async ({
  page,
}) => {
  await page.goto("./#/");
  await page.getByRole("radio", { name: "Map" }).check();
  const lessons = page.locator("[data-lesson]");
  await expect(lessons).toHaveCount(LESSONS.length);

  const boxes = await lessons.evaluateAll((all) =>
    all.map((one) => {
      const { left, top, right, bottom } = one.getBoundingClientRect();
      const title = one.querySelector("span")!;
      return { left, top, right, bottom, cut: title.scrollHeight - title.clientHeight };
    }),
  );
  for (const [i, a] of boxes.entries()) {
    expect(a.cut).toBeLessThanOrEqual(1);
    for (const b of boxes.slice(i + 1))
      expect(a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top).toBe(
        true,
      );
  }

  // Find every lesson on the map that the four arrow keys can reach, using a breadth-first search.
  const reached = await page.evaluate(() => {
    const at = () => (document.activeElement as HTMLElement).dataset["lesson"]!;
    const go = (id: string) =>
      document.querySelector<HTMLElement>(`[data-lesson="${id}"]`)!.focus();
    document.querySelector<HTMLElement>('[data-lesson][tabindex="0"]')!.focus();
    const found = new Set([at()]);
    for (const id of found)
      for (const key of ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"]) {
        go(id);
        document.activeElement!.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
        found.add(at());
      }
    return found.size;
  });
  expect(reached).toBe(LESSONS.length);
  // The focused lesson is scrolled into view.
  await expect(page.locator("[data-lesson]:focus")).toBeInViewport();

  expect(await axeViolations(page)).toEqual([]);
  const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  expect(wide).toBeLessThanOrEqual(0);
});
