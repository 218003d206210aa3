/**
 * Tests how final challenges are played. `every-lesson.spec.ts` wins them, and every plan of every challenge is
 * tested without a browser.
 */
import { globSync } from "node:fs";
import { basename, dirname } from "node:path";
import { expect, test, type Page } from "@playwright/test";
import {
  MIN_WINDOW_WIDTH,
  minWindowHeight,
} from "../src/ui/features/final-challenge/plan-placement.ts";
import { readFinalChallengeFile } from "../tools/vite/lessons.ts";
import { swipe } from "./pages/drag.ts";
import {
  challengeFileOf,
  choose,
  openUnlocked,
  option,
  verdictOf,
} from "./pages/final-challenge.ts";
import { SCREENS } from "./pages/legibility.ts";
import { Reader } from "./pages/reader.ts";
import { axeViolations } from "./pages/scan.ts";

test("each cleared round unlocks the next one, and the plan has to pass them all", async ({
  page,
}) => {
  const reader = new Reader(page);
  const round = (n: number) => page.getByRole("button", { name: new RegExp(`^Round ${n}`) });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/quorum?scene=final");
  await expect(reader.text).toContainText("Drag the read bar");
  await expect(round(2)).toBeDisabled();
  await expect(page.getByRole("list", { name: "To pass round" })).toHaveCount(1);
  await expect(option(page, "Write quorum (W)", "1")).toHaveCount(0);
  await expect(reader.text).not.toContainText("Your score");

  // This plan would fail round 2, which isn't played yet.
  await option(page, "Read quorum (R)", "5").check();
  await reader.button("Run my plan").click();
  await expect(verdictOf(page)).toContainText(/Round 1 cleared!.*both quorums/);
  await expect(reader.button("Next round")).toBeFocused();
  expect(await axeViolations(page)).toEqual([]);

  // Trying something else first doesn't take the win away.
  await option(page, "Read quorum (R)", "2").check();
  await expect(round(3)).toBeDisabled();
  await round(2).click();
  await expect(reader.text).toContainText("Drag the write bar");
  await expect(verdictOf(page)).toContainText("Round 2: A replica is down. New control: Write");
  await expect(page.getByRole("list", { name: "To pass round" })).toHaveCount(2);

  // A plan that breaks a cleared round goes back to it.
  await reader.button("Run my plan").click();
  await expect(verdictOf(page)).toContainText("No replica was in both quorums");
  await expect(round(1)).toHaveAttribute("aria-current");
  await option(page, "Write quorum (W)", "4").check();
  await reader.button("Run my plan").click();
  for (const cleared of [2, 3]) {
    await expect(verdictOf(page)).toContainText(`Round ${cleared} cleared!`);
    // A replay that starts on an earlier round ends on the one that the result is about.
    await round(1).click();
    await expect(round(1)).toHaveAttribute("aria-current");
    await reader.button("Watch again").click();
    await expect(round(cleared)).toHaveAttribute("aria-current");
    await reader.button("Next round").click();
    await reader.button("Run my plan").click();
  }
  await expect(verdictOf(page)).toContainText("Gold!");

  // A learner who has a medal doesn't have to unlock the rounds again.
  await page.reload();
  await expect(round(4)).toBeEnabled();

  // Resetting progress, here from another tab, locks them again.
  await reader.button("Back to summary").click();
  const other = await page.context().newPage();
  await other.goto(page.url());
  await other.evaluate(() => localStorage.removeItem("netsplit.progress"));
  await reader.button("Take the final challenge").click();
  await expect(round(2)).toBeDisabled();
});

test("a learner who comes back continues after the round that they cleared", async ({ page }) => {
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/quorum?scene=final");
  await option(page, "Read quorum (R)", "5").check();
  await reader.button("Run my plan").click();
  await expect(verdictOf(page)).toContainText("Round 1 cleared!");
  await page.reload();
  await expect(page.getByRole("button", { name: /^Round 2/ })).toHaveAttribute("aria-current");
  await expect(page.getByRole("button", { name: /^Round 3/ })).toBeDisabled();
  await expect(option(page, "Read quorum (R)", "5")).toBeChecked();
});

test("a shortcut that removes the focused control moves the focus to the main button", async ({
  page,
}) => {
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/quorum?scene=final");
  await expect(verdictOf(page)).toHaveAttribute("aria-busy", "false");
  await reader.button("Unlock all rounds").press("PageDown");
  await expect(reader.button("Edit plan")).toBeFocused();
});

