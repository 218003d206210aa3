import { expect, test } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { axeViolations, OVERLAY, PANELS } from "./pages/scan.ts";

test("the lab has no accessibility violations in any panel", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.goTo(6);
  await page.evaluate(() => window.netsplit.do("partition n1 n2 | n3 n4 n5"));
  await lab.goTo(9);
  await lab.inspect(lab.node("n1"));
  const scan = async (what: string, within?: string) => {
    expect(await axeViolations(page, within === undefined ? {} : { within }), what).toEqual([]);
  };
  await scan("inspector");
  await lab.moreTools();
  await scan("more tools");
  for (const tab of [
    "Faults",
    "Settings",
    "Checks",
    "Space",
    "Node state",
    "State machine",
    "Sequence",
  ]) {
    await lab.tab(tab).click();
    await scan(tab, PANELS);
  }
  for (const [button, dialog] of [
    ["Compare two runs", "Compare two runs"],
    ["Share", "Share this run"],
  ] as const) {
    await lab.button(button).click();
    await expect(page.getByRole("dialog")).toBeVisible();
    await scan(dialog, OVERLAY);
    await page.keyboard.press("Escape");
    await expect(page.getByRole("dialog")).toBeHidden();
  }
  await lab.button("Export").click();
  await scan("export", OVERLAY);
  await page.keyboard.press("Escape");
  await lab.goTo(7);
  await page.evaluate(() => window.netsplit.do("crash n2"));
  await lab.button("Branches (2)").click();
  await expect(page.getByRole("dialog")).toBeVisible();
  await scan("futures", OVERLAY);
  await page.getByRole("dialog").getByRole("button", { name: "Compare" }).click();
  await expect(page.getByRole("region", { name: "Two runs compared" })).toBeVisible();
  await scan("two runs");
  await lab.button("Stop comparing").first().click();
  await lab.openPanel("Faults");
  await page.getByRole("switch", { name: "Manual delivery" }).click();
  await expect(page.getByRole("list", { name: "Pending messages" })).toBeVisible();
  await scan("hold");
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog")).toBeVisible();
  await scan("keys", OVERLAY);
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+k");
  await expect(page.getByRole("dialog").getByRole("combobox")).toBeVisible();
  await scan("palette", OVERLAY);
});

test("a guarantee violation alert has no accessibility violations @fast", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.goTo(10);
  await page.evaluate(() => window.netsplit.do("rule one-vote-per-term off"));
  await page.keyboard.press("v");
  await lab.play();
  await expect(page.getByRole("alert").filter({ hasText: "Election Safety" })).toBeVisible({
    timeout: 20_000,
  });
  expect(await axeViolations(page)).toEqual([]);
});

test("nothing is drawn when nothing changes", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  await lab.goTo(4);
  await page.waitForTimeout(1_500);
  const draws = async () =>
    Number(await page.locator("canvas[data-draws]").getAttribute("data-draws"));
  const before = await draws();
  await page.waitForTimeout(1_000);
  expect(await draws()).toBe(before);
});

test("the page makes no third-party requests @fast", async ({ page, baseURL }) => {
  const requested: string[] = [];
  page.on("request", (request) => requested.push(request.url()));
  const lab = new Lab(page);
  await lab.open("raft-election");
  await lab.goTo(5);
  await lab.openView("State machine");
  await page.waitForTimeout(500);
  const origin = new URL(baseURL!).origin;
  expect(
    requested.filter(
      (url) => !url.startsWith(origin) && !url.startsWith("data:") && !url.startsWith("blob:"),
    ),
  ).toEqual([]);
});

test("with a keyboard, the canvas and log are one tab stop each, dialogs restore focus, and the palette opens panels", async ({
  page,
}) => {
  const lab = new Lab(page);
  const { keyboard } = page;
  await lab.open("cap");
  await page.evaluate(() => window.netsplit.do("at 3s partition n1 n2 | n3 n4 n5"));
  await lab.goTo(4);
  await expect(lab.node("n1")).toHaveAccessibleName(/holds x=.*on side 1 of the partition with B/);
  await lab.node("n1").focus();
  await keyboard.press("Shift+ArrowDown");
  await expect(page.locator("[data-link]:focus")).toHaveCount(1);
  await expect(lab.canvas.locator('[tabindex="0"]')).toHaveCount(1);
  await keyboard.press("Shift+ArrowUp");
  await keyboard.press("?");
  await page.getByLabel("Screen readers read").selectOption("only while paused");
  await keyboard.press("Escape");
  await expect(lab.node("n1")).toBeFocused();
  await keyboard.press("c");
  await expect(lab.node("n1")).toHaveAccessibleName(/down/);

  await lab.run("go to event log");
  const log = page.getByRole("region", { name: "Event log" });
  await log.focus();
  for (const key of ["ArrowDown", "ArrowDown", "ArrowRight"]) await keyboard.press(key);
  await expect(log.locator(":focus")).toHaveText("Why?");
  await keyboard.press("Tab");
  await expect(log.locator(":focus")).toHaveCount(0);
  await lab.run("go to checks");
  await expect(lab.tab("Checks")).toBeFocused();
});

test("in forced colors mode, the canvas uses the system background and stays visible", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.emulateMedia({ forcedColors: "active", colorScheme: "dark" });
  await lab.open("raft-election");
  await lab.goTo(6);
  const paintedFraction = () =>
    lab.canvas.locator("canvas").evaluate((canvas: HTMLCanvasElement) => {
      const { data } = canvas.getContext("2d")!.getImageData(0, 0, canvas.width, canvas.height);
      return data.filter((red, i) => i % 4 === 0 && red > 0).length / (data.length / 4);
    });
  await expect.poll(paintedFraction).toBeGreaterThan(0.02);
  expect(await paintedFraction()).toBeLessThan(0.5);
});
