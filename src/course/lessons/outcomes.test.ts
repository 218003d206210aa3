import { expect, test } from "vitest";
import { markdown, splitSections, textOf, type Node } from "./markdown.ts";
import { parseOutcomes, rewordOutcomes, splitOutcomes } from "./outcomes.ts";

const itemsOf = (...lines: string[]): readonly Node[] =>
  (markdown.parse(lines.map((line) => `- [ ] ${line}`).join("\n")) as Node).children![0]!.children!;

const CALM = "`good queue = 0` `try 1` _Keep up._ No one waits.";

test("an outcome has a tone, comparisons, an example, a goal, and an explanation", () => {
  const item =
    '`bad wait >= 2ms and queue > bottom.queue and who = "Ann B" and end != none` `try 25%` _Wait 2 ms._ The `line` is _long_.';
  expect(parseOutcomes(itemsOf(item, CALM), 1)[0]).toEqual({
    tone: "bad",
    conditions: [
      ["wait", ">=", 2_000],
      ["queue", ">", { name: "bottom.queue" }],
      ["who", "=", "Ann B"],
      ["end", "!=", null],
    ],
    example: ["25%"],
    goal: "Wait 2\u00A0ms.",
    text: "<p>The <code>line</code> is <em>long</em>.</p>",
  });
});

test.each([
  ["`bad queue == 1` `try 1` _Go._ Why.", "isn’t a comparison"],
  ["`if queue = 1` `try 1` _Go._ Why.", "use one of: good, mixed, bad, try"],
  ["`bad queue = 1` `try 1 | 2` _Go._ Why.", "must have 1"],
  ["`bad queue = 1` _Go._ Why.", "write an outcome like"],
  ["`bad queue = 1` `try 1` Why.", "write an outcome like"],
  ["`bad queue = 1` `try 1` _Go._", "write an outcome like"],
  ["`bad queue = 1` `try 1` _a b c d e f g h i_ Why.", "at most 8 words"],
])("%s is rejected at its line", (item, message) => {
  expect(() => parseOutcomes(itemsOf(CALM, item), 1)).toThrow(new RegExp(`line 2: .*${message}`));
});

test("outcomes can follow a bulleted list, which stays in the text", () => {
  const { children } = markdown.parse(`### Toy\n\n- A point\n\n- [ ] ${CALM}`) as Node;
  const { items, rest } = splitOutcomes(splitSections(children!, 3)[0]!);
  expect(items).toHaveLength(1);
  expect(rest.body.map(textOf)).toEqual(["A point"]);
});

test("the child's version rewords every outcome and keeps its conditions", () => {
  const outcomes = parseOutcomes(itemsOf(CALM, CALM), 1);
  const item = "_Hurry._ Hooray!";
  expect(rewordOutcomes(itemsOf(item, item), outcomes)[1]).toEqual({
    ...outcomes[1],
    goal: "Hurry.",
    text: "<p>Hooray!</p>",
  });
  expect(() => rewordOutcomes(itemsOf(item), outcomes)).toThrow("needs 2 outcomes, but it has 1");
});
