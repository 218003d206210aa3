/** Tests the opening card, Watch lines, the child's track, two runs, toys, and pseudocode on the CAP lesson. */
import { expect, test, type Page } from "@playwright/test";
import type { Beat, SceneLesson } from "../src/sdk/teaching/scenes.ts";
import { Lab } from "./pages/lab.ts";
import { Reader, scenesOf } from "./pages/reader.ts";
import { axeViolations } from "./pages/scan.ts";
import { visit } from "./pages/visit.ts";

const cap = scenesOf("cap");
const child = cap.child!;

/** Returns the beat with these 1-based numbers. */
function beat({ scenes }: SceneLesson, scene: number, number: number): Beat {
  return scenes[scene - 1]!.parts.filter((part) => part.type === "beat")[number - 1]!;
}

async function openStill(page: Page, query: string): Promise<Reader> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await visit(page, `#/cap${query}`);
  return new Reader(page);
}

test("the lesson opens with its card, and earlier text stays readable", async ({ page }) => {
  const reader = await openStill(page, "");
  await reader.waitForBeat(cap.opening.caption);
  await expect(reader.text).toContainText(/About \d+ minutes/);
  await expect(reader.text).toContainText("Know first:");
  const canvas = page.locator("#stage");
  const before = await canvas.screenshot();
  await page.getByRole("list", { name: "Cast" }).getByRole("listitem").first().hover();
  await expect.poll(async () => (await canvas.screenshot()).equals(before)).toBe(false);
  await reader.button("Start").click();
  await reader.waitForBeat(beat(cap, 1, 1).caption);
  await expect(page).toHaveURL(/scene=1\.1$/);
  await reader.button("Next").click();
  await reader.waitForBeat(beat(cap, 1, 2).caption);
  await expect(page.getByRole("region", { name: "Earlier" })).toContainText(
    beat(cap, 1, 1).caption,
  );
  await expect(reader.text.getByRole("heading", { level: 2 })).toBeInViewport();
});

test("each step's text starts at the same height, and a button goes to the earlier text", async ({
  page,
}) => {
  const reader = await openStill(page, "");
  await reader.waitForBeat(cap.opening.caption);
  const previous = page.locator("[aria-label^=Earlier] > :last-child");
  const tops: number[] = [];
  for (const [s, b] of [
    [1, 1],
    [1, 2],
    [2, 1],
    [3, 2],
  ] as const) {
    await page.evaluate((hash) => (location.hash = hash), `#/cap?scene=${s}.${b}`);
    await reader.waitForBeat(beat(cap, s, b).caption);
    await expect(previous).not.toBeInViewport();
    tops.push((await reader.text.getByRole("heading", { level: 2 }).boundingBox())!.y);
  }
  expect(Math.max(...tops) - Math.min(...tops)).toBeLessThanOrEqual(1);
  await reader.button("Earlier").click();
  await expect(previous).toBeInViewport({ ratio: 1 });
});

test("a space-time diagram is redrawn, not shrunk, when the window gets narrow", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await new Lab(page).open("vector-clocks");
  const diagram = page.locator("[data-board] [data-spacetime] svg");
  const width = async () => Number(await diagram.getAttribute("width"));
  await expect.poll(width).toBeGreaterThan(390);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(width).toBeLessThan(390);
});

test("the Watch line appears before the motion and stays during it", async ({ page }) => {
  const reader = new Reader(page);
  const { watch, caption } = beat(cap, 1, 1);
  await page.goto("./#/cap");
  await reader.waitForBeat(cap.opening.caption);
  // Measure inside the page, so that the result doesn't depend on how fast the test runs.
  const measured = page.evaluate(
    (text) =>
      new Promise<{ lead: number; during: boolean }>((resolve) => {
        let since: number | undefined;
        setInterval(() => {
          const during = [...document.querySelectorAll("aside p")].some(
            (line) => line.textContent === text && line.checkVisibility({ opacityProperty: true }),
          );
          if (during) since ??= performance.now();
          if (window.netsplit.state().playing)
            resolve({ lead: performance.now() - (since ?? Infinity), during });
        }, 10);
      }),
    watch,
  );
  await reader.button("Start").click();
  const { lead, during } = await measured;
  expect(lead).toBeGreaterThan(750);
  expect(during).toBe(true);
  await reader.waitForBeat(caption);
  // Afterward, the pane reads from the Watch line to the caption. A phone keeps the caption under the stage.
  const result = await reader.named(caption);
  await expect(reader.text).toContainText(watch + result);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(reader.text).not.toContainText(result);
  expect((await reader.caption.boundingBox())!.width).toBeGreaterThan(300);
  await expect(reader.text.getByText(watch)).toBeVisible();
});

