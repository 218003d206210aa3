/** Tests the “Your turn” exercises in lessons. */
import { expect, test } from "@playwright/test";
import { formatPosition } from "../src/ui/store/scene-positions.ts";
import { Lab } from "./pages/lab.ts";
import { Reader, scenesOf } from "./pages/reader.ts";

test("a learner who acts too late can rewind and try again earlier @fast", async ({ page }) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/quorum?scene=1.2");
  await reader.waitForBeat("c1 is told “done”. n3 does not have Oslo yet.");
  await page.keyboard.press("Space");
  await reader.button("Try it").click();
  await expect(reader.button("Play")).toBeVisible();

  await lab.goTo(1.32);
  await page.evaluate(() => window.netsplit.do("cut n1-n2"));
  await lab.goTo(60);
  await expect(reader.caption).toContainText("That didn’t work.");

  await reader.button("Rewind").click();
  await expect.poll(async () => (await lab.state()).time).toBe(1_220_000);
  await page.evaluate(() => window.netsplit.do("cut n1-n2"));
  await lab.goTo(60);
  await expect(reader.caption).toHaveText("Solved!");
  expect(lab.consoleErrors).toEqual([]);
});

test("for a tool that takes an amount, a click selects the target and the amount is set next to the canvas", async ({
  page,
}) => {
  const lab = new Lab(page);
  const reader = new Reader(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/lock-lease?scene=3.2");
  await reader.waitForBeat("alice looks at her clock: there is time left. She goes on.");
  await reader.button("Try it").click();
  await lab.node("alice").click();
  const speed = page.getByRole("slider", { name: "Clock rate for alice" });
  await expect(speed).toHaveValue("0.5");
  await speed.fill("1");
  await lab.goTo(9);
  await expect(reader.caption).toHaveText("Solved!");

  await page.goto("./#/lock-lease?scene=5.3");
  await reader.button("Try it").click();
  await lab.link("alice", "storage").click();
  await expect(page.getByRole("slider", { name: "Latency alice → storage" })).toBeVisible();
  expect(lab.consoleErrors).toEqual([]);
});

test("in a partition exercise, drawing a line on the canvas creates a partition", async ({
  page,
}) => {
  const lab = new Lab(page);
  const lesson = scenesOf("cap");
  const scene = lesson.scenes.findIndex(({ turn }) => turn?.tools.includes("partition"));
  await page.goto(
    `./#/cap?scene=${formatPosition(lesson, { scene, part: lesson.scenes[scene]!.parts.length - 1 })}`,
  );
  await lab.button("Try it").click();
  await expect(lab.button("Pick nodes…")).toBeVisible();
  const { x, y, width, height } = (await lab.canvas.boundingBox())!;
  await page.mouse.move(x + width * 0.55, y + 8);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.55, y + height - 8, { steps: 8 });
  await page.mouse.up();
  await expect(lab.node("n1")).toHaveAccessibleName(/of the partition/);
});

test("T opens the exercise and focuses its tools, and Space plays it", async ({ page }) => {
  const reader = new Reader(page);
  await page.goto("./#/quorum?scene=2.3");
  await reader.waitForBeat("n1 and n2 confirmed Oslo. n3 and n2 answered the read.");
  await page.keyboard.press("t");
  await expect(page.getByRole("group", { name: "Tools" })).toBeFocused();
  for (const key of ["ArrowRight", "Space"]) await page.keyboard.press(key);
  await expect(reader.button("Pause")).toBeVisible();
});
