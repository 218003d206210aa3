/** Tests that the things around a lesson's picture stay out of each other's way. */
import { expect, test, type Locator } from "@playwright/test";
import { SCREENS } from "./pages/legibility.ts";
import { Reader, scenesOf } from "./pages/reader.ts";

test.use({ reducedMotion: "reduce" });

/** Returns the vertical distance between two elements, in CSS pixels. It's negative if they overlap. */
async function gapBetween(upper: Locator, lower: Locator): Promise<number> {
  const [above, below] = [(await upper.boundingBox())!, (await lower.boundingBox())!];
  return below.y - above.y - above.height;
}

test("titles, flags, hints, and the timeline each have their own room", async ({ page }) => {
  const reader = new Reader(page);
  const titles = page.locator("#stage figcaption");

  await test.step("a picture's title moves aside for a flag", async () => {
    await page.setViewportSize({ width: 960, height: 700 });
    await page.goto("./#/raft-reads?scene=1.2");
    await expect(page.locator("[data-violation]")).toBeVisible();
    const titleEnd = await titles.evaluate((title) => {
      const words = new Range();
      words.selectNodeContents(title);
      return words.getBoundingClientRect().right;
    });
    expect(titleEnd).toBeLessThan((await page.locator("[data-violation]").boundingBox())!.x);
  });

  const sharedTitle = page.locator("#stage > p");
  await test.step("two runs show their common title once, above both", async () => {
    await reader.goTo("raft-reads", "10.1");
    await expect(sharedTitle).toHaveText("Where’s the show?");
    await expect(titles).toHaveCount(2);
    await expect(titles.filter({ visible: true })).toHaveCount(0);
    expect(await gapBetween(sharedTitle, page.locator("[data-run=top]"))).toBeGreaterThanOrEqual(0);
    const pictures = page.locator("#stage [data-illustration]");
    await expect
      .poll(() => pictures.evaluateAll((all) => new Set(all.map((one) => one.clientHeight)).size))
      .toBe(1);
  });

  await test.step("on a phone, that title and the flag of one run both have room", async () => {
    await page.setViewportSize(SCREENS.phone);
    const flag = page.locator("[data-violation]");
    await expect(sharedTitle).toBeVisible();
    await expect(flag).toBeVisible();
    const picture = page.locator("[data-illustration]").first();
    await expect.poll(() => gapBetween(flag, picture)).toBeGreaterThanOrEqual(0);
    await page.setViewportSize(SCREENS.laptop);
  });

  await test.step("a flag that only an exercise raises doesn't cover a phone's header", async () => {
    await page.setViewportSize(SCREENS.phone);
    await reader.goTo("saga", "5.exercise");
    await expect(reader.text.getByRole("group", { name: "Tools" })).toBeAttached();
    await page.evaluate(() => window.netsplit.ready);
    await reader.solve(scenesOf("saga").scenes[4]!.turn!);
    await expect
      .poll(() => gapBetween(page.getByRole("banner"), page.locator("[data-violation]")))
      .toBeGreaterThanOrEqual(0);
    await page.setViewportSize(SCREENS.laptop);
  });

  await test.step("a move's pin fits between the hint and the timeline", async () => {
    const { hints, ends } = scenesOf("raft-reads").scenes[3]!.turn!;
    await reader.goTo("raft-reads", "4.exercise");
    await expect(reader.text.getByRole("group", { name: "Tools" })).toBeAttached();
    await page.evaluate(() => window.netsplit.ready);
    await reader.attempt(
      hints.find(({ type, tries }) => type !== "reject" && tries[0])!.tries[0]!,
      ends,
    );
    const hint = page.locator("main [data-outcome=failed]");
    const pin = page.locator("main [data-pin]").first();
    for (const screen of Object.values(SCREENS)) {
      await page.setViewportSize(screen);
      await expect.poll(() => gapBetween(hint, pin)).toBeGreaterThan(0);
      await expect
        .poll(() => gapBetween(page.getByRole("timer"), reader.button("Rewind")))
        .toBeGreaterThanOrEqual(6);
    }
  });
});