test("a seek right after `netsplit.ready` holds, even if the lesson loads slowly", async ({
  page,
}) => {
  const reader = new Reader(page);
  let release = (): void => undefined;
  const called = new Promise<void>((resolve) => (release = resolve));
  await page.exposeFunction("release", release);
  await page.route(/SceneLayout.*\.js/, async (route) => {
    await called;
    await route.continue();
  });
  await page.goto("./#/cap", { waitUntil: "commit" });
  await page.waitForFunction(() => window.netsplit);
  const time = await page.evaluate(async () => {
    void (window as unknown as { release(): Promise<void> }).release();
    await window.netsplit.ready;
    await window.netsplit.seek(3_000_000);
    return window.netsplit.state().time;
  });
  expect(time).toBe(3_000_000);
  await reader.waitForBeat(cap.opening.caption);
  expect(await page.evaluate(() => window.netsplit.state().time)).toBe(3_000_000);
});

test("the child's track has its own text, scene count, tasks, and prompts", async ({ page }) => {
  const reader = await openStill(page, "?scene=1.3");
  await reader.waitForBeat(beat(cap, 1, 3).caption);
  // The story skips beat 1.3, so the nearest part is the question before it.
  await reader.setLevel("Like I’m five");
  await expect(reader.text.getByRole("heading", { level: 2 })).toContainText("What if Frog said");
  await expect(reader.text).not.toContainText("replica");
  await reader.button("Always give an answer").click();
  await expect(reader.text.getByRole("status")).toContainText("Wrong answer");
  await expect(page.getByRole("list", { name: "Scenes" }).getByRole("button")).toHaveCount(6);

  await visit(page, "#/cap?scene=2.3");
  await reader.waitForBeat(beat(child, 2, 3).caption);
  await expect(reader.text).toContainText("Scene 2 of 6");
  await reader.turnButton.click();
  await expect(reader.text.getByRole("heading", { level: 2 })).toContainText("Snip one line");
  await expect(reader.text).toContainText("Click a line to snip it.");
});

test("“Show answer” explains the answer without crediting it to the learner", async ({ page }) => {
  const reader = await openStill(page, "?scene=1.2q");
  await reader.button("Show answer").click();
  await expect(reader.text.getByRole("status")).toHaveText(/^Answer: Consistency\.Park was/);
  await expect(reader.text.getByRole("button", { pressed: true })).toHaveCount(0);
  await expect(reader.text.locator("[data-right]")).toHaveCount(0);
});

test("Space skips neither the answer to a missed question nor an exercise", async ({ page }) => {
  const reader = await openStill(page, "?scene=1.2q");
  await reader.button("Availability").click();
  await expect(reader.button("Show answer")).toBeVisible();
  await page.keyboard.press("Space");
  await expect(reader.text.getByRole("status")).toContainText("Answer: Consistency");
  await page.keyboard.press("Space");
  await reader.waitForBeat(beat(cap, 1, 3).caption);
  await page.keyboard.press("Space");
  await expect(page).toHaveURL(/scene=1\.exercise$/);
  await reader.button("Back to lesson").click();
  await reader.waitForBeat(beat(cap, 1, 3).caption);
  // The learner has seen the exercise now, so Space moves on.
  await page.keyboard.press("Space");
  await reader.waitForBeat(beat(cap, 2, 1).caption);
});

test("the lab doesn't inherit the faults of the run behind the summary", async ({ page }) => {
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/byzantine-generals?scene=1.3");
  await expect(page.locator("#stage")).toContainText("Crushed!");
  await reader.goTo("byzantine-generals", "end");
  await expect(reader.button("Break it yourself")).toBeVisible();
  await page.getByRole("button", { name: "Lab", exact: true }).click();
  await expect(new Lab(page).rightNow).toBeVisible();
  await expect(reader.button("Start fresh")).toHaveCount(0);
});

test("the lab doesn't inherit the faults of a final challenge", async ({ page }) => {
  const reader = await openStill(page, "?scene=final");
  await reader.button("Run my plan").click();
  await expect(reader.button("Edit plan")).toBeVisible();
  await page.getByRole("button", { name: "Lab", exact: true }).click();
  await expect(new Lab(page).rightNow).toContainText("No faults right now");
  await expect(reader.button("Start fresh")).toHaveCount(0);
});

test("two runs have measured results", async ({ page }) => {
  const reader = await openStill(page, "?scene=3.4");
  await reader.waitForBeat(beat(cap, 3, 4).caption);
  await expect(page.locator("[data-run=top] > *")).toHaveText([
    "CP mode",
    "Write: failed",
    "Read: Zoo",
  ]);
  await expect(page.locator("[data-run=bottom] > *")).toHaveText([
    "AP mode",
    "Write: succeeded",
    "Read: Zoo (stale)",
  ]);
});

