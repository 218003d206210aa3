/**
 * Handles imports such as `./lesson.md?minutes`, which yield only the lesson's length. This lets the home page show
 * how long each lesson takes without downloading it.
 */
import type { Plugin } from "vite";
import type { LessonScene, SceneLesson, ScenePart } from "../../src/sdk/teaching/scenes.ts";
import { readLessonFile } from "./lessons.ts";

const QUERY = "?minutes";
const VIRTUAL_PREFIX = "\0minutes:";

/** A typical speed for studying technical text, which is slower than ordinary reading. */
const WORDS_PER_MINUTE = 150;
/** The time that a learner takes to choose an answer, in wall seconds. */
const THINKING = 15;
/** The time assumed for a pause, or for playing up to an event whose time only the simulator knows, in wall seconds. */
const SHORT_MOVE = 2;

function countWords(texts: readonly (string | undefined)[]): number {
  return (
    texts
      .join(" ")
      .replaceAll(/<[^>]*>/g, " ")
      .match(/\S*\w\S*/g)?.length ?? 0
  );
}

/** Returns what a student reads in one step or question. Of a question's replies, that's only the right one. */
function textsOf(part: ScenePart): readonly (string | undefined)[] {
  if (part.type === "beat") return [part.caption, part.texts.student];
  const replies = part.answers.map(({ text, right, reply }) => (right ? `${text} ${reply}` : text));
  return [part.ask, part.text, ...replies];
}

/** Returns how long a scene plays or waits for an answer, in wall seconds. */
function playingTime(scene: LessonScene): number {
  let time = scene.opens;
  let seconds = 0;
  for (const part of scene.parts) {
    if (part.type === "question") {
      seconds += THINKING;
      continue;
    }
    time = part.run?.opens ?? time;
    for (const move of part.moves) {
      if ("halt" in move) {
        seconds += SHORT_MOVE;
        continue;
      }
      const microsPerSecond = (move.pace ?? scene.pace) * 1e6;
      const to = "at" in move.to ? move.to.at : time + SHORT_MOVE * microsPerSecond;
      seconds += Math.max(0, to - time) / microsPerSecond;
      time = to;
    }
  }
  return seconds;
}

/** Returns the whole minutes that it takes to read and watch a lesson at the student level, without its exercises. */
export function estimateMinutes({
  question,
  scenes,
  remember,
}: Pick<SceneLesson, "question" | "scenes" | "remember">): number {
  const words = countWords([
    question,
    remember,
    ...scenes.flatMap(({ parts }) => parts.flatMap(textsOf)),
  ]);
  const seconds = scenes.reduce((sum, scene) => sum + playingTime(scene), 0);
  return Math.ceil(words / WORDS_PER_MINUTE + seconds / 60);
}

export function lessonMinutes(): Plugin {
  return {
    name: "netsplit:minutes",
    enforce: "pre",
    resolveId: {
      filter: { id: /\.md\?minutes$/ },
      async handler(source, importer) {
        const file = await this.resolve(source.slice(0, -QUERY.length), importer);
        return file && `${VIRTUAL_PREFIX}${file.id}.js`;
      },
    },
    load: {
      filter: { id: new RegExp(`^${VIRTUAL_PREFIX}`) },
      handler(id) {
        const file = id.slice(VIRTUAL_PREFIX.length, -".js".length);
        this.addWatchFile(file);
        return `export default ${estimateMinutes(readLessonFile(file))};`;
      },
    },
  };
}
