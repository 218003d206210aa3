/** Tests the rules for `lesson.md`, by breaking the template's lesson in one place at a time. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readLessonFile } from "./lessons.ts";

const FILE = fileURLToPath(new URL("../template/lessons/my-lesson/lesson.md", import.meta.url));
const TEXT = readFileSync(FILE, "utf8");
/** The child's version of the exercise. */
const CHILD_TASK = /^> ### Your turn.*\n(>.*\n)+/m.exec(TEXT)![0];

test("the child's track has the student's positions, but only its own text", () => {
  const { scenes, child } = readLessonFile(FILE);
  expect(child!.scenes.map(({ parts }) => parts.length)).toEqual(
    scenes.map(({ parts }) => parts.length),
  );
  expect(child!.scenes[1]).toMatchObject({ title: "Numbered notes" });
  expect(child!.scenes[1]!.turn?.done).toContain("Note 3 got lost");
  expect(JSON.stringify(child)).not.toMatch(/sequence number|UDP/);
  expect(JSON.stringify(scenes)).not.toContain("Wendy");
});

test("the child's track can skip an exercise", () => {
  const { child } = readLessonFile(FILE, TEXT.replace(CHILD_TASK, "> `skip`\n"));
  expect(child!.scenes[1]!.turn).toBeNull();
});

test("a missing child's version is reported at its section's heading", () => {
  const line = TEXT.split("\n").findIndex((text) => text.startsWith("### Your turn")) + 1;
  expect(() => readLessonFile(FILE, TEXT.replace(CHILD_TASK, ""))).toThrow(
    new RegExp(`lesson\\.md: line ${line}: .*has no child’s version`),
  );
});

test("a beat can override its scene's board and flags, in both tracks", () => {
  const text = TEXT.replace("`opens 900ms`", "$& `board roles below` `flag a b`").replace(
    "`light w a`",
    "`board none` `flag none`",
  );
  const { scenes, child } = readLessonFile(FILE, text);
  for (const track of [scenes, child!.scenes]) {
    expect(track).toContainEqual(
      expect.objectContaining({ board: { figure: "roles", side: "below" }, flags: ["a", "b"] }),
    );
    expect(track.flatMap(({ parts }) => parts)).toContainEqual(
      expect.objectContaining({ board: null, flags: [] }),
    );
  }
});

test.each([
  ["## Before you start", "## Introduction", "needs an opening card"],
  ["**Solved:** ", "", "starts with **Solved:**"],
  ["> ## Numbered notes", "", "has no child’s version"],
  ["> ### The second messenger gets there first.", "> Hello.", "its own heading"],
  ["**Watch:** The same race", "The same race", "needs a **Watch:** line"],
  ["> **Watch:** Two messengers", "> Two messengers", "needs a **Watch:** line"],
  ["The same race", "word ".repeat(20), "1 to 20 words"],
  ["**Expert:** UDP", "**Like I’m five:** UDP", "with a blockquote"],
  [CHILD_TASK, "> ### Your turn: Snip.\n>\n> **Solved:** Yes.\n", "needs 2 numbered hints"],
  ["**Know first:**", "", "**Know first:**"],
  ["`opens 900ms`", "`beside 1-overtaken`", "two runs need all of"],
  ["`opens 900ms`", "`result 5 failed`", "isn’t a result"],
  ["`opens 900ms`", "`beside 1-overtaken` `titles A | B` `result R: count`", "its own labels"],
  ["`opens 900ms`", "`stage-phone w 1 2`", "the same nodes"],
  ["`light w a`", "`slider delay`", "its own “run”"],
  ["`light w a`", "`slider delay` `run 2-numbered`", "one fixed time"],
  ["`light w a`", "`slider delay 1 to`", "isn’t a slider"],
  ["`light w a`", "`board tree above`", "board tree below"],
  ["`tools cut, heal`", "$& `untimed`", "must make every move at"],
  ["`tools cut, heal`", "`tools drop` `untimed`", "needs a message in flight"],
  ["@log shown", "@shown", "isn’t a tag"],
  ["  otherwise:\n", "", "10 to 20 lines"],
])("replacing %j with %j is an error", (from, to, message) => {
  expect(() => readLessonFile(FILE, TEXT.replace(from, to))).toThrow(message);
});
