/** Parses a role-play, which is a “Your turn” section that has a `you` directive and a `####` heading for each decision. */
import { fills, numbersIn } from "../../sdk/teaching/blanks.ts";
import type { Choice, Decision, RolePlay, Setting } from "../../sdk/teaching/scenes.ts";
import { LessonError } from "./error.ts";
import {
  bindSpaces,
  hasLabel,
  lineOf,
  parseDirectives,
  renderHtml,
  renderParagraph,
  splitSections,
  textOf,
  type Node,
  type ReadRun,
  type Section,
} from "./markdown.ts";
import { parseSetting, parseStep } from "./staging.ts";
import { EXERCISE_PREFIX, parseAnswer, SOLVED_LABEL } from "./text.ts";

/** The lengths, in characters, that fit in the bar under the canvas on a phone. */
const MAX_LENGTH = { question: 110, choice: 20, reply: 130 };
const MAX_DECISIONS = 8;
const MAX_CHOICES = 4;
const MAX_BLANKS = 4;

/** Parses a role-play, which keeps its scene's setting unless it says otherwise. @throws LessonError */
export function parseRolePlay(section: Section, scene: Setting, runs: ReadRun): RolePlay {
  const line = lineOf(section.heading);
  let you = "";
  const { beside: _, phoneStage, ...base } = scene;
  const keepsStage = phoneStage && !section.directives.some(({ word }) => word === "stage");
  const setting = parseSetting(
    section,
    runs,
    { ...base, ...(keepsStage && { phoneStage }) },
    { you: (rest) => void (you = rest) },
  );
  if (setting.stage && !setting.stage.some(({ id }) => id === you))
    throw new LessonError(line, `“you ${you}” must name one of the nodes in “stage”`);
  const end = section.body.findIndex((node) => hasLabel(node, SOLVED_LABEL));
  if (end < 0) throw new LessonError(line, `a role-play ends with a **${SOLVED_LABEL}** paragraph`);
  const body = section.body.slice(0, end);
  const decisions = splitSections(body, 4);
  if (decisions.length === 0 || decisions.length > MAX_DECISIONS)
    throw new LessonError(line, `a role-play needs 1 to ${MAX_DECISIONS} decisions (####)`);
  const [done, ...more] = section.body.slice(end);
  return {
    task: renderParagraph(section.heading.children!, EXERCISE_PREFIX.length),
    you,
    briefing: renderHtml(body.slice(0, body.indexOf(decisions[0]!.heading))),
    setting,
    decisions: decisions.map((decision) => parseDecision(decision, setting, runs)),
    done: renderParagraph(done!.children!.slice(1)) + renderHtml(more),
  };
}

function parseDecision(section: Section, setting: Setting, runs: ReadRun): Decision {
  const line = lineOf(section.heading);
  const [list, ...rest] = section.body;
  const items = list?.type === "list" && rest.length === 0 ? list.children! : [];
  if (items.length < 2 || items.length > MAX_CHOICES)
    throw new LessonError(line, `a decision has only a list of 2 to ${MAX_CHOICES} choices`);
  const choices = items.map((item) => parseChoice(item, setting, runs));
  if (choices.filter(({ right }) => right).length !== 1)
    throw new LessonError(line, "exactly one choice must be correct; mark it with [x]");
  checkLength("question", section.title, line);
  const isTyped = section.directives.some(({ word }) => word === "typed");
  const typed = (): void => checkBlanks(choices, line);
  const lead = parseStep(section, line, setting.opens, runs, { typed });
  return { ask: bindSpaces(section.title), lead, choices, ...(isTyped && { isTyped }) };
}

/** Checks that the right choice makes a form, and that no other choice has the same numbers. */
function checkBlanks(choices: readonly Choice[], line: number): void {
  const answer = choices.find(({ right }) => right)!.text;
  const numbers = numbersIn(answer);
  if (numbers.length === 0 || numbers.length > MAX_BLANKS || /\d,\d{3}/.test(answer))
    throw new LessonError(
      line,
      `“typed” needs a right choice with 1 to ${MAX_BLANKS} numbers, without thousands separators`,
    );
  const twin = choices.find(({ right, text }) => !right && fills(text, numbers));
  if (twin)
    throw new LessonError(
      line,
      `“typed” can’t tell “${twin.text}” from “${answer}” by its numbers`,
    );
}

/** Parses an answer that has directives between its label and its reply. */
function parseChoice(item: Node, { opens }: Setting, runs: ReadRun): Choice {
  const line = lineOf(item);
  const [paragraph] = item.children ?? [];
  const [label, ...nodes] = paragraph?.children ?? [];
  const start = nodes.findIndex((node) => node.type !== "inlineCode" && textOf(node).trim() !== "");
  const reply = start < 0 ? [] : nodes.slice(start);
  const children = label ? [label, ...reply] : [];
  const answer = parseAnswer({ ...item, children: [{ type: "paragraph", children }] });
  let event: string | undefined;
  const directives = parseDirectives({ type: "paragraph", children: nodes.slice(0, start) });
  const does = (rest: string): void => void (event = rest);
  const outcome = parseStep({ directives }, line, opens, runs, { does });
  const plays = outcome.moves.length > 0;
  if (answer.right && (outcome.run || !plays || !event))
    throw new LessonError(line, "the right choice continues the run, with “to” and “does”");
  if (!answer.right && directives.length > 0 && !(outcome.run && plays && event))
    throw new LessonError(line, "to show where a wrong choice leads, give “run,” “to,” and “does”");
  checkLength("choice", answer.text, line);
  checkLength("reply", reply.map(textOf).join("").trim(), line);
  return { ...answer, outcome, ...(event !== undefined && { event }) };
}

function checkLength(what: keyof typeof MAX_LENGTH, { length }: string, line: number): void {
  if (length > MAX_LENGTH[what])
    throw new LessonError(
      line,
      `a ${what} can have at most ${MAX_LENGTH[what]} characters, but this one has ${length}`,
    );
}
