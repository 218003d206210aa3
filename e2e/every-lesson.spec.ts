/**
 * Runs the same browser checks on every lesson. New lessons are found automatically from their folders. The lesson
 * player itself is tested in `scenes.spec.ts`. Each lesson's claims, solutions, and rules are tested without a browser.
 */
import { expect, test } from "@playwright/test";
import type { SceneLesson } from "../src/sdk/teaching/scenes.ts";
import { Lab } from "./pages/lab.ts";
import { expectPhoneFirstScreen, expectQuietFirstScreen } from "./pages/lab-checks.ts";
import { LESSONS } from "./pages/lessons.ts";
import { Reader, scenesOf } from "./pages/reader.ts";
import { axeViolations } from "./pages/scan.ts";

/** Steps through a whole lesson with the keyboard. For each question, it picks a wrong answer before the right one. */
async function read(reader: Reader, lesson: SceneLesson): Promise<void> {
  const { keyboard } = reader.page;
  await reader.waitForBeat(lesson.opening.caption);
  await keyboard.press("Space");
  for (const { parts, stage } of lesson.scenes) {
    let caption = "";
    let before = 0;
    for (const part of parts) {
      if (part.type === "beat" && part.run) before = 0;
      if (part.skipped) continue;
      if (part.type === "beat") {
        ({ caption } = part);
        const { time } = await reader.waitForBeat(caption);
        expect(time, caption).toBeGreaterThanOrEqual(before);
        before = time;
        if (stage) expect(await reader.nodeIds()).toEqual(stage.map(({ id }) => id).toSorted());
      } else {
        await expect(reader.text.getByRole("heading", { level: 2 })).toHaveText(
          await reader.named(part.ask),
        );
        const right = part.answers.findIndex((answer) => answer.right);
        const reply = reader.text.getByRole("status");
        await keyboard.press(String(right === 0 ? 2 : 1));
        await expect(reply).not.toBeEmpty();
        await expect(reply).toContainText("Wrong answer");
        const wrongly = await reply.innerText();
        await keyboard.press(String(right + 1));
        await expect(reply).not.toHaveText(wrongly);
        // The run stays paused while the learner considers the question.
        expect((await reader.waitForBeat(caption)).time).toBe(before);
      }
      await keyboard.press("Space");
    }
  }
  await expect(reader.text.getByRole("heading", { name: "Key takeaways" })).toBeVisible();
}

// Caching the whole site for offline use would double each test's time, and it has tests of its own.
test.beforeEach(({ page }) =>
  page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, "serviceWorker")),
);

for (const lesson of LESSONS) {
  // Only the CAP lesson is tagged `@fast`, so the quick subset of the tests checks just that lesson.
  test(lesson === "cap" ? `${lesson} @fast` : lesson, async ({ page }) => {
    const lab = new Lab(page);
    const reader = new Reader(page);
    const scenes = scenesOf(lesson);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto(`./#/${lesson}`);
    await reader.waitForBeat(scenes.opening.caption);

    await test.step("opens with only the basic controls and no accessibility violations", async () => {
      await expect(page.getByRole("tab")).toHaveCount(0);
      await expect(page.getByRole("region", { name: "Playback controls" })).toHaveCount(0);
      await expect(
        page.locator("main").getByRole("button", { name: /^(Back|Replay|Next|Start)/ }),
      ).toHaveCount(2);
      expect(await axeViolations(page)).toEqual([]);
    });

    await test.step("can be read to the end with one key, including its questions", () =>
      read(reader, scenes));

    await test.step("the child's story can be read to the end", async () => {
      await reader.setLevel("Like I’m five");
      await reader.button("Restart lesson").click();
      await reader.text.focus();
      await read(reader, scenes.child!);
      await reader.setLevel("Student");
    });

    await test.step("its lab matches the approved screenshot", async () => {
      await lab.open(lesson);
      await lab.goTo(6);
      await expect(lab.canvas).toHaveScreenshot(`${lesson}.png`);
    });

    await test.step("its lab opens with a quiet first screen", () => expectQuietFirstScreen(lab));
    await test.step("its lab fits on a phone", () => expectPhoneFirstScreen(lab));
    expect(lab.consoleErrors).toEqual([]);
  });
}
