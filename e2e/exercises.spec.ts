/** Tests the “Your turn” exercises in lessons. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test, type Page } from "@playwright/test";
import { formatLessonFile } from "../src/course/lessons/source.ts";
import { formatPosition } from "../src/ui/store/scene-positions.ts";
import { parseScriptTime } from "../src/ui/store/scripts.ts";
import { linkTo } from "./pages/custom-link.ts";
import { dragWithMouse } from "./pages/drag.ts";
import { measureDrawing } from "./pages/drawing.ts";
import { Lab } from "./pages/lab.ts";
import { SCREENS } from "./pages/legibility.ts";
import { LESSONS } from "./pages/lessons.ts";
import { Reader, scenesOf } from "./pages/reader.ts";
import { axeViolations } from "./pages/scan.ts";
import { visit } from "./pages/visit.ts";

test("a learner who acts too late can rewind and try again earlier @fast", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/quorum?scene=1.3");
  await reader.waitForBeat(
    "A and B form a write quorum, so Alice’s write succeeds before C has Oslo.",
  );
  await page.keyboard.press("Space");
  await reader.turnButton.click();
  await expect(reader.button("Play")).toBeVisible();

  await lab.goTo(1.25);
  await page.evaluate(() => window.netsplit.do("cut n1-n2"));
  await lab.goTo(60);
  await expect(reader.caption).toContainText("Oslo still reached B.");
  // “Try again” keeps its place, so that a quick click doesn't reveal the solution.
  await expect(reader.button("Try again")).toBeEnabled();
  await expect(reader.text.getByRole("button", { name: "Show solution" })).toBeVisible();

  await reader.button("Rewind").click();
  await expect.poll(async () => (await lab.state()).time).toBe(1_150_000);
  await page.evaluate(() => window.netsplit.do("cut n1-n2"));
  await lab.goTo(60);
  await expect(reader.caption).toHaveText("Solved!");
  expect(lab.consoleErrors).toEqual([]);
});

test("with reduced motion, a turn-based exercise still answers each move", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/isolation?scene=1.exercise");
  await expect(reader.caption).toHaveText("Take your time, and make your move.");
  await reader.button("Message read patients: deliver now").first().click();
  // Ann's write appears only once the run has delivered the reply to her read.
  await expect(page.getByRole("button", { name: /^Message write .*: deliver now/ })).toBeVisible();
  await expect(reader.caption).toHaveText("Make your next move.");
  expect(lab.consoleErrors).toEqual([]);
});

test("a wrong solution is rejected with a hint, and the right one is then solved", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  const lesson = scenesOf("cap");
  await page.emulateMedia({ reducedMotion: "reduce" });
  const part = lesson.scenes[0]!.parts.length - 1;
  await page.goto(`./#/cap?scene=${formatPosition(lesson, { scene: 0, part })}`);
  await reader.turnButton.click();
  await expect(reader.button("Play")).toBeVisible();
  await lab.goTo(60);
  await expect(reader.caption).toContainText("Make your move before time runs out.");
  await reader.button("Try again").click();
  await expect(reader.button("Play")).toBeVisible();

  // Crashing c1 during its write meets the goal, because c1 never gets a response.
  await lab.goTo(1.05);
  await page.evaluate(() => window.netsplit.do("crash c1"));
  await expect(reader.caption).toHaveText("Crashing the client doesn’t count. Crash a replica.");
  await expect(reader.text).not.toContainText("Availability only covers");

  await reader.button("Rewind").click();
  await expect(reader.button("Play")).toBeVisible();
  await lab.button("A: crash").click();
  await expect(lab.button("A: crash")).toBeHidden();
  await lab.goTo(60);
  await expect(reader.caption).toHaveText("Solved!");
  await expect(reader.text).toContainText("Availability only covers");

  await test.step("the summary counts the star and leads to the next unsolved exercise", async () => {
    await expect(page.getByRole("banner")).toContainText(/1\/\d+ stars/);
    await page.evaluate(() => (location.hash = "#/cap?scene=end"));
    await expect(page.getByRole("region", { name: "Your stars" })).toContainText(
      /Exercises solved\s*1 of/,
    );
    await reader.button("not solved yet").first().click();
    await expect(reader.button("Back to lesson")).toBeVisible();
    expect(page.url()).toContain(
      `scene=${lesson.scenes.findIndex(({ turn }, i) => turn && i > 0) + 1}`,
    );
  });
  expect(lab.consoleErrors).toEqual([]);
});

test("after a failure, another move starts the next attempt by itself", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  const failWith = async (moves: string): Promise<void> => {
    await expect(reader.button("Play")).toBeVisible();
    await reader.attempt([moves], 60e6);
    await expect(reader.button("Rewind")).toBeVisible();
  };
  await page.goto(`./${capOnCanvas()}?scene=1.exercise`);
  await failWith("crash n3");
  await lab.node("n1").click();
  await expect(reader.caption).toHaveText("Solved!", { timeout: 60_000 });
  await expect(lab.node("n3")).not.toHaveAccessibleName(/down/);

  await test.step("a setting that the learner didn't change stays", async () => {
    await reader.goTo("quorum", "4.exercise");
    await failWith("set r 4; set w 5");
    await reader.text.getByRole("radio", { name: "2", exact: true }).last().click();
    await expect(reader.caption).toHaveText("Solved!", { timeout: 60_000 });
  });
  expect(lab.consoleErrors).toEqual([]);
});

test("Rewind takes back a wrong move, even if the exercise's script acted after it", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`./${capOnCanvas()}?scene=1.3`);
  await reader.turnButton.click();
  await expect(reader.button("Play")).toBeVisible();
  // The first move comes before Alice's write, which is in the script. The second comes after it.
  for (const time of [null, 3]) {
    if (time !== null) await lab.goTo(time);
    await lab.node("n3").click();
    await expect(lab.node("n3")).toHaveAccessibleName(/down/);
    await lab.goTo(60);
    await reader.button("Rewind").click();
    await expect(reader.button("Play")).toBeVisible();
    await expect(lab.node("n3")).not.toHaveAccessibleName(/down/);
  }
  // The move doesn't happen again when the run plays on.
  await lab.goTo(60);
  await expect(reader.caption).toContainText("Make your move before time runs out.");
  expect(lab.consoleErrors).toEqual([]);
});

test("a solved exercise stops at its deadline and shows the messages that decided it", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/system-models?scene=2.exercise");
  await expect(reader.button("Play")).toBeVisible();
  await lab.node("s1").click();
  await lab.node("s2").click();
  await reader.button("Play").click();
  await expect(reader.caption).toHaveText("Solved!");
  await expect
    .poll(async () => (await measureDrawing(page)).texts.join())
    .toMatch(/Lost: save Beach/);
  expect(lab.consoleErrors).toEqual([]);
});

test("a learner can build a partition by clicking one node after another", async ({ page }) => {
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/blockchain?scene=7.exercise");
  await reader.button("C: isolate").click();
  await expect(reader.text).toContainText("You separated C");
  await reader.button("C: reconnect").click();
  await expect(reader.text).not.toContainText("You separated");
  await reader.button("A: isolate").click();
  await reader.button("B: move to the other side").click();
  await expect(reader.text).toContainText("You separated A and B");
  await expect(reader.text.getByText(/You separated/)).toHaveCount(1);
  await reader.button("Play").click();
  await expect(reader.caption).toContainText("didn’t get her coin back in time");
  await reader.button("C: move to the other side").click();
  await expect(reader.text).toContainText("You separated A, B, and C");
  await reader.button("Play").click();
  await expect(reader.caption).toHaveText("Solved!");
});

test("a double click that outruns the simulation makes one move", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/event-sourcing?scene=2.exercise");
  await expect(reader.button("Play")).toBeVisible();
  await reader.button("Queue to Projection: cut link").evaluate((button) => {
    for (const detail of [1, 2])
      button.dispatchEvent(new MouseEvent("click", { bubbles: true, detail }));
  });
  // This exercise rejects a second cut.
  await lab.goTo(60);
  await expect(reader.caption).toHaveText("Solved!");
  expect(lab.consoleErrors).toEqual([]);
});

test("on a slow network, moves count from the moment of their clicks", async ({ page }) => {
  const lab = new Lab(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  // Files that the page requests after the exercise has opened never arrive.
  await page.route(/\.js$/, async (route) => {
    if ((await page.locator("[data-exercise]").count()) === 0) await route.continue();
  });
  await page.goto("./#/system-models?scene=2.exercise");
  await expect(page.locator("[data-exercise]")).toBeVisible();
  await lab.node("s1").click();
  await lab.node("s2").click();
  for (const id of ["s1", "s2"]) await expect(lab.node(id)).toHaveAccessibleName(/down/);
  await page.unrouteAll({ behavior: "ignoreErrors" });
});

test.describe("on a slow network", () => {
  test.use({ serviceWorkers: "block" });

  /** Opens an exercise from the step before it. Files that the page requests once the task is shown never arrive. */
  async function openThenStall(page: Page, id: string, scene: number): Promise<void> {
    const lesson = scenesOf(id);
    const part = lesson.scenes[scene]!.parts.length - 1;
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.route(/\.js$/, async (route) => {
      if ((await new Reader(page).button("Back to lesson").count()) === 0) await route.continue();
    });
    await page.goto(`./#/${id}?scene=${formatPosition(lesson, { scene, part })}`);
    await expect(page.getByText(/Up next|When you’re done here/)).toBeVisible();
    await new Reader(page).turnButton.click();
    await expect(new Reader(page).button("Back to lesson")).toBeVisible();
  }

  test("an exercise shows its own picture while its grader loads", async ({ page, context }) => {
    await context.route("**/assets/attempt-*.js", () => undefined);
    await page.goto("./#/blockchain?scene=7.exercise");
    await expect(page.locator("#stage")).toContainText("Which miners can the shop hear?");
    await expect(new Reader(page).button("Back to lesson")).toHaveCount(0);
    await context.unrouteAll({ behavior: "ignoreErrors" });
  });

  test("a picture takes a line as soon as its exercise asks for one", async ({ page }) => {
    const scene = scenesOf("cap").scenes.findIndex(({ turn }) => turn?.tools.includes("partition"));
    await openThenStall(page, "cap", scene);
    const { x, y, width, height } = (await new Lab(page).picture.boundingBox())!;
    const from = { x: x + width * 0.58, y: y + 8 };
    await dragWithMouse(page, from, { ...from, y: y + height - 8 });
    await page.mouse.up();
    await expect(new Reader(page).text).toContainText("You separated A, B, C, and Alice");
    await page.unrouteAll({ behavior: "ignoreErrors" });
  });

  test("a picture takes a click as soon as its exercise asks for one", async ({ page }) => {
    await openThenStall(page, "raft-replication", 5);
    await new Reader(page).button("E: crash").click({ timeout: 60_000 });
    await expect(new Reader(page).caption).toContainText("Leave E running");
    await page.unrouteAll({ behavior: "ignoreErrors" });
  });
});

