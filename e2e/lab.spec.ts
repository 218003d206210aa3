/** Tests what a new user does first in the lab, using a mouse and a keyboard. */
import { expect, test } from "@playwright/test";
import { Lab } from "./pages/lab.ts";
import { axeViolations } from "./pages/scan.ts";
import { visit } from "./pages/visit.ts";

let lab: Lab;
test.beforeEach(({ page }) => {
  lab = new Lab(page);
});
test.afterEach(() => expect(lab.consoleErrors).toEqual([]));

const statusOf = async (id: string) => (await lab.state()).nodes.find((n) => n.id === id)?.status;
const WEST = ["n1", "n2", "c1"];
const EAST = ["n3", "n4", "n5", "c2"];

test("entered from a scene, the lab has traffic, and an outage shows within seconds @fast", async ({
  page,
}) => {
  await page.goto("./#/cap");
  await expect(lab.picture).toHaveCount(1);
  await lab.button("Lab").click();
  await expect(page).toHaveURL(/#\/cap\/lab$/);
  await expect.poll(async () => (await lab.state()).playing).toBe(true);
  await lab.pause();
  expect(await lab.script()).toMatch(/^at \S+ set workload on$/m);
  await expect(lab.button("Undo")).toBeDisabled();

  await lab.goTo(6);
  await expect(lab.metrics).toContainText("100%");
  await lab.node("n3").click();
  await lab.drawPartition(WEST, EAST);
  await lab.goTo(9);
  await expect(lab.rightNow).toContainText(/Alice and Bob (aren’t being served|are stuck)/);
  await expect(lab.metrics).not.toContainText("100%");
  await lab.chooseMainSetting("AP available");
  await lab.goTo(16);
  await expect(lab.metrics).toContainText("100%");
  await expect(lab.rightNow).toContainText("In AP mode");
});

test("an old link to the laboratory still opens the lab", async ({ page }) => {
  await page.goto("./#/cap/laboratory");
  await expect(lab.button("More tools")).toBeVisible();
});

test("a click crashes a node and another restarts it, and the pane says why it still works @fast", async () => {
  await lab.open("cap");
  await lab.node("n3").click();
  await expect.poll(() => statusOf("n3")).toBe("crashed");
  await expect(lab.rightNow).toContainText("C is down");
  await lab.goTo(3);
  await expect(lab.rightNow).toContainText("Still working");
  await expect(lab.rightNow).toContainText("majority");
  await lab.node("n3").click();
  await expect.poll(() => statusOf("n3")).toBe("up");
});

test("clicks on a client send requests, and its menu can crash it", async ({ page }) => {
  await lab.open("cap");
  await lab.node("c1").click();
  await expect(lab.button("Undo client Alice write x Home")).toBeVisible();
  await lab.node("c1").click();
  await expect(lab.button("Undo client Alice read x")).toBeVisible();
  await lab.node("c1").click({ button: "right" });
  await page.getByRole("menuitem", { name: "Crash" }).click();
  await expect.poll(() => statusOf("c1")).toBe("crashed");
  await lab.node("c1").click();
  await expect.poll(() => statusOf("c1")).toBe("up");
});

test("a click on a passing message cuts its link, and a second click heals it", async ({
  page,
}) => {
  await lab.open("cap");
  // Use a message on the link from n1 to n3. No other link crosses that link, so the click's target is unambiguous.
  await lab.goTo(0.12);
  const message = page.getByRole("button", { name: /^Message .* from A to C/ });
  const { x, y } = await lab.centerOf(message);
  await page.mouse.click(x, y);
  await expect(lab.link("n1", "n3")).toHaveAccessibleName(/cut$/);
  await lab.link("n1", "n3").click();
  await expect(lab.link("n1", "n3")).not.toHaveAccessibleName(/cut/);
  expect(await lab.script()).not.toMatch(/move|drop|deliver/);
});

test("the run keeps playing after a message is clicked or dragged", async ({ page }) => {
  await lab.open("cap");
  await page.evaluate(() => window.netsplit.do("latency all 600s"));
  await lab.goTo(0.1);
  const [id] = await lab.messages();
  await page.evaluate((line) => window.netsplit.do(line), `move m${id} 50%`);
  await lab.goTo(0.11);
  const [from, to] = [
    await lab.centerOf(lab.message(id!)),
    await lab.pointNearMessage(id!, 0, 120),
  ];
  await lab.play();
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 5 });
  expect((await lab.state()).playing).toBe(false);
  await page.mouse.up();
  await expect(lab.button(`Undo drop m${id}`)).toBeVisible();
  expect((await lab.state()).playing).toBe(true);
});

