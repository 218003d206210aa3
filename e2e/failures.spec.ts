/** Tests how the page handles network failures, worker crashes, and very long runs. */
import { expect, test } from "@playwright/test";
import { pack } from "../src/ui/store/link.ts";
import { Lab } from "./pages/lab.ts";

test("a panel that fails to load shows an error in its place, and loads with the same run once the server is back", async ({
  page,
  context,
}) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.moreTools();
  await expect(lab.tab("Space")).toBeVisible();
  await context.setOffline(true);
  await page.keyboard.press("?");
  await page.getByRole("alert").getByRole("button", { name: "Close" }).click();
  await lab.tab("Space").click();
  const failure = page.getByRole("tabpanel", { name: /^Space/ }).getByRole("alert");
  await failure.getByRole("button", { name: "Try again" }).click();
  await expect(failure).toContainText("still offline");
  await page.evaluate(() => window.netsplit.do("at 2s crash n1"));
  await lab.goTo(5);
  const { hash } = await lab.state();
  await context.setOffline(false);
  await expect(
    page
      .getByRole("tabpanel", { name: /^Space/ })
      .locator("canvas")
      .first(),
  ).toBeVisible();
  await expect.poll(async () => (await lab.state()).hash).toBe(hash);
});

for (const file of ["canvas", "lesson", "scenario"])
  test(`a lesson without its file “${file}” offers to try again`, async ({ page, context }) => {
    const lab = new Lab(page);
    let isReplaced = false;
    let isBack = false;
    page.on("request", (request) => (isBack ||= isReplaced && request.isNavigationRequest()));
    await context.route(`**/assets/${file}-*.js`, (route) =>
      isBack ? route.continue() : route.abort(),
    );
    await page.goto("./#/mutual-exclusion?scene=1.1");
    // Every part of the page that needs the file shows its own error, and they appear one after another.
    const errors = page.getByRole("alert").filter({ hasText: /couldn’t (load|be loaded)/i });
    await expect(errors.first()).toBeVisible();
    // The file stays lost until the reload, as if a release had replaced it.
    isReplaced = true;
    await errors.first().getByRole("button", { name: "Try again" }).click();
    await expect(lab.node("c2")).toBeAttached();
    await expect(errors).toHaveCount(0);
  });

test("a day-long run shows its progress, can be stopped, and doesn't block opening another lesson", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.goto(`./#/swim?run=${await pack("scenario swim\nuntil 86400s\n")}`);
  await lab.button("Stop").click();
  await expect(page.getByText(/^Stopped at/)).toBeVisible();
  await page.evaluate(() => void window.netsplit.seek(86_400_000_000));
  await expect(page.getByRole("progressbar", { name: "Replay progress" })).toBeVisible();
  await lab.open("cap");
  expect(lab.consoleErrors).toEqual([]);
});

test("a crashed worker is replaced, and the run keeps its position", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  await page.evaluate(() => window.netsplit.do("at 2s crash n1"));
  await lab.goTo(5);
  const { hash } = await lab.state();
  const worker = page.workers().find((candidate) => candidate.url().includes("simulation"))!;
  await worker.evaluate(() => setTimeout(() => reportError(new Error("out of order")), 100));
  await expect(page.getByText("It restarted")).toBeVisible();
  expect((await lab.state()).hash).toBe(hash);
  await lab.goTo(6);
});

test("an iframe whose sandbox is too strict says which permissions it needs", async ({
  page,
  baseURL,
}) => {
  await page.goto("./licenses.txt");
  await expect(page.locator("body")).toContainText(/tinyqueue[^]*\nvite [^]*xstate/);
  await page.setContent(`<iframe sandbox="allow-scripts" src="${baseURL}#/cap?embed=1"></iframe>`);
  await expect(page.frameLocator("iframe").getByText("allow-same-origin")).toBeVisible();
});
