/** Parses a toy's outcomes: the list of ways in which its run can end, which the learner tries to find. */
import type { Comparison, Operand, ToyOutcome } from "../../sdk/teaching/scenes.ts";
import { numberOf } from "../../sim/parameter-range.ts";
import { LessonError } from "./error.ts";
import {
  applyDirectives,
  bindSpaces,
  lineOf,
  parseDirectives,
  renderParagraph,
  splitItems,
  textOf,
  type Node,
  type Section,
} from "./markdown.ts";

const USAGE =
  "write an outcome like: - [ ] `bad queue > 10` `try 25%` _Overload the server._ Requests arrive faster than they leave.";
const MAX_OUTCOMES = 4;
const MAX_WORDS = { goal: 8, explanation: 32 };

const inlineNodes = (item: Node): readonly Node[] => item.children?.[0]?.children ?? [];

/** Separates the items of a toy's task list (`- [ ] …`), which are its outcomes, from the rest of its section. */
export function splitOutcomes(section: Section): { items: readonly Node[]; rest: Section } {
  const isTask = ({ checked }: Node): boolean => typeof checked === "boolean";
  const items = section.body.flatMap(({ children = [] }) => children.filter(isTask));
  // Markdown merges a task list with a bulleted list that comes right before it.
  const body = section.body.flatMap((node) => {
    if (node.type !== "list") return node;
    const children = node.children!.filter((item) => !isTask(item));
    return children.length > 0 ? { ...node, children } : [];
  });
  return { items, rest: { ...section, body } };
}

/** Parses the outcomes of a toy that has `sliders` sliders. @throws LessonError if one is malformed. */
export function parseOutcomes(items: readonly Node[], sliders: number): readonly ToyOutcome[] {
  if (items.length < 2 || items.length > MAX_OUTCOMES)
    throw new LessonError(lineOf(items[0]!), `a toy has 2 to ${MAX_OUTCOMES} outcomes`);
  return items.map((item) => parseOutcome(item, sliders));
}

/** Gives outcomes the child's words. @throws LessonError unless there is one item for each. */
export function rewordOutcomes(
  items: readonly Node[],
  outcomes: readonly ToyOutcome[],
): readonly ToyOutcome[] {
  if (items.length !== outcomes.length)
    throw new LessonError(
      lineOf(items[0]!),
      `the child’s version needs ${outcomes.length} outcomes, but it has ${items.length}`,
    );
  return outcomes.map((outcome, i) => ({ ...outcome, ...parseWords(items[i]!) }));
}

function parseOutcome(item: Node, sliders: number): ToyOutcome {
  const words = parseWords(item);
  const nodes = inlineNodes(item);
  const children = nodes.slice(0, nodes.findIndex(isGoal));
  const tests: Pick<ToyOutcome, "tone" | "conditions">[] = [];
  const examples: (readonly string[])[] = [];
  const test = (tone: ToyOutcome["tone"]) => (rest: string, line: number) =>
    void tests.push({
      tone,
      conditions: rest.split(" and ").map((text) => parseComparison(text, line)),
    });
  applyDirectives(
    { directives: parseDirectives({ type: "paragraph", children }) },
    {
      good: test("good"),
      mixed: test("mixed"),
      bad: test("bad"),
      try: (rest, line) => void examples.push(splitItems(rest, sliders, line)),
    },
  );
  if (tests.length !== 1 || examples.length !== 1) throw new LessonError(lineOf(item), USAGE);
  return { ...words, ...tests[0]!, example: examples[0]! };
}

const isGoal = ({ type }: Node): boolean => type === "emphasis";

function parseWords(item: Node): Pick<ToyOutcome, "goal" | "text"> {
  const nodes = inlineNodes(item);
  const start = nodes.findIndex(isGoal);
  const explanation = nodes.slice(start + 1);
  if (start < 0 || explanation.length === 0 || item.children!.length > 1)
    throw new LessonError(lineOf(item), USAGE);
  const plain = { goal: textOf(nodes[start]!), explanation: explanation.map(textOf).join("") };
  for (const part of ["goal", "explanation"] as const)
    if (plain[part].trim().split(/\s+/).length > MAX_WORDS[part])
      throw new LessonError(
        lineOf(item),
        `an outcome’s ${part} can have at most ${MAX_WORDS[part]} words`,
      );
  return { goal: bindSpaces(plain.goal), text: renderParagraph(explanation) };
}

function parseComparison(text: string, line: number): Comparison {
  const [, name, operator, operand] = /^([a-z]\S*) ([<>]=?|!?=) (\S+|"[^"]*")$/.exec(text) ?? [];
  if (!name || !operand)
    throw new LessonError(line, `“${text}” isn’t a comparison; write it like: queue > 10`);
  return [name, operator as Comparison[1], parseOperand(operand)];
}

function parseOperand(text: string): Operand {
  if (text === "none") return null;
  if (text.startsWith('"')) return text.slice(1, -1);
  return Number.isNaN(numberOf(text)) ? { name: text } : numberOf(text);
}