test("two runs are stacked at the same scale", async ({ page }) => {
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await visit(page, "#/secure-channel?scene=4.2");
  await reader.waitForBeat(beat(scenesOf("secure-channel"), 4, 2).caption);
  const nodes = page.locator("[data-node=c1]");
  await expect(nodes).toHaveCount(2);
  const [top, bottom] = [(await nodes.first().boundingBox())!, (await nodes.last().boundingBox())!];
  expect(bottom.x).toBeCloseTo(top.x, 0);
  expect(bottom.width).toBeCloseTo(top.width, 0);
  expect(bottom.y).toBeGreaterThan(top.y + top.height);
  await reader.button("Next").click();
  await expect(nodes).toHaveCount(1);
});

test("a result isn't green in a run that has violated a guarantee", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/multi-leader?scene=4.5");
  await expect(page.locator("[data-violation]")).toBeVisible();
  await expect(page.locator("[data-run=top] > span")).toHaveAttribute("data-tone", "plain");
  await expect(page.locator("[data-run=bottom] > span")).toHaveAttribute("data-tone", "good");
});

test("a toy's slider changes both runs, and the toy plays by itself", async ({ page }) => {
  const lab = new Lab(page);
  const reader = await openStill(page, "?scene=8.3");
  const [top, bottom] = [page.locator("[data-run=top]"), page.locator("[data-run=bottom]")];
  await expect(top).toContainText(/Write: [5-8]\d\d ms/);
  await expect(bottom).toContainText("Read: Zoo (stale)");
  await page.getByRole("slider", { name: "Delay between replicas", exact: true }).fill("30");
  await expect(top).toContainText(/Write: 1\d\d ms/);
  await expect(bottom).toContainText("Read: Park");
  expect(await axeViolations(page)).toEqual([]);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.reload();
  await expect.poll(async () => (await lab.state())?.playing).toBe(true);
  await reader.button("Pause").click();
  await expect.poll(async () => (await lab.state()).playing).toBe(false);
  expect(lab.consoleErrors).toEqual([]);
});

test("an exercise's run starts by itself after the learner's move", async ({ page }) => {
  const reader = new Reader(page);
  await page.goto("./#/cap?scene=1.3");
  await reader.turnButton.click();
  await expect(reader.text.getByRole("heading", { level: 2 })).toHaveText(
    cap.scenes[0]!.turn!.title,
  );
  await new Lab(page).button("A: crash").click();
  await expect(reader.caption).toHaveText("Solved!", { timeout: 60_000 });
});

test("the lab lights the line of pseudocode that is executing", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("cap");
  await lab.button("More tools").click();
  await page.getByRole("tab", { name: "Pseudocode" }).click();
  await page.evaluate(() =>
    window.netsplit.open(
      "scenario cap\nset workload off\nat 1s client c1 write x Park\nuntil 1.02s",
    ),
  );
  await expect(
    page.getByRole("list", { name: "Pseudocode" }).locator("[aria-current]"),
  ).toContainText(["ask every replica"]);
});

for (const [at, label] of [
  ["cap?scene=2.3", "Stale read (consistency violated)"],
  ["raft-election?scene=6.3", "Two leaders in one term (safety violated)"],
  ["raft-replication?scene=1.3", "A confirmed write was lost · A read was stale"],
  ["raft-replication?scene=6.6", "A confirmed write was lost · A read was stale"],
  ["publish-subscribe?scene=4.4", "An event was skipped"],
  ["caching?scene=3.4", "A read was stale"],
] as const)
  test(`${at} flags its violation`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto(`./#/${at}`);
    await expect(page.locator("[data-violation]")).toHaveText(label);
  });

test("a scene of a hundred dots has a legend", async ({ page }) => {
  await page.goto("./#/distributed-hash-table?scene=7.1");
  await expect(page.getByRole("list", { name: "Legend" })).toContainText("peer");
});

test("a step's explanation stays readable during a slow replay", async ({ page }) => {
  await visit(page, "#/cap?scene=1.1&play=0");
  const reader = new Reader(page);
  await reader.waitForBeat(beat(cap, 1, 1).caption);
  await reader.button("Replay slowly").click();
  const isPlayingWithText = () =>
    window.netsplit.state().playing && !document.querySelector("aside [aria-busy=true]");
  await page.waitForFunction(isPlayingWithText);
});

test("“Next story” opens the next lesson as a child's story", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await visit(page, "#/cap?scene=end");
  const reader = new Reader(page);
  const next = (await page.getByRole("link", { name: /^Next lesson/ }).getAttribute("href"))!;
  await reader.setLevel("Like I’m five");
  await expect(page.getByRole("link", { name: /^Next lesson/ })).toHaveCount(0);
  await page.getByRole("link", { name: "Next story", exact: true }).click();
  const story = scenesOf(next.replace("#/", "")).child!;
  await reader.waitForBeat(story.opening.caption);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(story.title);
});

