/** Parses a lesson's exam questions. Each is a bold paragraph, an optional `scene` directive, and an answer. */
import type { ExamQuestion } from "../../sdk/teaching/scenes.ts";
import { LessonError } from "./error.ts";
import {
  applyDirectives,
  isDirectiveLine,
  parseDirectives,
  renderHtml,
  type Node,
  type Section,
} from "./markdown.ts";

const isQuestion = ({ type, children = [] }: Node): boolean =>
  type === "paragraph" && children.length === 1 && children[0]!.type === "strong";

/** An answer can start with a line of code, so only a line that starts with `scene` holds directives. */
const namesScene = (node: Node | undefined): boolean =>
  node !== undefined && isDirectiveLine(node) && parseDirectives(node)[0]!.word === "scene";

function parseSceneNumber(text: string, line: number, sceneCount: number): number | null {
  if (text === "none") return null;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= sceneCount) return Number(text) - 1;
  throw new LessonError(
    line,
    `there is no scene “${text}”; use a number from 1 to ${sceneCount}, or “none”`,
  );
}

/**
 * Returns the questions in the “Exam questions” section of a lesson that has `sceneCount` scenes.
 *
 * @throws LessonError if a question names a scene that doesn't exist.
 */
export function parseExam({ body }: Section, sceneCount: number): readonly ExamQuestion[] {
  const starts = body.flatMap((node, i) => (isQuestion(node) ? [i] : []));
  return starts.map((start, i) => {
    const content = body.slice(start + 1, starts[i + 1]);
    const directives = namesScene(content[0]) ? parseDirectives(content.shift()!) : [];
    let source: Pick<ExamQuestion, "scene"> = {};
    applyDirectives(
      { directives },
      {
        scene: (text, line) => void (source = { scene: parseSceneNumber(text, line, sceneCount) }),
      },
    );
    return {
      question: renderHtml(body[start]!.children![0]!.children!),
      answer: renderHtml(content),
      ...source,
    };
  });
}
