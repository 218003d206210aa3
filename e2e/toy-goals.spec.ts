/** Tests a toy's goals. `every-lesson.spec.ts` meets the goals of the other lessons' toys. */
import { expect, test } from "@playwright/test";
import type { Beat } from "../src/sdk/teaching/scenes.ts";
import { meetGoals } from "./lesson-steps/toys.ts";
import { Lab } from "./pages/lab.ts";
import { Reader, scenesOf } from "./pages/reader.ts";
import { axeViolations } from "./pages/scan.ts";

const toy = scenesOf("load-balancing").scenes[2]!.parts.at(-1) as Beat;
const outcomes = toy.outcomes!;

test("meeting all of a toy's goals earns a star, and a met goal can be replayed", async ({
  page,
}) => {
  const lab = new Lab(page);
  const goals = page.getByRole("region", { name: "Goals" });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/load-balancing?scene=3.3");
  await expect(goals).toContainText("Where you start");
  await expect(goals).toContainText(outcomes[0]!.text.replaceAll(/<.*?>/g, ""));
  await expect(goals).toContainText("Goals: 0 of 2");
  await expect(goals).not.toContainText(outcomes[0]!.goal);
  await expect(page.getByRole("banner")).toContainText(/0\/\d+ stars/);

  await meetGoals(page, outcomes);
  await expect(page.getByRole("banner")).toContainText(/1\/\d+ stars/);
  expect(await axeViolations(page)).toEqual([]);

  const { goal, text, example } = outcomes[1]!;
  await goals.getByRole("button", { name: goal }).press("Space");
  await expect(goals).toContainText(text.replaceAll(/<.*?>/g, ""));
  await expect(page.getByRole("region", { name: "Experiment" })).toContainText(example[0]!);

  const reader = new Reader(page);
  await reader.setLevel("Like I’m five");
  await expect(goals).toContainText("Goals: 2 of 2");

  await reader.goTo("load-balancing", "end");
  await page.reload();
  await expect(page.getByRole("region", { name: "Your stars" })).toContainText(
    /Experiments completed\s*1 of/,
  );
  expect(lab.consoleErrors).toEqual([]);
});

test("dragging past a goal explains it, but only letting go meets it", async ({ page }) => {
  const goals = page.getByRole("region", { name: "Goals" });
  const slider = page.getByRole("region", { name: "Experiment" }).getByRole("slider");
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/load-balancing?scene=3.3");
  await expect(goals).toContainText("Goals: 0 of");
  const { x, y, width, height } = (await slider.boundingBox())!;

  await slider.hover();
  await page.mouse.down();
  await expect(goals.locator("[aria-current=true]")).toHaveText(outcomes[1]!.goal);
  await page.mouse.move(x + width, y + height / 2);
  await expect(goals.locator("[aria-current=true]")).toHaveText(outcomes[2]!.goal);
  await expect(page.getByRole("region", { name: "Experiment" })).toHaveAttribute(
    "aria-busy",
    "false",
  );
  await expect(goals).toContainText("Goals: 0 of");
  await page.mouse.up();
  await expect(goals).toContainText("Goals: 1 of");
});

test("a toy that plays by itself lists its goals before it reaches its end", async ({ page }) => {
  const goals = page.getByRole("region", { name: "Goals" });
  const reader = new Reader(page);
  await page.goto("./#/load-balancing?scene=3.2");
  // While the beat is playing, Next only skips to its end.
  await reader.waitForBeat(
    "The balancer switches to least connections. A’s count is the highest, so A gets nothing new.",
  );
  await reader.button("Next").click();
  const marks = page.getByRole("region", { name: "Experiment" }).locator("[data-tone]");
  await expect(goals).toContainText("Goals: 0 of 2");
  await expect(marks).toHaveCount(0);
  await expect(marks).toHaveCount(1, { timeout: 40_000 });
  await expect(goals).toContainText("Goals: 0 of 2");
});

test("a slider has one handle in the picture, and they light up together", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/cap?scene=8.3");
  const handle = page.getByRole("slider", { name: "Delay between replicas, in the picture" });
  const slider = page.getByRole("region", { name: "Experiment" }).getByRole("slider");
  const lit = page.locator("[data-in-use]");
  await expect(page.getByRole("region", { name: "Experiment" })).toContainText("in the picture");
  await expect(handle).toHaveCount(1);
  await slider.hover();
  await expect(handle).toHaveAttribute("data-in-use");
  await page.mouse.move(0, 0);
  await expect(lit).toHaveCount(0);
  await handle.focus();
  await expect(lit).toHaveCount(2);
});

for (const position of ["3.exercise", "final"])
  test(`going to scene=${position} during a drag never brings back the toy's URL`, async ({
    page,
  }) => {
    const experiment = page.getByRole("region", { name: "Experiment" });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto("./#/load-balancing?scene=3.3");
    await experiment.getByRole("slider").hover();
    const { x, y } = (await experiment.getByRole("slider").boundingBox())!;
    await page.mouse.down();

    const visited = new Set<string>();
    page.on("framenavigated", (frame) => visited.add(new URL(frame.url()).hash));
    const hash = `#/load-balancing?scene=${position}`;
    await page.evaluate((address) => void (location.hash = address), hash);
    await page.mouse.move(x, y, { steps: 20 });
    await page.mouse.up();
    await expect(experiment).toBeHidden();
    expect([...visited]).toEqual([hash]);
  });

test("the exercise after a toy is announced once the toy's goals are met", async ({ page }) => {
  const last = scenesOf("global-snapshot").scenes[3]!.parts.at(-1) as Beat;
  const preview = page.getByText("Up next: an exercise");
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/global-snapshot?scene=4.4");
  await expect(page.getByRole("region", { name: "Goals" })).toContainText("Goals: 0 of");
  await expect(preview).toBeAttached();
  await expect(preview).toBeHidden();
  await meetGoals(page, last.outcomes!);
  await expect(preview).toBeVisible();
});