test("a node that the task rules out doesn't invite a click, but explains one", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  const outline = (id: string) => page.locator(`#stage [data-subject="node ${id}"] > [data-quiet]`);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/raft-replication?scene=6.exercise");
  // B is a wrong answer, which the outlines must not give away.
  await expect(outline("n2")).toHaveAttribute("data-quiet", "false");
  await expect(outline("n5")).toHaveAttribute("data-quiet", "true");
  await reader.button("E: crash").click();
  await expect(reader.caption).toContainText("Leave E running");

  await reader.goTo("system-models", "2.exercise");
  await expect(lab.node("s1")).toHaveAccessibleDescription(/crash/);
  await expect(lab.node("c1")).toHaveAccessibleDescription("");
});

test("an exercise stops at an exact time", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  const exercises = LESSONS.flatMap((id) =>
    scenesOf(id).scenes.flatMap(({ turn }, i) => (turn ? { id, scene: i + 1, ...turn } : [])),
  );
  const [early] = exercises
    .filter(({ afterWin, acts, ends }) => afterWin !== undefined && ends > acts + afterWin + 2e6)
    .toSorted((a, b) => a.acts - a.opens - (b.acts - b.opens));
  const { id, scene, solution, ends } = early!;
  /** Plays the exercise with these moves, and returns the time at which it stops. */
  const play = async (moves: readonly string[], from: number): Promise<number> => {
    await expect(reader.button("Play")).toBeVisible();
    for (const move of moves) await page.evaluate((line) => window.netsplit.do(line), move);
    await lab.goTo(from / 1e6);
    await page.evaluate(() => window.netsplit.play());
    await page.waitForFunction(() => !window.netsplit.state().playing);
    await page.evaluate(() => window.netsplit.ready);
    return (await lab.state()).time;
  };
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`./#/${id}?scene=${scene}.exercise`);
  expect(await play([], ends - 1_234), "an unsolved attempt").toBe(ends + 1);

  const stops: number[] = [];
  for (const head of [0, 1_234]) {
    await reader.button("Try again").click();
    stops.push(await play(solution, early!.acts + head));
    await expect(reader.caption).toHaveText("Solved!");
  }
  expect(stops[0]).toBeLessThan(ends);
  expect(stops[1], "the frames' timing doesn't matter").toBe(stops[0]);
  await expect(reader.text).toContainText(/You have 1 of this lesson’s \d+ stars/);
  expect(lab.consoleErrors).toEqual([]);
});

