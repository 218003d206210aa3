/** Tests the illustrations that can take the canvas's place in a lab. `every-lesson.spec.ts` opens them. */
import { readFile } from "node:fs/promises";
import { expect, test, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { expectLegibleCloseUps } from "./pages/legibility.ts";
import { axeViolations } from "./pages/scan.ts";

async function openPicture(page: Page, lesson: string): Promise<Lab> {
  const lab = new Lab(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await lab.openPicture(lesson);
  return lab;
}

test("the picture and the network show the same run", async ({ page }) => {
  const lab = await openPicture(page, "two-generals");
  await expect(lab.node("g1")).toBeHidden();
  expect(await axeViolations(page)).toEqual([]);
  await lab.picture.getByRole("button", { name: "Cut Alice–Bob" }).click();
  await expect(lab.picture.getByRole("button", { name: "Heal Alice–Bob" })).toBeVisible();
  await lab.button("Show network").click();
  await expect(lab.picture.filter({ has: page.locator("[role=button]") })).toHaveCount(0);
  await expect(lab.link("g1", "g2")).toHaveAccessibleName("Link Alice to Bob, cut");
});

test("a right-click in the picture opens the node's menu", async ({ page }) => {
  const lab = await openPicture(page, "two-generals");
  await lab.picture.getByRole("button", { name: "Crash Bob" }).click({ button: "right" });
  await page
    .getByRole("menuitem", { name: /^Pause/ })
    .first()
    .click();
  await expect.poll(() => lab.statusOf("g2")).toBe("paused");
});

test("a child's lab opens with the picture, and its menu uses the story's words", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/two-generals/lab?level=five");
  await expect(lab.button("Show network")).toBeVisible();
  await lab.picture.locator('[data-subject="node g2"]').first().click({ button: "right" });
  await page.getByRole("menuitem", { name: "Freeze" }).click();
  await expect.poll(() => lab.statusOf("g2")).toBe("paused");
});

test("a line drawn on the picture partitions the network", async ({ page }) => {
  const lab = await openPicture(page, "cap");
  await lab.goTo(2);
  const centerOf = (id: string) => lab.centerOf(lab.picture.locator(`[data-subject="node ${id}"]`));
  const [left, right] = [await centerOf("n2"), await centerOf("n3")];
  const x = (left.x + right.x) / 2;
  await page.mouse.move(x, right.y);
  await page.mouse.down();
  await page.mouse.move(x, left.y, { steps: 8 });
  await expect(page.locator("[data-partition-layer] [data-apart=true]")).toHaveCount(4);
  await page.mouse.up();
  await expect(page.locator("[data-partition-layer] > *")).toHaveCount(0);
  await expect.poll(() => lab.script()).toContain("partition n1 n2 c1 | n3 n4 n5 c2");
  expect(lab.consoleErrors).toEqual([]);
});

test("the choice carries over to the next lab, unless it has no picture", async ({ page }) => {
  const lab = await openPicture(page, "two-generals");
  await page.evaluate(() => void (location.hash = "#/quorum/lab"));
  await expect(lab.picture).toHaveAttribute("data-illustration", "quorum/store");
  await page.evaluate(() => void (location.hash = "#/all-reduce/lab"));
  await lab.ready("all-reduce");
  await expect(page.locator("[data-node]").first()).toBeVisible();
  await expect(lab.button(/^Show (picture|network)/)).toHaveCount(0);
});

test.describe("on a small phone", () => {
  test.use({ viewport: { width: 360, height: 640 }, hasTouch: true });

  test("a tap crashes a node", async ({ page }) => {
    const lab = await openPicture(page, "two-generals");
    await expect(lab.button("Show network")).toBeInViewport({ ratio: 1 });
    await expectLegibleCloseUps(page, "on a small phone");
    await expect(lab.button("More tools")).toBeInViewport({ ratio: 0.99 });
    await lab.picture.getByRole("button", { name: "Crash Bob" }).tap();
    await expect.poll(() => lab.statusOf("g2")).toBe("crashed");
  });
});

test("an exported image shows the picture, without needing the page", async ({ page }) => {
  const lab = await openPicture(page, "saga");
  await lab.goTo(9);
  await lab.moreTools();
  await lab.button("Export").click();
  const download = page.waitForEvent("download");
  await lab.button(/^Image \(SVG\)/).click();
  const svg = await readFile(await (await download).path(), "utf8");
  expect(svg).toContain('data-illustration="saga/');
  expect(svg).toContain('href="data:image/svg+xml');
  expect(svg.match(/(var|light-dark|color-mix|color)\(.{20}|href="(?!data:|#)/g)).toBeNull();
});

test("recording a video switches to the network, which is what the video shows", async ({
  page,
}) => {
  const lab = await openPicture(page, "cap");
  await lab.moreTools();
  await lab.button("Record").click();
  await lab.button(/^WebM/).click();
  await expect(lab.button("Show picture")).toBeVisible();
  await expect(lab.button("Stop recording")).toBeVisible();
});

for (const [lesson, lastScenario] of [
  ["paxos", "paxos"],
  ["two-generals", "exactly-once"],
] as const)
  test(`the end of ${lesson} leads to the picture in its own lab`, async ({ page }) => {
    const lab = new Lab(page);
    await page.goto(`./#/${lesson}?scene=end`);
    await lab.ready(lastScenario);
    await lab.button("Break it yourself").click();
    await expect(lab.button("Show network")).toBeVisible();
    await expect(lab.picture).toHaveAttribute("data-illustration", new RegExp(`^${lesson}/`));
    await expect.poll(() => lab.script()).not.toMatch(/rule \S+ off|crash|cut|partition/);
    const back = page.getByRole("link", { name: "Lesson", exact: true });
    await expect(back).toHaveAttribute("href", `#/${lesson}?scene=end`);
  });

test("the Lab button continues an illustrated scene in the picture", async ({ page }) => {
  const lab = new Lab(page);
  await page.goto("./#/saga?scene=2.1");
  await expect(lab.picture).toBeVisible();
  await lab.button("Lab").click();
  await expect(lab.button("Show network")).toBeVisible();
});
