/** Parses the text of beats and questions, which is written the same way in the student's and the child's track. */
import type { Answer, Beat, Level, Question } from "../../src/sdk/teaching/scenes.ts";
import {
  applyDirectives,
  hasLabel,
  LessonError,
  lineOf,
  renderHtml,
  textOf,
  type Node,
  type Section,
} from "./lesson-markdown.ts";

export const EXERCISE_PREFIX = "Your turn: ";
export const REMEMBER = "Remember this";
export const SOLVED_LABEL = "Solved:";
const WATCH_LABEL = "Watch:";
const MAX_WATCH_WORDS = 20;

/** Parses a beat's caption, Watch line, and explanation. @throws LessonError if the Watch line is malformed. */
export function parseBeatText({ title, body }: Section): Pick<Beat, "caption" | "watch" | "texts"> {
  const misplaced = body.slice(1).find((node) => hasLabel(node, WATCH_LABEL));
  if (misplaced)
    throw new LessonError(
      lineOf(misplaced),
      `a beat has one **${WATCH_LABEL}** line, before its other text`,
    );
  const [first, ...rest] = body;
  if (!first || !hasLabel(first, WATCH_LABEL)) return { caption: title, texts: textsByLevel(body) };
  const watch = textOf(first).slice(WATCH_LABEL.length).trim();
  const words = watch.match(/\S+/g)?.length ?? 0;
  if (words === 0 || words > MAX_WATCH_WORDS)
    throw new LessonError(
      lineOf(first),
      `a Watch line needs 1 to ${MAX_WATCH_WORDS} words, but this one has ${words}`,
    );
  return { caption: title, watch, texts: textsByLevel(rest) };
}

const LEVEL_LABELS: Readonly<Record<string, Level>> = {
  "Student:": "student",
  "Like I’m five:": "five",
  "Like I'm five:": "five",
  "Expert:": "expert",
};

/**
 * Splits the text of a lesson step (beat) by explanation level. A label such as `**Expert:**` applies to its own
 * paragraph and the following ones, up to the next label.
 */
function textsByLevel(body: readonly Node[]): Beat["texts"] {
  const found = new Map<Level, Node[]>();
  let level: Level = "student";
  for (const node of body) {
    const [first, next, ...more] = node.type === "paragraph" ? node.children! : [];
    const label = first?.type === "strong" ? LEVEL_LABELS[textOf(first)] : undefined;
    let own = node;
    if (label) {
      level = label;
      const start = next && { ...next, ...(next.value && { value: next.value.trimStart() }) };
      own = { ...node, children: start ? [start, ...more] : [] };
    }
    found.set(level, [...(found.get(level) ?? []), own]);
  }
  return Object.fromEntries([...found].map(([name, nodes]) => [name, renderHtml(nodes)]));
}

/** Parses a multiple-choice question. @throws LessonError if it's malformed. */
export function parseQuestion(section: Section): Question {
  applyDirectives(section, {});
  const list = section.body.find(({ type }) => type === "list");
  const answers = (list?.children ?? []).map(parseAnswer);
  const line = lineOf(section.heading);
  if (answers.length < 2) throw new LessonError(line, "a question needs at least two answers");
  if (answers.filter(({ right }) => right).length !== 1)
    throw new LessonError(line, "exactly one answer must be correct; mark it with [x]");
  const text = renderHtml(section.body.filter((node) => node !== list));
  const ask = section.title.replace(/^\?\s*/, "");
  return { type: "question", ask, text, answers: shuffleAnswers(answers, ask) };
}

/**
 * Authors write the correct answer first, so this picks a position for it. The position depends on the question and is
 * the same in every build.
 */
function shuffleAnswers(answers: readonly Answer[], question: string): readonly Answer[] {
  const wrong = answers.filter(({ right }) => !right);
  const index = question.length % answers.length;
  return wrong.toSpliced(
    index,
    0,
    answers.find(({ right }) => right)!,
  );
}

/** Parses an answer and its feedback, such as `- [x] *Oslo.* Yes. Both have it.` */
function parseAnswer(item: Node): Answer {
  const [paragraph, ...more] = item.children ?? [];
  const [answer, next, ...rest] = paragraph?.children ?? [];
  if (typeof item.checked !== "boolean" || answer?.type !== "emphasis" || !next)
    throw new LessonError(lineOf(item), "write an answer like: - [x] *Oslo.* Yes, because …");
  const reply = { ...next, ...(next.value && { value: next.value.trimStart() }) };
  return {
    text: textOf(answer),
    right: item.checked,
    reply: renderHtml([{ type: "paragraph", children: [reply, ...rest] }, ...more]),
  };
}