/** Delays the download of the final challenge's code, and returns a function that lets it finish. */
async function holdChallengeCode(page: Page): Promise<() => void> {
  const code = Promise.withResolvers<void>();
  await page.route("**/assets/challenge-player-*.js", (route) =>
    code.promise.then(() => route.continue()),
  );
  return code.resolve;
}

test("switching to the child's story while a challenge loads doesn't open it", async ({ page }) => {
  const reader = new Reader(page);
  const release = await holdChallengeCode(page);
  await page.goto("./#/quorum?scene=end");
  await reader.button("Take the final challenge").click();
  await reader.setLevel("Like I’m five");
  await expect(reader.button("Take the final challenge")).toHaveCount(0);
  release();
  await page.evaluate(() => window.netsplit.ready);
  await expect(page.getByRole("region", { name: "Your stars" })).toBeVisible();
  await expect(reader.button("Run my plan")).toHaveCount(0);
});

test("a link to a challenge shows no other step's text while it loads", async ({ page }) => {
  const reader = new Reader(page);
  const release = await holdChallengeCode(page);
  await page.goto("./#/quorum?scene=4.exercise");
  await expect(reader.button("Back to lesson")).toBeVisible();
  await page.evaluate(() => void (location.hash = "#/quorum?scene=final"));
  await expect(reader.text).toHaveText("Loading…");
  await expect(page.locator("main [role=status][aria-busy]")).toBeEmpty();
  release();
  await expect(reader.button("Run my plan")).toBeVisible();
  await expect(page).toHaveURL(/scene=final$/);
});

/** A picture on a shorter stage would be too small to plan in, in CSS pixels. */
const MIN_STAGE_HEIGHT = 470;
const heightFor = (lesson: string): number =>
  minWindowHeight(readFinalChallengeFile(challengeFileOf(lesson)));
/** One lesson for each window height at which a plan moves under the picture. */
const BY_HEIGHT = new Map(
  globSync(challengeFileOf("*"))
    .toSorted()
    .map((path) => basename(dirname(path)))
    .map((lesson) => [heightFor(lesson), lesson]),
);

for (const [height, lesson] of BY_HEIGHT)
  test(`a plan that goes under the picture at ${height} px leaves it room`, async ({ page }) => {
    const plan = page.locator("main").getByRole("group", { name: "Your plan" });
    await page.setViewportSize({ width: MIN_WINDOW_WIDTH, height });
    await openUnlocked(page, lesson);
    await expect(plan).toBeInViewport({ ratio: 1 });
    expect((await page.locator("#stage").boundingBox())!.height).toBeGreaterThan(MIN_STAGE_HEIGHT);
    await page.setViewportSize({ width: MIN_WINDOW_WIDTH, height: height - 1 });
    await expect(new Reader(page).text.getByRole("group", { name: "Your plan" })).toBeVisible();
  });

test("a learner improves a plan, and keeps the medal after a reload", async ({ page }) => {
  const reader = new Reader(page);
  const rounds = page.getByRole("list", { name: "Rounds" });
  await page.goto("./#/quorum?scene=end");
  await reader.button("Take the final challenge").click();
  await expect(page).toHaveURL(/scene=final/);
  await reader.button("Unlock all rounds").click();
  await expect(reader.text).toContainText("Average wait (lower is better)");

  // Every round shows its goals. A later round's rules open on demand.
  const holiday = rounds.getByRole("listitem").filter({ hasText: "holiday" });
  await expect(holiday.getByRole("list", { name: "To pass round" })).toBeVisible();
  await expect(holiday).not.toContainText("B is nearest");
  await holiday.getByRole("button").click();
  await expect(holiday).toContainText("B is nearest");

  // The rounds play in motion, and stop at the first failure.
  await choose(page, "quorum", ["1", "5", "Strict"]);
  await reader.button("Run my plan").click();
  await expect(verdictOf(page)).toContainText("only four replicas", { timeout: 60_000 });
  await expect(rounds.getByRole("button", { name: "(passed)" })).toHaveCount(1);
  await expect(rounds.getByRole("button", { name: "(failed)" })).toHaveCount(1);
  await expect(page.getByText("Alice’s write succeeds. (failed)")).toBeVisible();
  await expect(page.getByRole("list", { name: "Medals" })).toHaveCount(0);
  await page.getByRole("slider", { name: "Time" }).press("Home");
  await expect(page.getByRole("timer")).toHaveText(/0\.95/);
  expect(await axeViolations(page)).toEqual([]);

  // Changing the plan ends a run, which then earns nothing. The scan turned motion off.
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await choose(page, "quorum", ["2", "4", "Strict"]);
  await reader.button("Run my plan").click();
  await choose(page, "quorum", ["3", "3", "Sloppy"]);
  await reader.button("Run my plan").click();
  await reader.button("Skip ahead").click();
  await expect(verdictOf(page)).toContainText("Silver!");
  await expect(page.getByRole("list", { name: "Medals" })).toContainText("Silver (won)");
  const tried = page.getByRole("table", { name: "Plans that you’ve tried" });
  await expect(tried.getByRole("button")).toHaveText([/Failed round\s2/, /Latest.*0\.34/]);
  await expect(tried.locator("tbody :is(th, td)")).toHaveText(
    [
      ["Read quorum (R)", "1", "3 (changed)"],
      ["Write quorum (W)", "5", "3 (changed)"],
      ["Who counts", "Strict", "Sloppy (changed)"],
    ].flat(),
  );
  await tried.getByRole("button").first().click();
  await expect(option(page, "Write quorum (W)", "5")).toBeChecked();

  await reader.button("Back to summary").click();
  await expect(page).toHaveURL(/scene=end/);
  await page.reload();
  await expect(reader.button("Your best medal: Silver")).toBeVisible();
  await expect(page.getByRole("region", { name: "Your stars" })).toContainText("the silver medal");
});