test("a failed attempt that matches no hint gets a neutral message", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  const link = editedLesson("lock-lease", /^(\d\.) (`[^`]+` )+/gm, "$1 `if SCRIPT partition` ");
  await page.goto(`./${link}?scene=3.2`);
  await reader.turnButton.click();
  await expect(reader.button("Play")).toBeVisible();
  await page.evaluate(() => window.netsplit.do("drift bob 2"));
  await lab.goTo(60);
  await expect(reader.caption).toContainText("That didn’t work.");
  await expect(reader.caption).toMatchAriaSnapshot("- status: /^Not quite/");
});

/** Returns a link to a copy of the lock lesson that has its clock and latency exercises on the canvas. */
const lockLeaseOnCanvas = () =>
  editedLesson("lock-lease", /`show (stopwatches|delays)`/g, "`show stage`");

/** Returns a link to a copy of the CAP lesson that has its first exercise on the canvas. */
const capOnCanvas = (): string =>
  editedLesson("cap", /(`ends \S+`) `show introduction`/g, "$1 `show stage`");

/** Returns a link to a copy of a lesson in which every match of a pattern is replaced. */
function editedLesson(lesson: string, pattern: RegExp, replacement: string): string {
  const folder = `src/lessons/${lesson}`;
  const paths = ["lesson.md", ...readdirSync(`${folder}/runs`).map((name) => `runs/${name}`)];
  const read = (path: string): string =>
    readFileSync(`${folder}/${path}`, "utf8").replaceAll(pattern, replacement);
  return linkTo(formatLessonFile(new Map(paths.map((path) => [path, read(path)]))));
}

test("for a tool that takes an amount, a click selects the target and the amount is set next to the canvas", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  const link = lockLeaseOnCanvas();
  await page.goto(`./${link}?scene=3.2`);
  await reader.waitForBeat(
    "Alice’s clock shows time left, so now two clients believe that they hold the lock.",
  );
  await reader.turnButton.click();
  await lab.node("alice").click();
  const speed = page.getByRole("slider", { name: "Clock rate for Alice" });
  await expect(speed).toHaveValue("0.5");
  await speed.fill("1");
  await lab.goTo(9);
  await expect(reader.caption).toHaveText("Solved!");

  await visit(page, `${link}?scene=5.3`);
  await reader.turnButton.click();
  await lab.link("alice", "storage").click();
  await expect(page.getByRole("slider", { name: "Latency Alice → Storage" })).toBeVisible();
  expect(lab.consoleErrors).toEqual([]);
});

test("in a partition exercise, drawing a line on the picture creates a partition", async ({
  page,
}) => {
  const lab = new Lab(page);
  const lesson = scenesOf("cap");
  const scene = lesson.scenes.findIndex(({ turn }) => turn?.tools.includes("partition"));
  await page.goto(
    `./#/cap?scene=${formatPosition(lesson, { scene, part: lesson.scenes[scene]!.parts.length - 1 })}`,
  );
  await new Reader(page).turnButton.click();
  await expect(lab.button("Pick nodes…")).toBeVisible();
  const { x, y, width, height } = (await lab.picture.boundingBox())!;
  await page.mouse.move(x + width * 0.58, y + 8);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.58, y + height - 8, { steps: 8 });
  await page.mouse.up();
  await expect(new Reader(page).text).toContainText("You separated A, B, C, and Alice");
});

