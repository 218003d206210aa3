import { EXIT, type CommandResult } from "./command.ts";
import { listLessons, type LessonJson } from "./lessons.ts";

const ID_WIDTH = 25;

/** Implements `netsplit list`. */
export async function listCommand(): Promise<CommandResult<LessonJson[]>> {
  const json = await listLessons();
  return { json, text: json.map(formatLesson).join(""), code: EXIT.ok };
}

function formatLesson(lesson: LessonJson): string {
  const indent = " ".repeat(ID_WIDTH);
  const parameters = lesson.parameters.map((id) => {
    const range = lesson.ranges.find(({ parameter }) => parameter === id);
    const notes = [
      ...(range ? [`${range.min} to ${range.max}`] : []),
      ...(lesson.startOnly.includes(id) ? ["start only"] : []),
    ];
    return notes.length === 0 ? id : `${id} (${notes.join(", ")})`;
  });
  return [
    `${lesson.id.padEnd(ID_WIDTH - 1)} ${lesson.title}\n`,
    `${indent}rules: ${lesson.rules.join(", ") || "none"}\n`,
    `${indent}parameters: ${parameters.join(", ") || "none"}\n`,
  ].join("");
}
