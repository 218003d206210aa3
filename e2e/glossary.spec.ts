/** Tests that a glossary term in a lesson opens a definition next to it, at the learner's chosen explanation level. */
import { expect, test, type Page } from "@playwright/test";
import { terms } from "../src/lessons/glossary/terms.ts";

const BEAT = "#/pbft?scene=2.1";
const { expert } = terms.find(({ id }) => id === "byzantine-fault")!;

async function open(page: Page) {
  await page.goto(`./${BEAT}`);
  const term = page.getByRole("button", { name: "Byzantine", exact: true }).first();
  await expect(term).toBeVisible();
  await expect(page.locator("aside [aria-busy=true]")).toHaveCount(0);
  return { term, popover: page.locator("[data-definition]:popover-open") };
}

test("a click opens the definition and stays in the lesson @fast", async ({ page }) => {
  const { term, popover } = await open(page);
  await term.click();
  await expect(popover).toContainText(expert);
  await popover.getByText(expert).click();
  await expect(popover).toBeVisible();
  expect(new URL(page.url()).hash).toBe(BEAT);
  await page.getByRole("heading", { level: 2 }).click();
  await expect(popover).toHaveCount(0);
});

test("the definition follows the reader's level, also in the teaching notes", async ({ page }) => {
  const leader = terms.find(({ id }) => id === "leader")!;
  await page.goto("./#/leader-election/sheet");
  await page.getByRole("button", { name: "leaders", exact: true }).first().click();
  const popover = page.locator("[data-definition]:popover-open");
  await expect(popover).toContainText(leader.expert);
  // The E key cycles through the explanation levels: Student, Expert, and “Like I'm five.”
  await page.keyboard.press("e");
  await page.keyboard.press("e");
  await expect(popover).toContainText(leader.eli5);
});

test("Space and the arrow keys don't move the lesson while a definition is open", async ({
  page,
}) => {
  const { term, popover } = await open(page);
  await term.focus();
  for (const key of ["Space", "ArrowRight", "ArrowLeft", "ArrowLeft"]) {
    await page.keyboard.press(key);
    await expect(popover).toContainText(expert);
  }
  await page.keyboard.press("Tab");
  await expect(popover.getByRole("link")).toBeFocused();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Escape");
  await expect(popover).toHaveCount(0);
  await expect(term).toBeFocused();
  expect(new URL(page.url()).hash).toBe(BEAT);
  await page.keyboard.press("ArrowRight");
  await expect.poll(() => new URL(page.url()).hash).not.toBe(BEAT);
});

test("in a presentation, Escape closes the definition before the explanation", async ({ page }) => {
  const { term, popover } = await open(page);
  await page.keyboard.press("f");
  await expect(term).toBeHidden();
  await page.keyboard.press("Shift+R");
  await term.click();
  await expect(popover).toContainText(expert);
  await page.keyboard.press("Escape");
  await expect(popover).toHaveCount(0);
  await expect(term).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(term).toBeHidden();
});

test("a definition that outgrows the room below its term moves above it", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  const { term, popover } = await open(page);
  // Move the term near the bottom of the screen, so that “Loading…” fits below it but the full definition doesn't.
  await term.evaluate((element) => {
    Object.assign(element.style, { position: "fixed", left: "20px", bottom: "80px" });
  });
  await term.click();
  await expect(popover.getByRole("link", { name: "In the glossary" })).toBeInViewport({ ratio: 1 });
  expect((await popover.boundingBox())!.y).toBeLessThan((await term.boundingBox())!.y);
});

test.describe("on a phone", () => {
  test.use({ hasTouch: true, viewport: { width: 360, height: 740 } });

  test("a tap opens the definition, and a tap elsewhere closes it", async ({ page }) => {
    const { term, popover } = await open(page);
    await term.tap();
    await expect(popover).toContainText(expert);
    await expect(popover).toBeInViewport({ ratio: 1 });
    await page.touchscreen.tap(3, 737);
    await expect(popover).toHaveCount(0);
  });
});

test.describe("without the offline cache", () => {
  test.use({ serviceWorkers: "block" });

  test("the popover says so if the glossary can't be loaded", async ({ page }) => {
    await page.route("**/assets/terms-*.js", (route) => route.abort());
    const { term, popover } = await open(page);
    await term.click();
    await expect(popover).toContainText("The glossary couldn’t be loaded.");
  });
});