test("an optional scene can be skipped, but not in the child's story", async ({ page }) => {
  const lesson = scenesOf("sharding");
  const told = lesson.child!.scenes;
  const number =
    lesson.scenes.findIndex(({ isOptional }, i) => isOptional && !told[i]!.skipped) + 1;
  await page.emulateMedia({ reducedMotion: "reduce" });
  await visit(page, `#/sharding?scene=${number}.1`);
  const reader = new Reader(page);
  await expect(reader.text).toContainText(`Scene ${number} of ${lesson.scenes.length} · Optional`);
  await reader.setLevel("Like I’m five");
  await expect(reader.text).toContainText(told[number - 1]!.title);
  await expect(reader.text).not.toContainText("Optional");
  await reader.setLevel("Student");
  await reader.goTo("sharding", `${number}.1`);
  // The next scene is optional too, so one click skips both.
  await expect(reader.text).toContainText(`Scenes ${number} and ${number + 1} go beyond`);
  await reader.button("Skip them").click();
  await reader.waitForBeat(beat(lesson, number + 2, 1).caption);
  await reader.goTo("sharding", `${number + 1}.1`);
  await reader.button("Skip it").click();
  await reader.waitForBeat(beat(lesson, number + 2, 1).caption);
  await reader.goTo("sharding", "start");
  await expect(reader.text).toContainText(/About \d+ minutes, or \d+ for the basics/);
});

test("a practice question leads to the scene that teaches it, and Back returns", async ({
  page,
}) => {
  const lesson = scenesOf("sharding");
  const index = lesson.exam.findIndex(({ scene }) => lesson.scenes[scene ?? -1]?.isOptional);
  const number = lesson.exam[index]!.scene! + 1;
  await page.emulateMedia({ reducedMotion: "reduce" });
  await visit(page, "#/sharding?scene=end");
  const reader = new Reader(page);
  const question = reader.text.locator("details").nth(index);
  await question.getByText("From an optional scene").click();
  await question.getByRole("link", { name: `Review scene ${number}` }).click();
  await reader.waitForBeat(beat(lesson, number, 1).caption);
  await page.goBack();
  await expect(reader.text.getByRole("heading", { name: "Key takeaways" })).toBeVisible();
});

test("the stage announces a step that starts the same picture over, and only that step", async ({
  page,
}) => {
  const reader = new Reader(page);
  const sign = page.locator("[data-run-change]");
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/raft-election?scene=8.1");
  await expect(sign).toBeEmpty();
  await expect(page.locator("main [role=status][aria-busy=false]")).toBeAttached();
  await reader.button("Next").click();
  await reader.button("Show answer").click();
  await expect(sign).toBeEmpty();
  await reader.button("Next").click();
  await expect(sign).toHaveText("Starting over");
  await reader.button("Back").click();
  await expect(page).toHaveURL(/scene=8\.1q$/);
  await expect(sign).toBeEmpty();
});

test("a link to the next step of the same run doesn't announce a rewind", async ({ page }) => {
  const reader = new Reader(page);
  const beats = scenesOf("raft-replication").scenes[3]!.parts.filter(
    (part) => part.type === "beat",
  );
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/raft-replication?scene=3.exercise");
  await expect(reader.button("Back to lesson")).toBeVisible();
  for (const [i, { caption }] of beats.slice(0, 3).entries()) {
    await reader.goTo("raft-replication", `4.${i + 1}`);
    await reader.waitForBeat(caption);
    if (i > 0) await expect(page.locator("[data-run-change]")).toBeEmpty();
  }
});

test.describe("on a slow connection", () => {
  test.use({ serviceWorkers: "block" });
  for (const [position, file, heading] of [
    ["4.exercise", "Turn", "Your turn"],
    ["end", "EndOfLesson", "Key takeaways"],
  ] as const)
    test(`the pane says that “${heading}” is loading`, async ({ page }) => {
      const reader = new Reader(page);
      const code = Promise.withResolvers<void>();
      await page.route(`**/assets/${file}-*.js`, (route) =>
        code.promise.then(() => route.continue()),
      );
      await page.goto(`./#/quorum?scene=${position}`);
      await page.waitForFunction(() => window.netsplit?.state().time > 0);
      await page.evaluate(() => window.netsplit.ready);
      await expect(reader.text).toContainText("Loading…");
      code.resolve();
      await expect(reader.text).toContainText(heading);
      await expect(reader.text).not.toContainText("Loading…");
    });
});