test("a click that slips a few pixels cuts the link and doesn’t partition the network", async ({
  page,
}) => {
  await lab.open("cap");
  const { x, y } = await lab.centerOf(lab.link("n1", "n3"));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 3, y + 14, { steps: 3 });
  await page.mouse.up();
  await expect(lab.button("Undo cut A-C")).toBeVisible();
});

test("hovering says what a click does, and Inspect leaves the explanation in place", async ({
  page,
}) => {
  await lab.open("cap");
  const tooltip = page.locator("[data-tooltip]");
  await lab.link("n2", "n4").hover();
  await expect(tooltip).toContainText("Click to cut B–D");
  await lab.node("c2").hover();
  await expect(tooltip).toContainText("Click to send “write x Work”");
  await lab.node("n5").hover();
  await expect(tooltip).toContainText("Click to crash E");
  const { x, y } = await lab.centerOf(tooltip.getByRole("button", { name: "Inspect" }));
  await page.mouse.move(x, y, { steps: 4 });
  await tooltip.getByRole("button", { name: "Inspect" }).click();
  await expect(
    page.getByRole("region", { name: "Inspector" }).getByText("E", { exact: true }),
  ).toBeVisible();
  await expect(lab.rightNow).toBeInViewport();
  expect(await statusOf("n5")).toBe("up");
  await lab.button("Close").click();
  await expect(page.getByRole("region", { name: "Inspector" })).toHaveCount(0);
});

test("the keyboard can do what the mouse can @fast", async ({ page }) => {
  await lab.open("cap");
  await lab.node("n1").focus();
  await expect(lab.node("n1")).toHaveAttribute("aria-description", "Press to crash A");
  await page.keyboard.press("Enter");
  await expect.poll(() => statusOf("n1")).toBe("crashed");
  await lab.link("n2", "n4").focus();
  await page.keyboard.press("ContextMenu");
  await page.getByRole("menuitem", { name: "Cut B → D" }).press("Enter");
  await expect(lab.rightNow).toContainText("D can’t hear B");
  await page.getByRole("slider", { name: "Traffic" }).press("ArrowRight");
  await expect(lab.button("Undo set workload busy")).toBeVisible();
  await page.keyboard.press("h");
  await expect.poll(() => statusOf("n1")).toBe("up");
});

test("“Heal all” also restarts crashed nodes, and Undo takes that back @fast", async () => {
  await lab.open("cap");
  await lab.node("n3").click();
  await lab.drawPartition(WEST, EAST);
  await expect(lab.link("n1", "n3")).toHaveAccessibleName(/cut/);
  await lab.button("Heal all").click();
  await expect(lab.rightNow).toContainText("No faults right now");
  expect(await statusOf("n3")).toBe("up");
  await lab.button(/^Undo/).click();
  await expect.poll(() => statusOf("n3")).toBe("crashed");
  await expect(lab.link("n1", "n3")).toHaveAccessibleName(/cut/);
});

test("Undo returns to the run that a start-time setting replaced", async ({ page }) => {
  await lab.open("raft-replication");
  await lab.goTo(3);
  await lab.node("n5").click();
  await expect.poll(() => statusOf("n5")).toBe("crashed");
  const { hash } = await lab.state();
  await page.evaluate(() => window.netsplit.do("set servers 3"));
  await expect(lab.node("n5")).toHaveCount(0);
  await lab.pause();
  await lab.button(/^Undo Servers/).click();
  await expect.poll(async () => (await lab.state()).hash).toBe(hash);
});

test("the hint fades once its gestures have been used, and stays away", async ({ page }) => {
  await lab.open("cap");
  const hint = page.locator("[data-gesture-hint]");
  await lab.node("n3").click();
  await lab.link("n2", "n4").click();
  await expect(lab.button("Undo cut B-D")).toBeVisible();
  await expect(hint).toHaveAttribute("data-done", "false");
  await lab.drawPartition(WEST, EAST);
  await expect(hint).toBeHidden();
  await page.reload();
  await expect(hint).toHaveAttribute("data-done", "true");
});

test("the middle button pans, and “Reset view” undoes it", async ({ page }) => {
  await lab.open("cap");
  const before = await lab.centerOf(lab.node("n1"));
  await page.mouse.move(100, 700);
  await page.mouse.down({ button: "middle" });
  await page.mouse.move(180, 660, { steps: 3 });
  await page.mouse.up({ button: "middle" });
  await expect(lab.button("Reset view")).toBeVisible();
  const after = await lab.centerOf(lab.node("n1"));
  expect([after.x - before.x, after.y - before.y].map(Math.round)).toEqual([80, -40]);
  await lab.node("n1").click();
  await expect.poll(() => statusOf("n1")).toBe("crashed");
  await lab.button("Reset view").click();
  expect(await lab.centerOf(lab.node("n1"))).toEqual(before);
});