test("T opens the exercise and focuses its tools, and Space plays it", async ({ page }) => {
  const reader = new Reader(page);
  await page.goto("./#/quorum?scene=2.3");
  await reader.waitForBeat(
    "B is in both quorums. If R + W > N, every read quorum overlaps every write quorum.",
  );
  await page.keyboard.press("t");
  await expect(page.getByRole("group", { name: "Tools" })).toBeFocused();
  for (const key of ["ArrowRight", "Space"]) await page.keyboard.press(key);
  await expect(reader.button("Pause")).toBeVisible();
});

test("an exercise marks what can be clicked, and its menu offers only its own moves", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`./${capOnCanvas()}?scene=1.exercise`);
  await expect(reader.text).toContainText(
    await reader.named(scenesOf("cap").scenes[0]!.turn!.title),
  );
  await expect(lab.node("n1")).toHaveAccessibleDescription("Press to crash");
  const marker = () => lab.node("n3").evaluate((node) => getComputedStyle(node, "::after").content);
  await expect.poll(marker).toBe('""');
  await lab.node("n1").click({ button: "right" });
  await expect(page.getByRole("menuitem")).toHaveText(["Crash"]);
  await page.getByRole("menuitem").click();
  await expect(lab.node("n1")).toHaveAccessibleName(/down/);
  await expect.poll(marker).toBe("none");
  expect(await axeViolations(page)).toEqual([]);
});

