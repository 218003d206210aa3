import { readFile } from "node:fs/promises";
import AxeBuilder from "@axe-core/playwright";
import { expect, test, type Page } from "@playwright/test";
import { newLesson } from "../src/course/lessons/add-scene.ts";
import { formatLessonFile } from "../src/course/lessons/source.ts";
import type { Beat } from "../src/sdk/teaching/scenes.ts";
import { linkTo } from "./pages/custom-link.ts";
import { Lab } from "./pages/lab.ts";
import { LessonEditor } from "./pages/lesson-editor.ts";
import { whilePainting } from "./pages/painting.ts";
import { Reader, scenesOf } from "./pages/reader.ts";
import { visit } from "./pages/visit.ts";

const LABEL = "It isn’t part of Netsplit";
const FILE = formatLessonFile(newLesson());
const savedProgress = (page: Page) =>
  page.evaluate(() => localStorage.getItem("netsplit.progress"));

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

async function startNewLesson(page: Page): Promise<LessonEditor> {
  await visit(page, "#/teach/lessons");
  await page.getByRole("button", { name: "New lesson" }).click();
  const editor = new LessonEditor(page);
  await editor.ready();
  await expect(editor.caption).toHaveText("What question does this lesson answer?");
  return editor;
}

test("an instructor changes a sentence and shares it", async ({ page, browser }) => {
  const { caption } = scenesOf("cap").scenes[1]!.parts[0] as Beat;
  const changed = "In our class, this write never reaches the other side.";
  const lab = new Lab(page);
  const editor = new LessonEditor(page);
  await visit(page, "#/cap?scene=2.1");
  await new Reader(page).waitForBeat(caption);
  await page.getByRole("link", { name: "Edit this lesson" }).click();
  await expect(editor.caption).toHaveText(caption);
  await editor.replaceLine(caption, `### ${changed}`);
  await expect(editor.caption).toHaveText(changed);
  await editor.ready();
  const link = await editor.share();
  expect(link.length).toBeLessThan(300);
  expect(lab.consoleErrors).toEqual([]);

  const student = await browser.newPage({ reducedMotion: "reduce" });
  const reader = new Reader(student);
  await student.goto(link);
  await expect(student.getByText(LABEL)).toBeVisible();
  await student.getByRole("button", { name: /^Scene 2:/ }).click();
  await reader.waitForBeat(changed);
  await student.reload();
  await reader.waitForBeat(changed);
  // Finishing a scene of the copy doesn't count for the real lesson, whose text is unchanged.
  await student.getByRole("button", { name: /^Scene 7:/ }).click();
  await expect(student).toHaveURL(/scene=7\.1$/);
  for (const at of [/scene=7\.2$/, /scene=7\.3$/, /scene=8\.1$/]) {
    await expect(reader.caption).toHaveAttribute("aria-busy", "false");
    await reader.button("Next").click();
    await expect(student).toHaveURL(at);
  }
  expect(await savedProgress(student)).toBeNull();
  await visit(student, "#/cap?scene=2.1");
  await reader.waitForBeat(caption);
  await expect(student.getByText(LABEL)).toHaveCount(0);
  await student.close();

  // The draft outlasts a reload, until it's discarded.
  await page.reload();
  await expect(editor.caption).toHaveText(changed);
  page.once("dialog", (dialog) => void dialog.accept());
  await page.getByRole("button", { name: "Discard changes" }).click();
  await expect(editor.preview.getByText(changed)).toHaveCount(0);
  await expect(page.getByText("No changes yet")).toBeVisible();
});