test("one explanation level applies to the pane, the log, the lesson, and the glossary", async ({
  page,
}) => {
  await lab.open("cap");
  const level = (name: string) => page.getByRole("radio", { name });
  const article = page.getByRole("article", { name: "Deep dive" });
  await expect(level("Student")).toBeChecked();
  await expect(article).toHaveCount(0);
  await lab.node("n3").click();
  await lab.openView("Event log");
  const log = page.getByRole("region", { name: "Other views of the run" });
  await expect(log).toContainText(/C crashe[sd]/);

  await level("Expert").check();
  await expect(article).toContainText("Gilbert and Lynch");
  await level("Like I’m five").check();
  await expect(lab.rightNow).toContainText("Bear is asleep");
  await expect(log).toContainText("asleep");
  await expect(page.locator("[data-gesture-hint]")).toContainText("Click a line to snip it");
  await expect(page.getByLabel("Headline metrics").getByRole("term")).toHaveText([
    /^went well/,
    /^old answers/,
    /^usual wait/,
  ]);
  await expect(page.getByLabel("Headline metrics")).not.toContainText(/\d ms/);
  await page.getByRole("link", { name: "Lesson", exact: true }).click();
  await expect(level("Like I’m five")).toBeChecked();
  await visit(page, "#/glossary");
  await page.reload();
  await expect(level("Like I’m five")).toBeChecked();
});

test("a child's clock shows whole seconds", async ({ page }) => {
  const lab = new Lab(page);
  const clock = page.getByRole("region", { name: "Playback controls" }).locator("time");
  await lab.open("cap");
  await lab.goTo(2.2);
  await expect(clock).toHaveText(/^2\.2\ss$/);
  await page.getByRole("radio", { name: "Like I’m five" }).check();
  await expect(clock).toHaveText(/^2\ss$/);
});

test("“More tools” remembers that it was opened, and Ctrl K reaches what it hides", async ({
  page,
}) => {
  await lab.open("cap");
  expect(await axeViolations(page)).toEqual([]);
  await expect(page.getByRole("tab")).toHaveCount(0);
  await lab.run("Go to Sequence diagram");
  await expect(lab.tab("Sequence diagram")).toBeFocused();
  await lab.button("More tools").click();
  await expect(page.getByRole("tab")).toHaveCount(0);
  await lab.button("More tools").click();
  await page.reload();
  await expect(lab.tab("Faults")).toBeVisible();
});

test("a client's tooltip words its request as the story does", async ({ page }) => {
  await lab.open("consistent-hashing");
  await lab.node("c1").hover();
  await expect(page.locator("[data-tooltip]")).toContainText("Click to send “save pizza = spicy”");
});

test("a numeric setting takes any value in its range, by typing or with its slider", async ({
  page,
}) => {
  await lab.open("consistent-hashing");
  await lab.openPanel("Settings");
  const settings = page.getByRole("region", { name: "Settings" });
  const field = settings.getByRole("textbox", { name: /^Virtual nodes/ });
  const slider = settings.getByRole("slider", { name: /^Virtual nodes/ });
  await field.fill("37");
  await field.press("Enter");
  await expect(slider).toHaveAttribute("aria-valuetext", "37");
  await slider.press("ArrowRight");
  await expect(field).toHaveValue("38");
  await field.fill("99999");
  await field.press("Enter");
  await expect(lab.toast).toContainText(/whole number from 1 to \d+; the nearest valid value is/);
  await expect(field).toHaveValue("38");
});

test("during an outage, checks say that they aren’t running and metrics are marked as stale", async ({
  page,
}) => {
  await lab.open("cap");
  const crashes = ["n1", "n2", "n3", "n4", "n5"].map((id) => `at 5s crash ${id}`);
  await page.evaluate(
    (script) => window.netsplit.open(script),
    ["scenario cap", ...crashes, "until 30s"].join("\n"),
  );
  await expect(page.getByRole("region", { name: "Guarantees" })).toContainText(
    "Not checked, because A is down",
  );
  await lab.openPanel("Checks");
  await expect(page.getByRole("region", { name: "All metrics" })).toContainText("No recent data.");
});

