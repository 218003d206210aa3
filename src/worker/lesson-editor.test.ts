/** Tests the lesson editor's checks against the real simulation. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readLessonFile, readLessonSource } from "../../tools/vite/lessons.ts";
import { sweep, testSize } from "../../tools/vite/test-tiers.ts";
import { addScene, newLesson } from "../course/lessons/add-scene.ts";
import { findRunProblems } from "../course/lessons/check-runs.ts";
import { compileLesson } from "../course/lessons/custom.ts";
import { LESSON_FILE } from "../course/lessons/error.ts";
import { formatLessonFile, parseLessonFile, type LessonSource } from "../course/lessons/source.ts";
import { Host } from "./host.ts";
import { playRun } from "./messages/played-run.ts";
import { loadScenario, scenarioIds } from "./scenarios.ts";

type PlayedRuns = Map<string, ReturnType<typeof playRun>>;

function problemsOf(source: LessonSource, played: PlayedRuns = new Map()) {
  const host = new Host({ ids: scenarioIds, load: loadScenario }, () => () => false);
  return findRunProblems(compileLesson(source), (script) => {
    if (!played.has(script))
      played.set(
        script,
        playRun((request) => host.answer(request), script),
      );
    return played.get(script)!;
  });
}

const fileOf = (id: string): string =>
  fileURLToPath(new URL(`../lessons/${id}/lesson.md`, import.meta.url));

/** Returns a lesson's files as the editor gets them from the build. */
const sourceOf = (id: string) => parseLessonFile(formatLessonFile(readLessonSource(fileOf(id))));

test.each(testSize(["quorum"], sweep(scenarioIds)))(
  "%s opens in the editor without problems",
  async (id) => {
    expect(await problemsOf(sourceOf(id))).toEqual([]);
  },
);

test("an unchanged lesson compiles to what the build makes", () => {
  expect(compileLesson(sourceOf("quorum")).lesson).toEqual(readLessonFile(fileOf("quorum")));
});

const SOURCE = newLesson();
const TEXT = SOURCE.get(LESSON_FILE)!;

test.each([
  ["`to 1s`", "`to c2 returns`", "doesn’t happen between 0s and the run’s “until” time, 1s"],
  ["`to 1s`", "`to 1s` `to 500ms`", "already at 1s"],
  ["`to 1s`", "`to 1s` `light n1>n9`", "no node “n9”; use one of: n1,"],
  ["`to 1s`", "`to 1s` `figure tree`", "no figure “tree”"],
  ["`to 1s`", "`to 1s` `flag safety`", "no invariant “safety”"],
  ["`to 1s`", "`run scene-1` `to 1s` `slider size`", "no numeric parameter “size”"],
  ["`pace 0.2`", "`stage n1 1 1, x 2 2`", "no node “x”"],
])("replacing %s with %s is a problem at that line", async (from, to, message) => {
  const problems = await problemsOf(new Map(SOURCE).set(LESSON_FILE, TEXT.replace(from, to)));
  const line = TEXT.split("\n").findIndex((text) => text.includes(from)) + 1;
  expect(problems).toEqual([{ file: LESSON_FILE, line, what: expect.stringContaining(message) }]);
});

test("a mistake in a run is reported at its line in the file, counting comments", async () => {
  const file = "runs/scene-1.txt";
  const script = "# A comment\n\nscenario cap\n# Another\nat 1s crash n9\n";
  const problems = await problemsOf(new Map(SOURCE).set(file, script));
  expect(problems).toEqual([{ file, line: 5, what: expect.stringContaining("n9") }]);
});

test("a new lesson has no problems, also with a scene from a Sandbox design", async () => {
  const script = "scenario sandbox\nadd alice users\nadd api service\nwire alice api\nuntil 1s\n";
  expect(await problemsOf(addScene(SOURCE, { script, pace: 1 }).source)).toEqual([]);
});

const toyRuns: PlayedRuns = new Map();

test.each([
  ["frist-sent > 1", "there is no measurement “frist-sent”; did you mean “first-sent”?"],
  ["first-sent > bottom.frist-sent", "did you mean “bottom.first-sent”?"],
  ["botom.first-sent > 1 and nonsense > 1", "did you mean “bottom.first-sent”?"],
  ["set.sped > 1", "did you mean “set.speed”?"],
  ["violated.nonsense = 1", "there is no measurement “violated.nonsense”"],
])("a toy's outcome that tests %s is one problem at its line", async (condition, message) => {
  const source = sourceOf("load-balancing");
  const lines = source.get(LESSON_FILE)!.split("\n");
  const outcome = /^- \[ \] `(good|mixed|bad) [^`]+`/;
  const second = lines.findIndex((text) => outcome.test(text)) + 1;
  lines[second] = lines[second]!.replace(outcome, `- [ ] \`bad ${condition}\``);
  expect(await problemsOf(new Map(source).set(LESSON_FILE, lines.join("\n")), toyRuns)).toEqual([
    { file: LESSON_FILE, line: second + 1, what: expect.stringContaining(message) },
  ]);
});
