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
  [`\`bad queue = 1\` \`try 1\` _Go._${" a".repeat(33)}`, "at most 32 words"],
  ["`try 1` _Go._ Why.", "write an outcome like"],
  [`${CALM}\n\n  Another paragraph.`, "write an outcome like"],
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
  expect(rewordOutcomes(itemsOf("_Wait._ Oh no!", item), outcomes)[1]).toEqual({
    ...outcomes[1],
    goal: "Hurry.",
    text: "<p>Hooray!</p>",
  });
  expect(() => rewordOutcomes(itemsOf(item), outcomes)).toThrow("needs 2 outcomes, but it has 1");
});

test.each([1, 5])("a toy can't have %i outcomes", (count) => {
  const items = itemsOf(...Array.from({ length: count }, () => CALM));
  expect(() => parseOutcomes(items, 1)).toThrow("2 to 4 outcomes");
});

test("a toy can have four outcomes of any tone, with goals of eight words", () => {
  const tones = ["good", "mixed", "bad", "good"];
  const lines = tones.map((tone) => `\`${tone} queue = 1\` \`try 1\` _a b c d e f g h_ Why.`);
  expect(parseOutcomes(itemsOf(...lines), 1).map(({ tone }) => tone)).toEqual(tones);
});

test("a list of only outcomes leaves nothing behind in the text", () => {
  const { children } = markdown.parse(`### Toy\n\nTry it.\n\n- [ ] ${CALM}`) as Node;
  expect(splitOutcomes(splitSections(children!, 3)[0]!).rest.body.map(textOf)).toEqual(["Try it."]);
});
