/** Tests the timeline under an exercise. */
import { expect, test } from "@playwright/test";
import { Reader } from "./pages/reader.ts";

test("the messages that a move causes are marked, and a click on a mark catches one", async ({
  page,
}) => {
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/client-server?scene=2.exercise");
  const effects = page.getByRole("slider", { name: "Time" }).locator("[data-effect]");
  await reader.button("Message request: drop").click();
  await expect(reader.text).toContainText("You dropped Alice’s request to the box office.");
  await expect(effects).toHaveCount(2);
  await effects.first().click();
  await expect(reader.button("Message retry: drop")).toBeVisible();
  await effects.last().click();
  await expect(reader.button("Message response: drop")).toBeVisible();
  await reader.button("Try again").click();
  await expect(effects).toHaveCount(0);
});

test("the playhead keeps up with the clock", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/client-server?scene=2.exercise");
  const timeline = page.getByRole("slider", { name: "Time" });
  await new Reader(page).button("Play").click();
  await expect(timeline.locator("[data-break]"), "this timeline is to scale").toHaveCount(0);
  const errors = await timeline.evaluate(async (slider) => {
    const [from, to] = [Number(slider.ariaValueMin), Number(slider.ariaValueMax)];
    const found: number[] = [];
    while (found.length < 30) {
      await new Promise(requestAnimationFrame);
      const { left, width } = slider.getBoundingClientRect();
      const { right } = slider.querySelector("[data-playhead]")!.getBoundingClientRect();
      const clock = 1_000 * parseFloat(document.querySelector("[role=timer]")!.textContent);
      found.push(Math.abs(from + ((right - left) / width) * (to - from) - clock));
    }
    return found;
  });
  // The clock rounds to 10 ms.
  expect(Math.max(...errors)).toBeLessThan(10);
});
