import { expect, test } from "@playwright/test";

test("on a phone, the canvas stays in view while an experiment from the gallery runs", async ({
  page,
}) => {
  await page.goto("./#/sandbox");
  await page.getByRole("button", { name: "Examples" }).tap();
  await page.getByRole("link", { name: /^Product catalog with a cache/ }).tap();
  await page.getByRole("button", { name: "Crash the cache" }).tap();
  await page.getByRole("button", { name: "Replay with a fix" }).tap();
  await expect(page.getByText("The fix:")).toBeVisible();
  await expect(page.getByRole("group", { name: "Canvas", exact: true })).toBeInViewport({
    ratio: 0.9,
  });
});
