import { expect, test, type Page } from "@playwright/test";
import { scenesOf } from "./pages/reader.ts";
import { visit } from "./pages/visit.ts";

const pictures = (page: Page) => page.getByRole("img", { name: /^The canvas after step/ });
const picture = (page: Page, step: string) =>
  page.getByRole("img", { name: `The canvas after step ${step}`, exact: true });

async function waitForPictures(page: Page, version: string): Promise<void> {
  await expect(page.getByText(`${version} · `)).toBeVisible();
  await expect(page.getByRole("button", { name: "Print" })).toBeEnabled({ timeout: 90_000 });
}

test("a handout shows each question's moment, and only the instructor's shows what follows", async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: "dark" });
  await visit(page, "#/teach/handouts");
  await page.getByRole("link", { name: "The CAP theorem" }).click();
  await waitForPictures(page, "Handout");
  // At the question, Bob's read is still on its way. The next step shows that it's stale.
  await expect(picture(page, "2.2")).toContainText("partition");
  await expect(picture(page, "2.2")).not.toContainText("stale");
  await expect(picture(page, "2.3")).toHaveCount(0);
  await expect(picture(page, "1.2")).toContainText("Meet at Park!");
  // A step shows the canvas, or else close-ups in its place.
  for (const one of await pictures(page).all()) {
    const canvas = one.locator("[data-canvas] > svg", { hasText: "Alice" });
    const instead = one.locator(":is([data-close-up], [data-illustration]):not([data-board] *)");
    await expect(canvas.or(instead).first()).toBeAttached();
  }
  const stage = picture(page, "2.2").locator("[inert] > div");
  await expect(stage).toHaveCSS("background-color", "rgb(255, 255, 255)");

  const text = (await page.locator("main").textContent())!;
  const afterQuestions = scenesOf("cap").scenes.flatMap(({ parts }) => {
    const asked = parts.findIndex(({ type }) => type === "question");
    return asked < 0
      ? []
      : parts.slice(asked).flatMap((part) => (part.type === "beat" ? part.caption : []));
  });
  expect(afterQuestions.filter((caption) => text.includes(caption))).toEqual([]);
  await expect(page.locator("main :is([data-answer], [data-right])")).toHaveCount(0);

  await page.getByRole("switch", { name: "Include answers" }).click();
  await waitForPictures(page, "Teaching notes");
  for (const caption of afterQuestions) await expect(page.locator("main")).toContainText(caption);
  await expect(picture(page, "2.3")).toContainText("stale");
  await expect(picture(page, "3.4").locator("[data-illustration]")).toHaveCount(2);
  await expect(picture(page, "3.4")).toContainText("Zoo (stale)");
});

test("a handout's picture includes the board beside the canvas", async ({ page }) => {
  await visit(page, "#/teach/handouts");
  await page.getByRole("link", { name: scenesOf("clock-synchronization").title }).click();
  await waitForPictures(page, "Handout");
  await expect(picture(page, "1.1")).toContainText("wrong is each clock?");
});
