/** Tests “Find a way to break my design.” */
import { expect, test } from "@playwright/test";
import { Lab } from "./pages/lab.ts";

/** The search competes with other tests for the CPU. */
const LONG_TIMEOUT = { timeout: 60_000 };

test("the search loses a write, plays that run, and stops finding it after the fix", async ({
  page,
}) => {
  test.slow();
  const lab = new Lab(page);
  await page.goto("./#/sandbox");
  await lab.ready("sandbox");
  await page.evaluate(() => window.netsplit.do("set users.rate 20; set users.writes 50%"));
  const saved = () => page.evaluate(() => localStorage.getItem("netsplit.design.own"));
  await expect.poll(saved).toContain("writes=50%");
  const before = await saved();
  const primary = async () => (await lab.state()).nodes.find(({ id }) => id === "db.1")?.status;

  const search = page.getByRole("region", { name: "Break my design" });
  await search.getByRole("button", { name: "Find a way to break my design" }).click();
  await expect(search).toContainText("One fault breaks it", LONG_TIMEOUT);
  await expect(search).toContainText(
    /the primary \(.*\) crashes.*No confirmed write is lost.*\d+ lost write/,
  );
  await expect(search.getByRole("link", { name: /^Lesson: Primary/ })).toBeVisible();
  await expect.poll(primary, LONG_TIMEOUT).toBe("crashed");
  expect(await saved()).toBe(before);

  await page.getByRole("button", { name: /^Undo/ }).first().click();
  await expect.poll(primary).toBe("up");

  await search.getByRole("button", { name: "Find another way" }).click();
  await expect(search).toContainText("At least 90% of requests succeed", LONG_TIMEOUT);
  await expect(search).toContainText(/crashes and stays down.*% failed/, LONG_TIMEOUT);

  await page.evaluate(() => window.netsplit.do("set db.replication sync"));
  await search.getByText("Goals to break").click();
  await search.getByRole("checkbox", { name: /90%/ }).uncheck();
  await search.getByRole("checkbox", { name: /recovers/ }).uncheck();
  await search.getByRole("button", { name: "Try to break it again" }).click();
  await expect(search).toContainText(/Trying (two|three) faults/, LONG_TIMEOUT);
  await search.getByRole("button", { name: "Stop searching" }).click();
  await expect(search).toContainText(
    /No confirmed write is lost.*One at a time: (\d+) of \1 faults.*This isn’t a proof/,
  );
  expect(lab.consoleErrors).toEqual([]);
});

test("an edit that arrives while the result is opening stays in the design", async ({ page }) => {
  const lab = new Lab(page);
  await page.goto("./#/sandbox");
  await lab.ready("sandbox");
  const search = page.getByRole("region", { name: "Break my design" });
  await search.evaluate((region) => {
    new MutationObserver((_, observer) => {
      if (!region.textContent.includes("One fault breaks it")) return;
      observer.disconnect();
      void window.netsplit.do("set db.replication sync");
    }).observe(region, { childList: true, subtree: true });
  });
  await search.getByRole("button", { name: "Find a way to break my design" }).click();
  await expect(search).toContainText("One fault breaks it", LONG_TIMEOUT);
  await page.evaluate(() => window.netsplit.ready);
  await expect(search.getByRole("button", { name: "Try to break it again" })).toBeVisible();
  await expect
    .poll(() => page.evaluate(() => localStorage.getItem("netsplit.design.own")))
    .toContain("replication=sync");
});
