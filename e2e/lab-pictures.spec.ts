/** Tests the illustrations that can take the canvas's place in a lab. */
import { existsSync } from "node:fs";
import { expect, test, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { expectLegibleCloseUps, SCREENS } from "./pages/legibility.ts";
import { LESSONS } from "./pages/lessons.ts";
import { axeViolations } from "./pages/scan.ts";

const ILLUSTRATED = LESSONS.filter((id) => existsSync(`src/ui/illustrations/${id}`));

/** The moments at which a picture is measured, in simulated seconds. A node crashes at 4 s. */
const MOMENTS = [3.37, 9.4, 20];

const picture = (page: Page) => page.locator("#stage > * [data-illustration]:visible");

async function openPicture(page: Page, lesson: string): Promise<Lab> {
  const lab = new Lab(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await lab.open(lesson);
  await lab.button("Show picture").click();
  await expect(picture(page)).toHaveCount(1);
  return lab;
}

const statusOf = async (lab: Lab, id: string) =>
  (await lab.state()).nodes.find((node) => node.id === id)?.status;

for (const lesson of ILLUSTRATED)
  test(`${lesson}: a click crashes a node, the picture shows it, and it stays legible`, async ({
    page,
  }) => {
    const lab = await openPicture(page, lesson);
    await lab.goTo(4);
    const target = picture(page)
      .getByRole("button", { name: /^Crash / })
      .first();
    const id = (await target.getAttribute("data-subject"))!.replace("node ", "");
    const withoutLabels = async () =>
      (await picture(page).innerHTML()).replaceAll(/aria-label="[^"]*"|<title>.*?<\/title>/g, "");
    const before = await withoutLabels();
    await target.press("Enter");
    await expect.poll(() => statusOf(lab, id)).toBe("crashed");
    await expect.poll(withoutLabels).not.toBe(before);
    for (const screen of ["laptop", "phone"] as const) {
      await page.setViewportSize(SCREENS[screen]);
      // The page changes its layout after the window has changed.
      await expect(lab.button("Present")).toHaveCount(screen === "laptop" ? 1 : 0);
      for (const seconds of MOMENTS) {
        await lab.goTo(seconds);
        await expect(picture(page)).toHaveCount(1);
        await expectLegibleCloseUps(page, `on a ${screen} at ${seconds} s`);
      }
    }
    await expect(picture(page).locator(`[data-subject="node ${id}"]`).first()).toHaveAccessibleName(
      /^Restart /,
    );
    expect(lab.consoleErrors).toEqual([]);
  });

test("the picture and the network show the same run", async ({ page }) => {
  const lab = await openPicture(page, "two-generals");
  await expect(lab.node("g1")).toBeHidden();
  expect(await axeViolations(page)).toEqual([]);
  await picture(page).getByRole("button", { name: "Cut Alice–Bob" }).click();
  await expect(picture(page).getByRole("button", { name: "Heal Alice–Bob" })).toBeVisible();
  await lab.button("Show network").click();
  await expect(picture(page).filter({ has: page.locator("[role=button]") })).toHaveCount(0);
  await expect(lab.link("g1", "g2")).toHaveAccessibleName("Link Alice to Bob, cut");
});

test("a right-click in the picture opens the node's menu", async ({ page }) => {
  const lab = await openPicture(page, "two-generals");
  await picture(page).getByRole("button", { name: "Crash Bob" }).click({ button: "right" });
  await page
    .getByRole("menuitem", { name: /^Pause/ })
    .first()
    .click();
  await expect.poll(() => statusOf(lab, "g2")).toBe("paused");
});

test("a line drawn on the picture partitions the network", async ({ page }) => {
  const lab = await openPicture(page, "cap");
  await lab.goTo(2);
  const centerOf = (id: string) =>
    lab.centerOf(picture(page).locator(`[data-subject="node ${id}"]`));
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
  await expect(picture(page)).toHaveAttribute("data-illustration", "quorum/store");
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
    await picture(page).getByRole("button", { name: "Crash Bob" }).tap();
    await expect.poll(() => statusOf(lab, "g2")).toBe("crashed");
  });
});