test("the browser’s Back button returns from the lesson to the run that was left", async ({
  page,
}) => {
  await lab.open("cap");
  await lab.goTo(2);
  await lab.node("n3").click();
  await expect(lab.button("Undo crash C")).toBeVisible();
  const { hash } = await lab.state();
  await page.getByRole("link", { name: "Lesson", exact: true }).click();
  await expect(lab.button("Lab")).toBeVisible();
  // Until the lesson has opened its own run, the lab's run is still there, and going back would prove nothing.
  await expect.poll(async () => (await lab.state()).hash).not.toBe(hash);
  await page.goBack();
  await expect(lab.rightNow).toContainText("C is down");
  await expect.poll(async () => (await lab.state()).hash).toBe(hash);
});

test("Undo turns chaos mode off before it takes back anything else", async () => {
  await lab.open("cap");
  await lab.node("n3").click();
  await lab.run("Chaos mode: High");
  await lab.button("Undo chaos mode").click();
  await expect(lab.button("Undo crash C")).toBeEnabled();
  expect(await statusOf("n3")).toBe("crashed");
});

test("a line that starts on a node says where to start instead", async ({ page }) => {
  await lab.open("cap");
  const { x, y } = await lab.centerOf(lab.node("n1"));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 60, y + 300, { steps: 4 });
  await page.mouse.up();
  await expect(lab.canvas).toContainText("start your line on empty canvas");
  await expect(lab.button("Undo")).toBeDisabled();
});

test("after a busy lesson plays with no tools open, the event log still has its messages", async ({
  page,
}) => {
  await lab.open("load-balancing");
  await page.evaluate(() =>
    window.netsplit.open("scenario load-balancing\nset load 95%\nuntil 1s"),
  );
  await lab.play();
  await expect.poll(async () => (await lab.state()).time).toBeGreaterThan(4_000_000);
  await lab.pause();
  await lab.openView("Event log");
  await page.getByRole("searchbox").fill("From Jamal");
  await expect(page.getByRole("list", { name: "Events" })).toContainText("From Jamal");
});

test("a setting that starts a new run doesn't start the suggestions over", async ({ page }) => {
  const lab = new Lab(page);
  const suggestion = page.getByRole("region", { name: "Try this" });
  await lab.open("three-phase-commit");
  await lab.node("tm").click();
  await lab.button("Heal all").click();
  await expect.poll(() => lab.statusOf("tm")).toBe("up");
  await page.evaluate(() => window.netsplit.do("partition Bakery | Band"));
  await expect(suggestion).toContainText("Switch to 2PC");
  await page.getByRole("radio", { name: /^2PC/ }).click();
  await expect.poll(() => lab.statusOf("tm")).toBe("up");
  await expect(suggestion).toContainText("Switch to 2PC");
  await lab.node("tm").click();
  await expect(suggestion).not.toContainText("Switch to 2PC");
});

test("after a new run has started, no suggestion asks to repair the old one", async ({ page }) => {
  const suggestion = page.getByRole("region", { name: "Try this" });
  await lab.open("leader-election");
  await lab.goTo(3);
  await lab.node("n6").click();
  await expect(suggestion).toContainText("restart");
  await page.getByRole("radio", { name: /^Ring/ }).check();
  await expect(lab.node("n6")).not.toHaveAccessibleName(/down/);
  await expect(suggestion).not.toContainText("restart");
});

test("a lab that continues a scene says so, and can start fresh", async ({ page }) => {
  const lab = new Lab(page);
  const note = page.getByRole("region", { name: "Continued run" });
  const suggestion = page.getByRole("region", { name: "Try this" });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/byzantine-generals?scene=1.3");
  await expect(page.locator("#stage")).toContainText("Crushed!");
  await lab.button("Lab").click();
  await expect(note).toBeVisible();
  // This scene has only three generals, so Carl isn't there to be clicked.
  await expect(suggestion).toContainText("right-click the commander");

  await lab.button("Start fresh").click();
  await expect(note).toBeHidden();
  await expect(suggestion).toContainText("Click Carl");
  await page.getByRole("link", { name: "Lesson", exact: true }).click();
  await expect(page).toHaveURL(/scene=1\.3/);
  expect(lab.consoleErrors).toEqual([]);
});

test("a small laptop says what period the metrics cover", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto("./#/raft-election/lab");
  const periods = page.getByLabel("Headline metrics").getByText(/^, last \d+ s$/);
  await expect(periods).toHaveCount(3);
  for (const period of await periods.all()) await expect(period).toBeInViewport({ ratio: 1 });
});
