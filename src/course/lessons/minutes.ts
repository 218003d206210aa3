/** Estimates how long a lesson takes, from its text and its playback. */
import type { LessonScene, SceneLesson, ScenePart } from "../../sdk/teaching/scenes.ts";

/** A typical speed for studying technical text, which is slower than ordinary reading. */
const WORDS_PER_MINUTE = 150;
/** The time that a learner takes to choose an answer, in wall seconds. */
const THINKING = 15;
/** The time assumed for a pause, or for playing up to an event whose time only the simulator knows, in wall seconds. */
const SHORT_MOVE = 2;

function countWords(texts: readonly (string | undefined)[]): number {
  return texts
    .join(" ")
    .replaceAll(/<[^>]*>/g, " ")
    .split(/\s+/)
    .filter((word) => /\w/.test(word)).length;
}

/** Returns what a student reads in one step or question. Of a question's replies, that's only the right one. */
function textsOf(part: ScenePart): readonly (string | undefined)[] {
  if (part.type === "beat") return [part.watch, part.caption, part.texts.student, part.solved];
  const replies = part.answers.map(({ text, right, reply }) => (right ? `${text} ${reply}` : text));
  return [part.ask, part.text, ...replies];
}

/** Returns how long a scene plays or waits for an answer, in wall seconds. */
function playingTime(scene: LessonScene): number {
  let time = scene.opens;
  let seconds = 0;
  for (const part of scene.parts) {
    if (part.type === "question") {
      seconds += part.skipped ? 0 : THINKING;
      continue;
    }
    time = part.run?.opens ?? time;
    for (const move of part.moves) {
      if ("halt" in move) {
        seconds += part.skipped ? 0 : SHORT_MOVE;
        continue;
      }
      const microsPerSecond = (move.pace ?? scene.pace) * 1e6;
      const to = "at" in move.to ? move.to.at : time + SHORT_MOVE * microsPerSecond;
      seconds += part.skipped ? 0 : Math.max(0, to - time) / microsPerSecond;
      time = to;
    }
  }
  return seconds;
}

type Track = Pick<SceneLesson, "question" | "scenes" | "remember" | "opening">;

/** Returns the minutes that the opening card, each scene, and the summary take, in that order and unrounded. */
export function minutesByScene({ question, scenes, remember, opening }: Track): readonly number[] {
  const reading = (texts: readonly (string | undefined)[]): number =>
    countWords(texts) / WORDS_PER_MINUTE;
  return [
    reading([
      question,
      opening.problem,
      opening.knowFirst,
      ...opening.cast.map(({ text }) => text),
    ]),
    ...scenes.map((scene) => reading(scene.parts.flatMap(textsOf)) + playingTime(scene) / 60),
    reading([remember]),
  ];
}

/** Returns the whole minutes that it takes to read and watch one track of a lesson, without its exercises. */
export function estimateMinutes(track: Track): number {
  return Math.ceil(minutesByScene(track).reduce((sum, minutes) => sum + minutes));
}

/** Returns the lesson with its length on its opening card. */
export function withMinutes(lesson: SceneLesson): SceneLesson {
  const minutes = estimateMinutes(lesson);
  const required = lesson.scenes.filter(({ isOptional }) => !isOptional);
  const optionalMinutes = minutes - estimateMinutes({ ...lesson, scenes: required });
  const length = { minutes, ...(optionalMinutes > 1 && { optionalMinutes }) };
  return { ...lesson, opening: { ...lesson.opening, ...length } };
}