test("one click sends a request, from a button or from the client itself", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  const { scenes } = scenesOf("mutual-exclusion");
  const scene = scenes.findIndex(({ turn }) => turn?.tools.includes("client book"));
  await page.goto(`./#/mutual-exclusion?scene=${scene + 1}.exercise`);
  const count = async () => (await page.evaluate(() => window.netsplit.history())).length;
  const button = page.getByRole("group", { name: "Requests from Bob" }).getByRole("button");
  for (const control of [button, lab.node("c2")]) {
    await expect(button).toBeVisible();
    await lab.goTo(2);
    const before = await count();
    await control.click();
    await expect.poll(count).toBe(before + 1);
    await reader.button("Try again").click();
    await expect.poll(async () => (await lab.state()).time).toBe(scenes[scene]!.turn!.opens);
  }
});

test("sent requests are marked, and a learner who has made a move can skip to the result", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  const skip = reader.button("Skip to the result");
  await page.emulateMedia({ reducedMotion: "reduce" });
  // At this pace, the run can't reach its verdict by itself, but it isn't turn-based.
  await page.goto(`./${editedLesson("quorum", /`pace [\d.]+`/g, "`pace 0.002`")}?scene=3.exercise`);
  await reader.button("Play").click();
  await expect(reader.button("Pause")).toBeVisible();
  await expect(skip).toBeHidden();
  await reader.button("Read from A").click();
  await expect(page.getByRole("button").filter({ has: page.locator("[data-sent]") })).toHaveText([
    "Read from A",
  ]);
  // The run may start by itself after the move, so don't wait for it to rest at this exact time.
  await page.evaluate(() => window.netsplit.seek(1_600_000));
  await reader.button("Read from C").click();
  await page.evaluate(() => window.netsplit.play());
  await skip.click();
  await expect(reader.caption).toHaveText("Solved!");
  // The picture stops at the win, before Oslo reaches C.
  await expect.poll(async () => (await lab.state()).time).toBeLessThan(2_300_000);
});

test("a link that the scene left out appears once an attempt uses it", async ({ page }) => {
  const lab = new Lab(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`./${capOnCanvas()}?scene=1.exercise`);
  await expect(page.getByRole("group", { name: "Tools" })).toBeVisible();
  await expect(lab.link("n3", "c2")).toHaveCount(0);
  await page.evaluate((script) => window.netsplit.do(script), "client c2 read x via n3");
  await lab.button("Play").click();
  await expect(lab.link("n3", "c2")).toBeAttached({ timeout: 30_000 });
});

test("an exercise offers only its listed choices, and says when a level lacks it", async ({
  page,
}) => {
  const { scenes, child } = scenesOf("quorum");
  const open = (scene: number) => page.goto(`./#/quorum?scene=${scene + 1}.exercise`);
  const tools = page.getByRole("group", { name: "Tools" });
  await open(scenes.findIndex(({ turn }) => turn?.choices));
  await expect(tools.getByRole("radio")).toHaveCount(6);
  // A setting's help opens beside the controls, so that it can't cover the next one.
  const first = tools.getByRole("radio").first();
  await first.hover();
  const help = page.getByRole("tooltip");
  const left = (await first.boundingBox())!.x;
  await expect
    .poll(() => help.evaluate((tip) => tip.getBoundingClientRect().right))
    .toBeLessThan(left);

  await open(scenes.findIndex(({ turn }, i) => turn?.requests && !child!.scenes[i]!.turn));
  await expect(tools.getByRole("button", { name: "Read from A" })).toBeVisible();
  await page.getByRole("radio", { name: "Like I’m five" }).check();
  await expect(page.getByText("This level doesn’t have that exercise.")).toBeVisible();
  await expect(tools).toBeHidden();
});