test("the keyboard plays a challenge, and the child's story leaves it", async ({ page }) => {
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/quorum?scene=final");
  await option(page, "Read quorum (R)", "1").press("ArrowRight");
  await expect(option(page, "Read quorum (R)", "2")).toBeChecked();
  await reader.button("Run my plan").press("Enter");
  await expect(verdictOf(page)).toContainText("No replica was in both quorums");
  await expect(reader.button("Edit plan")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(reader.text).toContainText(/last plan failed round 1.*No replica/);
  await page.setViewportSize({ width: 1200, height: 800 });
  await expect(page.locator("#stage")).toBeFocused();

  await reader.setLevel("Like I’m five");
  await expect(reader.text.getByRole("heading", { name: "Key takeaways" })).toBeVisible();
  await expect(page.getByRole("region", { name: "Your stars" })).toBeVisible();
  await expect(reader.button("Take the final challenge")).toHaveCount(0);
});

test("a learner plans in the picture, and then looks back at each round", async ({ page }) => {
  const reader = new Reader(page);
  const picture = page.locator("#stage [data-illustration]");
  const rounds = page.getByRole("list", { name: "Rounds" });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openUnlocked(page, "saga");
  await picture.getByRole("button", { name: /: Flight$/ }).click();
  await picture.getByRole("button", { name: /: 1.25/ }).click();
  await picture.getByRole("button", { name: /: 1.45/ }).press("Enter");
  await picture.getByRole("slider", { name: "The copy arrives" }).press("End");
  await expect(option(page, "The copy arrives", "After refunds")).toBeChecked();
  await reader.button("Run my plan").click();
  await expect(verdictOf(page)).toContainText("Gold!");

  // Each round ends with a different picture, and the last one is on the stage.
  const lastEnding = (await picture.getAttribute("aria-label"))!;
  for (const i of [0, 1]) {
    await rounds.getByRole("button").nth(i).click();
    await expect(picture).not.toHaveAccessibleName(lastEnding);
    await rounds.getByRole("button").last().click();
    await expect(picture).toHaveAccessibleName(lastEnding);
  }
  await page.getByRole("slider", { name: "Time" }).press("Home");
  await expect(picture).not.toHaveAccessibleName(lastEnding);
  await expect(verdictOf(page)).toContainText("Gold!");
  expect(await axeViolations(page)).toEqual([]);

  await reader.button("Edit plan").click();
  await picture.getByRole("button", { name: /: Hotel$/ }).click();
});

test("a phone shows every unlocked round's rules and goals while the learner plans", async ({
  page,
}) => {
  const others = page.getByRole("region", { name: "Other rounds" });
  await page.setViewportSize(SCREENS.phone);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openUnlocked(page, "quorum");
  await expect(others).toContainText("B is nearest");
  await expect(page.getByRole("list", { name: "To pass round" })).toHaveCount(4);
  expect(await axeViolations(page)).toEqual([]);

  // The round on the stage has its rules under the picture instead.
  await page.getByRole("button", { name: /^Round 3/ }).click();
  await expect(others.getByRole("heading", { name: /^Round/ })).toHaveText([/1/, /2/, /4/]);
  await new Reader(page).button("Run my plan").click();
  await expect(others).toHaveCount(0);
});

test("a phone keeps a round's instructions while a run visits other rounds", async ({ page }) => {
  const reader = new Reader(page);
  const instructions = page.getByRole("list", { name: "New controls" });
  await page.setViewportSize(SCREENS.phone);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/quorum?scene=final");
  await reader.button("Unlock all rounds").click();
  await expect(instructions).toContainText("Drag the write bar");
  await reader.button("Run my plan").click();
  await expect(page.getByRole("button", { name: /^Round 1.*failed/ })).toHaveAttribute(
    "aria-current",
  );
  await expect(instructions).toContainText("Drag the write bar");
});

test("the summary's Next lesson bar doesn't cover a practice question on a phone", async ({
  page,
}) => {
  await page.setViewportSize(SCREENS.phone);
  await page.goto("./#/quorum?scene=end");
  const question = new Reader(page).text.locator("details", { hasText: "Review scene" }).first();
  const bar = page.getByRole("link", { name: /^Next lesson/ });
  const gap = async () => {
    const { y, height } = (await question.boundingBox())!;
    return (await bar.boundingBox())!.y - y - height;
  };
  // The sections above the question load later, which moves it.
  await expect(async () => {
    await question.evaluate((details) => details.scrollIntoView({ block: "end" }));
    expect(await gap()).toBeGreaterThanOrEqual(0);
  }).toPass({ timeout: 10_000 });
  await question.locator("summary").click();
  await expect(question).toHaveAttribute("open");
  await expect.poll(gap).toBeGreaterThanOrEqual(0);
});

test.describe("a move on the schedule", () => {
  const MOVE = "Crash the coordinator";
  test.use({ hasTouch: true });

  /** Opens a challenge, and returns where the move's token is parked and where its earliest time is. */
  async function openSchedule(page: Page) {
    await openUnlocked(page, "two-phase-commit");
    await expect(page.locator("#stage [data-illustration]")).toBeVisible();
    const track = page.getByRole("group", { name: MOVE, exact: true });
    await track.scrollIntoViewIfNeeded();
    const { x, y, width, height } = (await track.boundingBox())!;
    return [x + width - 20, x + 20].map((left) => ({ x: left, y: y + height / 2 }));
  }

  async function expectEarliestCrash(page: Page): Promise<void> {
    await expect(option(page, MOVE, "Before it decides")).toBeChecked();
    await expect(page.getByRole("timer")).toHaveText(/1\.25/);
  }

  test("follows the mouse, even off its track, and the stage shows its moment", async ({
    page,
  }) => {
    const [from, to] = await openSchedule(page);
    await page.mouse.move(from!.x, from!.y);
    await page.mouse.down();
    await page.mouse.move(from!.x - 10, from!.y);
    await page.mouse.move(to!.x, to!.y + 60, { steps: 5 });
    await page.mouse.up();
    await expectEarliestCrash(page);
    await page.keyboard.press("ArrowRight");
    await expect(option(page, MOVE, "After it decides")).toBeChecked();
    expect(await axeViolations(page)).toEqual([]);
  });

  test("doesn't make the picture disappear while its run loads", async ({ page }) => {
    await openSchedule(page);
    const picture = await page.locator("[data-illustration]").elementHandle();
    await option(page, MOVE, "Before it decides").check();
    await expectEarliestCrash(page);
    expect(await picture!.evaluate((svg) => svg.isConnected)).toBe(true);
  });

  test("can be reached on a short phone, whose picture keeps its controls", async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 568 });
    await openSchedule(page);
    await expect(page.getByRole("group", { name: MOVE, exact: true })).toBeInViewport({ ratio: 1 });
    await expect(page.locator("#stage").getByRole("button", { name: /^Whose link/ })).toHaveCount(
      2,
    );
  });

  test("comes into view for editing on a phone, and gives way to the picture for a run", async ({
    page,
  }) => {
    const reader = new Reader(page);
    const plan = page.getByRole("group", { name: "Your plan" });
    await page.setViewportSize(SCREENS.phone);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openUnlocked(page, "two-phase-commit");
    await reader.button("Run my plan").tap();
    await reader.button("Edit plan").tap();
    await expect(plan).toBeInViewport({ ratio: 0.99 });
    await reader.button("Run my plan").tap();
    await expect(page.locator("#stage")).toBeInViewport({ ratio: 0.99 });
  });

  test("follows a finger on a phone", async ({ page }) => {
    await page.setViewportSize(SCREENS.phone);
    const [from, to] = await openSchedule(page);
    await swipe(page, from!, to!);
    await expectEarliestCrash(page);
    await expect(option(page, MOVE, "Before it decides")).toBeInViewport();
  });
});
