/** Tests presenting a lecture that was prepared as a URL, using only the keys of a presentation remote. */
import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { pack } from "../src/ui/store/link.ts";
import { Lab } from "./pages/lab.ts";
import { LectureBuilder, LectureClicker } from "./pages/lecture.ts";
import { Reader } from "./pages/reader.ts";
import { axeViolations } from "./pages/scan.ts";
import { visit } from "./pages/visit.ts";

test.use({ viewport: { width: 1920, height: 1080 }, contextOptions: { reducedMotion: "reduce" } });

const timeOf = async (lab: Lab): Promise<number> => (await lab.state()).time;

async function present(lab: Lab, lesson: string, lines = "", query = ""): Promise<void> {
  const run = await pack(`scenario ${lesson}\n${lines}\n`);
  await visit(lab.page, `#/${lesson}?run=${run}&present=1&level=expert${query}`);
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
  await expect(page.getByRole("img", { name: /QR code for scene/ })).toHaveCount(8);
  await page.getByRole("link", { name: "Present these steps" }).click();
  await reader.waitForBeat("Alice saves Oslo, but Bob still ships her order to Rome.");
  await page.goto(`${page.url().replace("scene=1.1", "scene=5.4")}&caption.7.1=Look+at+n4`);
  // The URL changes before the lesson follows it, and a click in between would apply to the previous step.
  await reader.waitForBeat("The fix is to repair enough replicas before answering Bob.");
  await expect(page).toHaveURL(/\?scene=5\.4&present=1/);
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
  // The timer that fires again at 2.45 s would repeat a sentence, so the next stop is the election.
  await expect.poll(() => lab.state()).toMatchObject({ time: 3_007_811, playing: false });
});

test("clicks that are still queued when the presentation ends don't affect the next page", async ({
  page,
}) => {
  const reader = new Reader(page);
  await present(new Lab(page), "quorum");
  for (let clicks = 0; clicks < 9; clicks++) await page.keyboard.press("PageDown");
  await visit(page, "#/quorum?scene=2.2");
  const { time } = await reader.waitForBeat(
    "B responds with Oslo, which is newer, so Bob gets Oslo.",
  );
  expect(time).toBe(1_900_000);
});

test("a lecture from three lessons, a comparison, a recording, and a design is one link that a clicker leads through", async ({
  page,
  browser,
}) => {
  test.slow();
  const builder = new LectureBuilder(page);
  await page.goto("./#/teach/lectures");
  await page.getByLabel("Lecture title").fill("Replication");
  await builder.addLesson("quorum", [1, 7]);
  await builder.addLesson("raft-election", [1]);
  await builder.addLesson("cap", [2]);
  await builder.add("Recording", "MariaDB with Galera: One of three servers is cut off");
  await builder.add("Design", { index: 1 });
  for (const part of [3, 4]) await builder.setEnd(part, 2);
  await expect(page.getByRole("alert")).toHaveCount(0);

  const run = await pack("scenario cap\nat 3s partition n1 n2 c1 | n3 n4 n5 c2\nuntil 11s\n");
  await visit(page, `#/cap?run=${run}&beside=set:mode:AP&left=CP&right=AP`);
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("button", { name: "Add to a lecture" }).click();
  await page.getByRole("button", { name: "Move part 6 up" }).click();
  await page.keyboard.press("Enter");
  await page.reload();
  await expect(builder.parts.nth(3)).toContainText("Comparison · 4 stops");
  await expect(
    page.getByRole("heading", { name: /^About \d+ minutes$/, includeHidden: true }),
  ).toHaveAttribute("aria-busy", "false");
  expect(await axeViolations(page)).toEqual([]);

  // The lecture hall's computer has only the link.
  const hall = await browser.newPage({ reducedMotion: "reduce", serviceWorkers: "block" });
  const lab = new Lab(hall);
  const clicker = new LectureClicker(hall);
  await hall.goto(await page.getByLabel("Link to this lecture").inputValue());
  await expect(hall.getByRole("heading", { name: "Replication" })).toBeVisible();
  const forward = await clicker.pressUntil("PageDown", "end");
  const scenes = forward.map((step) => step.replace(/(?:\.\d+q*| @.*)$/, ""));
  expect([...new Set(scenes)]).toEqual(["1 1", "1 7", "2 1", "3 2", "4", "5", "6"]);
  const stops = forward.filter((step) => step.startsWith("4 @"));
  expect(stops).toEqual([
    expect.stringMatching(/^4 @0 /),
    expect.stringMatching(/^4 @3000000 A partition/),
    expect.stringMatching(/ AP: .*Linearizability/),
    expect.stringMatching(/ CP: .* refuses/),
    expect.stringMatching(/^4 @11000000 /),
  ]);
  const back = await clicker.pressUntil("PageUp", "start");
  const places = (steps: readonly string[]) => [
    ...new Set(steps.map((step) => step.split(" ", 2).join(" ").replace(/q+$/, "q"))),
  ];
  expect(places(back).toReversed()).toEqual(places(forward));
  expect(lab.consoleErrors).toEqual([]);
  await hall.close();
});

