/** Tests presenting a lecture that was prepared as a URL, using only the keys of a presentation remote. */
import { expect, test } from "@playwright/test";
import { pack } from "../src/ui/store/link.ts";
import { Lab } from "./pages/lab.ts";
import { Reader } from "./pages/reader.ts";

test.use({ viewport: { width: 1920, height: 1080 }, contextOptions: { reducedMotion: "reduce" } });

const timeOf = async (lab: Lab): Promise<number> => (await lab.state()).time;

async function present(lab: Lab, lesson: string, lines = "", query = ""): Promise<void> {
  const run = await pack(`scenario ${lesson}\n${lines}\n`);
  await lab.page.goto(`./#/${lesson}?run=${run}&present=1&level=expert${query}`);
  await expect(lab.page.locator("[data-node]").first()).toBeAttached();
}

/** Presses Page Down, as a presentation remote does, until the caption matches `expected`. */
async function clickUntil(lab: Lab, expected: RegExp): Promise<void> {
  for (let clicks = 0; clicks < 20; clicks++) {
    const before = await timeOf(lab);
    await lab.page.keyboard.press("PageDown");
    await expect.poll(() => timeOf(lab)).toBeGreaterThan(before);
    await expect(lab.page.getByRole("main")).toHaveAttribute("aria-busy", "false");
    if (expected.test(await lab.caption.locator("p").first().innerText())) return;
  }
  throw new Error(`no stop says ${expected}`);
}

test("in an election under a partition, a reload keeps the current stop, the custom caption, and the upcoming stops", async ({
  page,
}) => {
  const lab = new Lab(page);
  await present(lab, "raft-election", "seed 7\nat 6s partition n1 n2 | n3 n4 | n5\nat 12s heal");
  await clickUntil(lab, /won term/);
  const elected = await timeOf(lab);
  await page.keyboard.press("Shift+N");
  await page.getByLabel("Your caption").fill("Who voted, and why?");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/caption\.\d+=Who/);
  await page.reload();
  await expect(lab.caption).toHaveText("Who voted, and why?");
  await clickUntil(lab, /partition/);
  await page.keyboard.press("PageUp");
  await expect.poll(() => timeOf(lab)).toBe(elected);
  await clickUntil(lab, /won term/);
  expect(await timeOf(lab)).toBeGreaterThan(12_000_000);
  expect(lab.consoleErrors).toEqual([]);
});

test("Figure 8 can be presented up to the violated guarantee", async ({ page }) => {
  const lab = new Lab(page);
  await present(lab, "raft-replication");
  await page.keyboard.press("8");
  await expect(lab.toast).toContainText("Figure 8");
  await clickUntil(lab, /Guarantee violated/);
  await expect(page.getByRole("alert")).toContainText("Leader Completeness");
});

test("a click plays to the next stop, and a double spend pauses a run that's playing freely", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await present(lab, "blockchain", "seed 4\nset share 30%\nset confirmations 1\nuntil 4.6s");
  await page.keyboard.press("PageDown");
  await expect.poll(() => lab.state()).toMatchObject({ time: 4_747_552, playing: false });
  await page.keyboard.press("Space");
  await expect(page.getByRole("alert")).toContainText(/coin 1/i);
  expect((await lab.state()).playing).toBe(false);
});

test("a CP and AP comparison stops at AP's stale read, survives a reload, and can be shared with the class", async ({
  page,
}) => {
  const lab = new Lab(page);
  const comparisonQuery = "&beside=set:mode:AP&left=CP&right=AP";
  await present(lab, "cap", "at 3s partition n1 n2 c1 | n3 n4 n5 c2", comparisonQuery);
  await expect(
    page.getByRole("region", { name: "AP", exact: true }).locator("[data-node]").first(),
  ).toBeAttached();
  await clickUntil(lab, /^AP: .*Linearizability/);
  await page.keyboard.press("Shift+N");
  const link = page.getByLabel("Link to this presentation");
  await expect(link).toHaveValue(/beside/);
  await expect(page).toHaveURL(await link.inputValue());
  await page.reload();
  await expect(page.getByRole("alert")).toContainText(/^AP: /);
  await expect(page.getByLabel("Metrics")).toHaveCount(2);
  await page.keyboard.press("Shift+Q");
  const code = page.getByRole("img", { name: /QR code/ });
  await expect(code).toBeVisible();
  await page.keyboard.press("PageDown");
  await expect(code).toHaveCount(0);
  expect(lab.consoleErrors).toEqual([]);
});

test("the steps in the teaching notes play in order to the end of the lesson", async ({ page }) => {
  const reader = new Reader(page);
  await page.goto("./#/quorum/sheet");
  await expect(page.getByRole("img", { name: /QR code for scene/ })).toHaveCount(7);
  await page.getByRole("link", { name: "Present these steps" }).click();
  await reader.waitForBeat("Replica A stores Oslo and sends it to B and C.");
  await page.goto(`${page.url().replace("scene=1.1", "scene=5.3")}&caption.7.1=Look+at+n4`);
  await expect(page).toHaveURL(/\?scene=5\.3&present=1/);
  await page.keyboard.press("F5");
  // The teaching notes leave scene 6 as homework, so the presentation skips to scene 7.
  await page.keyboard.press("PageDown");
  await reader.waitForBeat("Look at n4");
  for (let clicks = 0; clicks < 4; clicks++) await page.keyboard.press("PageDown");
  await expect(page).toHaveURL(/scene=end/);
  await page.reload();
  await expect(page.getByRole("heading", { name: "Key takeaways" })).toBeVisible();
  await expect(page.getByRole("banner")).toHaveCount(0);
});

test("a preset waits for a click, and neither a text field nor a blank screen loses the next stop", async ({
  page,
}) => {
  const lab = new Lab(page);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await present(lab, "raft-replication");
  await page.keyboard.press("8");
  await expect(lab.toast).toContainText("Figure 8");
  expect(await lab.state()).toMatchObject({ time: 0, playing: false });
  await lab.goTo(1.6);
  await page.getByRole("combobox", { name: "Speed" }).press("PageDown");
  await page.locator("#stage").press("b");
  await expect(page.getByText("The screen is blank")).toBeAttached();
  await page.keyboard.press("b");
  await expect.poll(() => lab.state()).toMatchObject({ time: 2_450_000, playing: false });
});

test("clicks that are still queued when the presentation ends don't affect the next page", async ({
  page,
}) => {
  const reader = new Reader(page);
  await present(new Lab(page), "quorum");
  for (let clicks = 0; clicks < 9; clicks++) await page.keyboard.press("PageDown");
  await page.goto("./#/quorum?scene=2.2");
  const { time } = await reader.waitForBeat(
    "B responds with Oslo, which is newer, so Bob gets Oslo.",
  );
  expect(time).toBe(1_900_000);
});