test("the forecast picks a moment, and crosses out what a move prevents", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/multi-paxos?scene=3.exercise");
  const copy = reader.text.getByRole("button", { name: "booking reaches C" });
  const confirmation = reader.text.getByRole("button", { name: "A confirms" });
  const timeline = page.getByRole("slider", { name: "Time" });
  const cutAndFinish = async (): Promise<void> => {
    await lab.button("Link from A to C: cut link").click();
    await expect(reader.text).toContainText("You cut the link between A and C.");
    const { width, height } = (await timeline.boundingBox())!;
    await timeline.dragTo(timeline, {
      targetPosition: { x: width + 4, y: height / 2 },
      sourcePosition: { x: width / 2, y: height / 2 },
      force: true,
    });
  };

  await expect(reader.button("Try again")).toBeDisabled();
  await page.setViewportSize(SCREENS.phone);
  const marks = () =>
    timeline
      .locator("[title]:not([data-break])")
      .evaluateAll((all) => all.map((one) => one.getBoundingClientRect()));
  await expect.poll(async () => (await marks()).at(-1)?.right).toBeLessThan(SCREENS.phone.width);
  const covered = (await marks()).filter(({ left }, i, all) => i > 0 && left < all[i - 1]!.right);
  expect(covered, "even on a phone, no mark covers another").toEqual([]);
  await page.setViewportSize(SCREENS.laptop);

  await copy.click();
  await expect(copy).toHaveAccessibleName(/\(happened\)$/);
  await expect(reader.button("Try again")).toBeEnabled();
  await expect(reader.caption).toHaveText("Coming up: A confirms Alice’s seat.");
  await confirmation.click();
  await expect(confirmation).toHaveAccessibleName(/\(happened\)$/);
  await cutAndFinish();
  await expect(reader.caption).toContainText("Which message do you have to stop?");
  expect(await axeViolations(page)).toEqual([]);

  // A move in the past replaces the later one, and the exercise's own crash still happens.
  // Both keys arrive before the worker can answer the first one.
  await timeline.evaluate((slider) => {
    for (const key of ["Home", "ArrowLeft"])
      slider.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
  });
  await expect(page.getByRole("timer")).toHaveText(/^1\.00\ss$/);
  await copy.click();
  await expect(copy).toHaveAccessibleName(/\(happened\)$/);
  await cutAndFinish();
  await expect(reader.caption).toHaveText("Solved!");
  await expect(confirmation).toHaveAccessibleName(/\(didn’t happen then\)$/);
  await expect(reader.text.getByRole("button", { name: "You cut" })).toHaveCount(1);
  await expect(reader.text.getByRole("button", { name: "(goal)" })).toContainText(
    await reader.named(scenesOf("multi-paxos").scenes[2]!.turn!.win!),
  );
  await expect(reader.text.getByRole("button", { name: "A crashes. (happened)" })).toBeVisible();
  expect(lab.consoleErrors).toEqual([]);
});

test("the forecast gives the new time of an event that a move delays", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/saga?scene=3.exercise");
  const request = reader.text.getByRole("listitem").filter({ hasText: /^1\.3\ss/ });
  await lab.button("Agent B: pause").click();
  await expect(reader.text).toContainText("You paused Agent B.");
  await lab.goTo(2.05);
  await expect(request).toContainText("Hasn’t happened");
  await lab.button("Agent B: resume").click();
  await expect(reader.text).toContainText("You resumed Agent B.");
  await lab.goTo(2.8);
  await expect(reader.caption).toHaveText("Solved!");
  await expect(request).toContainText(/Delayed until 2\.05\ss/);
  await expect(reader.text).toContainText(
    /You paused Agent B\..*You resumed Agent B\..*Delayed until/s,
  );
  expect(await axeViolations(page)).toEqual([]);
});

