/** The answers here are fixed, because `src/practice/stability.test.ts` keeps each seed's question the same. */
import { expect, test, type Locator, type Page } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { axeViolations } from "./pages/scan.ts";
import { visit } from "./pages/visit.ts";

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole("button", { name, exact: true });
const feedback = (page: Page): Locator => page.locator("[data-problem] p[role=status][data-right]");
const steps = (page: Page): Locator =>
  page.getByRole("list", { name: "Steps" }).getByRole("button");

async function open(page: Page, type: string, seed: number): Promise<void> {
  await visit(page, `#/practice/${type}?seed=${seed}`);
  await expect(page.locator(`[data-problem=${type}]`)).toContainText("Check");
}

async function check(page: Page, expected: RegExp): Promise<void> {
  await button(page, "Check").click();
  await expect(feedback(page)).toHaveText(expected);
}

/** Returns the point on a timeline that is just after an event of the cut problem. */
async function after(page: Page, event: string, [dx, dy]: readonly [number, number]) {
  const box = (await page.getByText(event, { exact: true }).boundingBox())!;
  return [box.x + box.width / 2 + dx, box.y + box.height / 2 + dy] as const;
}

test("a student solves six types of problems with a keyboard and a mouse", async ({ page }) => {
  const lab = new Lab(page);
  await open(page, "timestamps", 0);
  await page.getByRole("textbox", { name: /^Event a/ }).focus();
  // Event g should be 3, and events h and i carry that mistake forward.
  await page.keyboard.type("1\n1\n1\n2\n2\n2\n4\n5\n5");
  await check(page, /^Not quite\. At g, Quinn .* from 2 to 3\..* Score: 89%$/);
  await expect(feedback(page)).toBeFocused();

  // The run plays by itself, stops at its end, and starts over from there.
  const time = page.getByRole("slider", { name: "Time" });
  await expect(button(page, "Pause")).toBeVisible();
  await button(page, "Pause").click();
  await steps(page).last().click();
  await expect(lab.node("q")).toHaveAccessibleName(/counter 4/);
  await button(page, "Play").click();
  await expect(time).toHaveAttribute("aria-valuenow", "2350");
  // The first step is current so briefly that polling can miss it, so the page keeps a record.
  await steps(page)
    .first()
    .evaluate((step) =>
      new MutationObserver(() => {
        if (step.ariaCurrent === "step") step.toggleAttribute("data-was-current", true);
      }).observe(step, { attributeFilter: ["aria-current"] }),
    );
  await button(page, "Play").click();
  await expect(steps(page).first()).toHaveAttribute("data-was-current");
  await button(page, "Pause").click();
  await page.getByRole("radio", { name: "Solution" }).check();
  await expect(page.getByRole("textbox", { name: /^Event g/ })).toHaveValue("3");
  expect(await axeViolations(page)).toEqual([]);

  await open(page, "concurrency", 1);
  for (const id of "ceg") await button(page, new RegExp(`^Event ${id}`)).press("Space");
  await check(page, /^Right\./);

  await open(page, "consistent-cut", 1);
  await page.mouse.move(...(await after(page, "k", [24, 0])));
  await page.mouse.down();
  await page.mouse.move(...(await after(page, "a", [24, 0])));
  await page.mouse.up();
  for (let i = 0; i < 3; i++)
    await page.getByRole("slider", { name: "Cut at Bank C" }).press("ArrowRight");
  await check(page, /^Right\./);

  await open(page, "causal-delivery", 1);
  for (const id of ["m1", "m5", "m4", "m3"]) await button(page, new RegExp(`^${id}`)).click();
  await check(page, /^Right\./);

  await open(page, "linearizability", 3);
  await page.getByRole("radio", { name: "Linearizable" }).check();
  // The worked solution puts the two overlapping reads the other way around.
  for (const start of [850, 514, 1336, 1654, 1347, 2278])
    await button(page, new RegExp(`from ${start} `)).click();
  await check(page, /^Right\./);

  await open(page, "serializability", 1);
  for (const name of ["Alice", "Carol"]) await button(page, `Edge from ${name} to Bob`).click();
  await page.getByRole("radio", { name: "Yes" }).check();
  for (const name of ["Alice", "Carol", "Bob"]) await button(page, name).click();
  expect(await axeViolations(page, { within: "[data-problem]" })).toEqual([]);
  await check(page, /^Right\./);

  await button(page, "Next problem").click();
  await expect(page).toHaveURL(/practice\/(?!serializability)[\w-]+\?seed=\d+/);
  await visit(page, "#/practice/timestamp");
  await page.reload();
  await expect(page.getByRole("alert")).toContainText("no type of problem called “timestamp.”");
  await expect(page.getByRole("link", { name: /^Timestamp.*0 of your last 1/ })).toBeVisible();
  await expect(page.getByRole("link", { name: /^Deliver.*1 of your last 1/ })).toBeVisible();
  expect(lab.consoleErrors).toEqual([]);
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

  test("a student works a problem at the end of a lesson, and then draws a cut", async ({
    page,
  }) => {
    const lab = new Lab(page);
    const requests: string[] = [];
    page.on("request", (request) => requests.push(request.url()));
    await visit(page, "#/lamport-clocks?scene=end");
    const card = button(page, /^Timestamp the events/);
    await expect(card).toBeVisible();
    expect(requests.join()).not.toContain("practice.worker");
    await card.tap();
    const dialog = page.getByRole("dialog");
    await expect(dialog).toContainText("Give each event its Lamport timestamp.");
    await dialog.getByRole("textbox").first().fill("1");
    // The lesson's own shortcuts must not act behind the dialog.
    await page.keyboard.press("ArrowLeft");
    await check(page, /^Not quite\. Some events have no timestamp\./);
    await steps(page).last().scrollIntoViewIfNeeded();
    await expect(dialog.getByRole("button", { name: "Pause" })).toBeVisible();
    await expect(page).toHaveURL(/scene=end/);

    await open(page, "consistent-cut", 1);
    for (const event of "akj") {
      await page
        .getByText(event, { exact: true })
        .evaluate((element) => element.scrollIntoView({ block: "center" }));
      await page.touchscreen.tap(...(await after(page, event, [0, 22])));
    }
    await check(page, /^Right\./);

    expect((await page.getByRole("banner").boundingBox())!.height).toBeLessThan(60);
    await button(page, "More").tap();
    await page.getByRole("link", { name: "Consistency checker" }).tap();
    await expect(page).toHaveURL(/check/);
    expect(lab.consoleErrors).toEqual([]);
  });
});