test("mistakes are shown at their lines, and the preview keeps the last good version", async ({
  page,
}) => {
  const editor = await startNewLesson(page);
  const scan = new AxeBuilder({ page }).exclude("iframe");
  expect((await whilePainting(page, () => scan.analyze())).violations).toEqual([]);
  await editor.replaceLine("`to 1s`", "`to soon`");
  await expect(editor.problems).toContainText("lesson.md, line 20: “soon” isn’t a stopping point");
  await expect(page.locator("[data-mark=error]")).toHaveText("`to soon`");
  await expect(editor.caption).toHaveText("Say what just happened.");
  await editor.replaceLine("`to soon`", "`to c2 returns`");
  await expect(editor.problems).toContainText("line 20: “to c2 returns” waits for an event");
  const files = page.getByRole("combobox", { name: "File" });
  await files.selectOption("runs/scene-1.txt");
  await editor.replaceLine("client c1", "at 100ms client c9 read x");
  await expect(editor.problems).toContainText("runs/scene-1.txt, line 5:");
  await files.selectOption("lesson.md");
  await editor.problems.getByRole("button").click();
  await editor.replaceLine("client c9", "at 100ms client c2 read x");
  await editor.ready();
  await expect(editor.preview.getByRole("alert")).toHaveCount(0);
});

test("a lab's moment becomes a scene that stops in the same state", async ({ page }) => {
  const lab = new Lab(page);
  await lab.open("raft-election");
  await page.evaluate(() => window.netsplit.do("at 1s crash n1"));
  await lab.goTo(3);
  const { time, hash } = await lab.state();
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("button", { name: "Add this moment as a scene" }).click();
  await page.getByRole("button", { name: "New lesson" }).click();
  const editor = new LessonEditor(page);
  await editor.ready();
  await page.goto(`${await editor.share()}?scene=1.1`);
  expect(await new Reader(page).waitForBeat("Say what just happened.")).toEqual({ time, hash });
});

test("a Sandbox design becomes a scene, and the saved file opens when it's dropped", async ({
  page,
}) => {
  const editor = await startNewLesson(page);
  await page.getByRole("combobox", { name: "Show" }).selectOption("Sandbox");
  await expect(
    editor.preview.locator("#stage[data-design=true] [data-node]").first(),
  ).toBeVisible();
  await page.getByRole("button", { name: "Add this moment as a scene" }).click();
  await expect(editor.preview.getByText("Scene 2 of 2")).toBeVisible();
  await editor.ready();
  await editor.share();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save file" }).click();
  const file = await readFile(await (await download).path(), "utf8");

  await visit(page, "#/glossary");
  await expect(page.getByRole("heading", { name: "Glossary" })).toBeVisible();
  await new Lab(page).drop("my-lesson.lesson.md", file);
  await expect(page.getByText(LABEL)).toBeVisible();
  await page.getByRole("button", { name: /^Scene 2:/ }).click();
  await expect(page.locator("[data-node^=api]").first()).toBeVisible();
  await page.getByRole("button", { name: "Lab", exact: true }).click();
  await expect(page.getByRole("heading", { name: "Sandbox" })).toBeVisible();
});

test("a lesson with HTML, an image, or a program doesn't open, and loads nothing", async ({
  page,
}) => {
  const foreign: string[] = [];
  page.on(
    "request",
    (request) => request.url().includes("example.com") && foreign.push(request.url()),
  );
  for (const [from, to, message] of [
    ["Describe the", "<b>Describe</b>", "line 7: a lesson can’t contain HTML"],
    ["Describe the", "![a](https://example.com/a.png)", "line 7: a lesson can’t contain images"],
    ["scenario cap", "scenario workshop", "line 1: a lesson can’t run a Workshop program"],
  ] as const) {
    await visit(page, linkTo(FILE.replace(from, to)));
    await expect(page.getByText(message)).toBeVisible();
  }
  await visit(page, linkTo(FILE).slice(0, -40));
  await expect(page.getByText("damaged or incomplete")).toBeVisible();
  // As a file, it opens in the editor, where its author can fix it.
  await new Lab(page).drop("mine.md", FILE.replace("Describe the", "<b>Describe</b>"));
  await expect(new LessonEditor(page).problems).toContainText("line 7:");
  expect(foreign).toEqual([]);
});

test("a lesson without a story is told at the student's level, and keeps its label when presented", async ({
  page,
}) => {
  await visit(page, `${linkTo(FILE)}?scene=1.1&level=five&present=1`);
  await new Reader(page).waitForBeat("Say what just happened.");
  await expect(page.getByText(LABEL)).toBeVisible();
  await expect(page).toHaveURL(/level=student/);
});