test("a custom lesson whose picture has no envelopes offers a form for lies", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  const form = page.getByRole("form", { name: "Forge messages" });
  const choice = (name: string) => form.getByRole("combobox", { name });
  const apply = form.getByRole("button", { name: "Apply" });
  await page.emulateMedia({ reducedMotion: "reduce" });
  const link = editedLesson("pbft", /`show lies`(?= `pace)/g, "`show stage`");
  await page.goto(`./${link}?scene=3.exercise`);
  // The tool is `lie r0 pre-prepare`, so there's no choice of liar or topic.
  await expect(form.getByRole("combobox")).toHaveCount(3);
  await expect(apply).toBeDisabled();
  await choice("A tells B").selectOption("swapped");
  await choice("A tells C").selectOption("swapped");
  await apply.click();
  await expect(reader.text.getByRole("button", { name: "You made A lie to" })).toHaveCount(2);
  await expect(apply).toBeDisabled();
  expect(await axeViolations(page)).toEqual([]);
  await lab.goTo(1.35);
  await expect(reader.caption).toHaveText("Solved!");
  expect(lab.consoleErrors).toEqual([]);
});

test("a message that is dropped before the run starts is marked as lost", async ({ page }) => {
  const { opens, solution } = scenesOf("byzantine-generals").scenes[0]!.turn!;
  const [, at, move] = /^at (\S+) (drop m\d+)$/.exec(solution[0]!)!;
  expect(parseScriptTime(at!)).toBe(opens);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/byzantine-generals?scene=1.exercise");
  await expect(new Reader(page).button("Play")).toBeVisible();
  const picture = page.locator("#stage [data-illustration]");
  await expect(picture).toBeVisible();
  await expect(picture.locator("[data-mark=cross]")).toHaveCount(0);
  await page.evaluate((line) => window.netsplit.do(line), move!);
  await expect(picture.locator("[data-mark=cross]")).toHaveCount(1);
});

test("in an untimed exercise, a late move applies from the start and keeps the other one", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  const choose = async (label: string): Promise<void> => {
    await reader.text.getByRole("radio", { name: label }).click();
    await expect.poll(async () => (await lab.state()).time).toBe(8_000_000);
    await expect(reader.text.getByRole("radio", { name: label })).toBeChecked();
  };
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/load-balancing?scene=3.exercise");
  await expect(reader.button("Back to lesson")).toBeVisible();
  await lab.goTo(15);
  await choose("Weighted");
  await lab.goTo(30);
  await choose("25%");
  await lab.goTo(60);
  await expect(reader.caption).toHaveText("Solved!");
  expect(lab.consoleErrors).toEqual([]);
});

test("an untimed exercise can be solved by watching each move's result before the next", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/causal-broadcast?scene=5.exercise");
  await expect(reader.button("Back to lesson")).toBeVisible();
  for (const [friend, result] of [
    ["Cat", "Cat’s vector went to Ann"],
    ["Cat", "Cat is rescued"],
    ["Ann", "Solved!"],
  ] as const) {
    await page
      .locator("#stage [data-illustration]")
      .getByRole("button", { name: new RegExp(`^${friend}`) })
      .click();
    await reader.button("Play").click();
    await expect(page.locator("main")).toContainText(result);
  }
  expect(lab.consoleErrors).toEqual([]);
});

test("an untimed exercise offers the moves of its start, and counts a double click once", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  const expectWin = async (): Promise<void> => {
    await expect(reader.caption).toHaveText("Press Play to see what happens.");
    await lab.goTo(60);
    await expect(reader.caption).toHaveText("Solved!");
  };
  await page.emulateMedia({ reducedMotion: "reduce" });
  // This untimed version of the exercise is won by crashing A at the start, which erases Oslo.
  const link = editedLesson(
    "raft-replication",
    /`goal after 5s before 5\.995s n1 CRASHES`.*`solution at 5\.7s crash n1`/g,
    "`goal c2 RETURNS read: ok, value Rome` `ends 10s` `solution at 5.1s crash n1` `untimed`",
  );
  await page.goto(`./${link}?scene=7.exercise`);
  await expect(reader.caption).toContainText("Take your time");
  // By the end, the exercise's own script has crashed A.
  await lab.goTo(60);
  await reader.button("A: crash").click();
  await expectWin();

  await reader.goTo("raft-replication", "3.exercise");
  await expect(reader.caption).toContainText("Take your time");
  await lab.goTo(8.8);
  await reader.button("B: start an election").dblclick();
  await expectWin();
  expect(lab.consoleErrors).toEqual([]);
});
