/** Tests how role-plays are parsed, using edits to the one in the causal broadcast lesson. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readLessonFile } from "../../tools/vite/lessons.ts";
import { detourScene, mainScene } from "../sdk/teaching/role-play.ts";

const FILE = fileURLToPath(new URL("causal-broadcast/lesson.md", import.meta.url));
const TEXT = readFileSync(FILE, "utf8");
const START = TEXT.indexOf("### Your turn: Be Bob’s phone");

/** Parses the lesson after one replacement in its role-play. */
const parseWith = (old: string | RegExp, text: string) =>
  readLessonFile(FILE, TEXT.slice(0, START) + TEXT.slice(START).replace(old, text));

test("a role-play becomes two beats per decision, and the child's story leaves it out", () => {
  const { scenes, child } = parseWith("", "");
  const rolePlay = scenes[3]!.rolePlay!;
  expect(scenes[3]!.turn).toBeNull();
  expect(child!.scenes[3]).not.toHaveProperty("rolePlay");
  expect(mainScene(rolePlay).parts).toHaveLength(2 * rolePlay.decisions.length);
  const [wrong, right] = rolePlay.decisions[1]!.choices;
  expect(detourScene(rolePlay, wrong!)!.parts).toHaveLength(1);
  expect(detourScene(rolePlay, right!)).toBeNull();
});

test.each([
  ["`you bob`", "`you dan`", "must name one of the nodes"],
  ["- [ ] _Hold", "- [x] _Hold", "the right choice continues the run"],
  [/- \[x\] _Two_ `.*` Right/, "- [ ] _Two_ Right", "exactly one choice"],
  [/`does bob note delivered: text=Friday\?`/, "", "the right choice continues the run"],
  ["`run 4-bob-never-waits` `opens 1.13s`", "", "to show where a wrong choice leads"],
  ["_Neither_", "_Neither of those two messages_", "at most 20 characters"],
  ["`to 0.73s`", "`to 0.73s` `typed`", "needs a right choice with 1 to 4 numbers"],
  [
    /`to 1.53s`([^]*)_One_([^]*)_Two_/,
    "`to 1.53s` `typed`$1_2 more_$2_2_",
    "can’t tell “2 more” from “2”",
  ],
  ["**Solved:** You put", "You put", "ends with a **Solved:** paragraph"],
  ["**Solved:** You put", "**Solved:** Yes.\n\n### Your turn: Again.\n\n", "only one “Your turn”"],
])("replacing %s with “%s” is an error", (old, text, message) => {
  expect(() => parseWith(old, text)).toThrow(message);
});