test("captions from a rehearsal stay in the draft, and the QR code shows them to the class", async ({
  page,
}) => {
  const builder = new LectureBuilder(page);
  await page.goto("./#/teach/lessons");
  await page.getByRole("button", { name: "New lesson" }).click();
  await expect(page).toHaveURL(/edit/);
  await visit(page, "#/teach/lectures");
  await builder.add("Lesson", { index: 1 });
  await builder.add(
    "Your run",
    `https://example.org/#/cap?run=${await pack("scenario cap\nat 1s crash n1\n")}`,
  );
  let code = "";
  for (const [part, caption] of ["Whose lesson?", "Who answers now?"].entries()) {
    await page.getByRole("button", { name: `Present from part ${part + 1}` }).click();
    await expect(page.getByRole("navigation", { name: "Lecture" })).toContainText(
      `Part ${part + 1}`,
    );
    await page.evaluate(() => window.netsplit.ready);
    if (part === 1) await clickUntil(new Lab(page), /crashed/);
    await page.keyboard.press("Shift+N");
    await page.getByLabel("Your caption").fill(caption);
    await page.keyboard.press("Enter");
    await page.keyboard.press("Shift+Q");
    if (part === 1)
      code = (await page.getByRole("link", { name: /QR code/ }).getAttribute("href"))!;
    await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    await page.getByRole("button", { name: "Back to the outline" }).click();
    await page.getByRole("button", { name: "Edit this lecture" }).click();
    await expect(builder.parts.nth(part)).toContainText(caption);
  }
  await expect(builder.parts.first()).toContainText("Custom lesson");
  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Save file" }).click(),
  ]);
  page.once("dialog", (dialog) => void dialog.accept());
  await page.getByRole("button", { name: "Delete" }).click();
  await expect(builder.parts).toHaveCount(0);
  await new Lab(page).drop("my.lecture.json", readFileSync(await saved.path(), "utf8"));
  await expect(builder.parts).toContainText(["Whose lesson?", "Who answers now?"]);
  await expect(page.getByRole("combobox", { name: "Draft" })).toHaveCount(0);
  await page.goto("about:blank");
  await page.goto(code);
  await expect(page.getByRole("region", { name: "Instructor’s captions" })).toContainText(
    "Who answers now?",
  );
  await visit(page, "#/quorum?scene=1.1&caption.1.1=Why+two%3F");
  await new Reader(page).waitForBeat("Instructor: Why two?");
  await page.keyboard.press("f");
  await page.keyboard.press("Shift+Q");
  await expect(page.getByRole("link", { name: /QR code/ })).toHaveAttribute(
    "href",
    /scene=1\.1&caption\.1\.1=Why\+two%3F$/,
  );

  await visit(page, "#/teach/questions");
  await page.getByRole("checkbox", { name: "Quorums: N, R, and W", exact: true }).check();
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: /GIFT/ }).click(),
  ]);
  const gift = readFileSync(await file.path(), "utf8");
  expect(gift).toContain("What will Bob get");
  expect(gift).not.toMatch(/\b[cn]\d\b/);
});
