import type { SyntheticEvent } from "react";
import type { SceneLesson } from "../../../lessons/catalog/lesson-scenes.ts";
import styles from "./EndOfLesson.module.css";
import { Text } from "./Text.tsx";
import { useLessonPlayer } from "./use-lesson-player.ts";

/** Scrolls an opened question into view, because its answer may be behind the bar at the foot of the pane. */
function revealAnswer({ currentTarget }: SyntheticEvent<HTMLDetailsElement>): void {
  if (currentTarget.open) currentTarget.scrollIntoView({ block: "nearest" });
}

/** Lists a lesson's exam questions. Each one opens to show its answer and a link to the scene that teaches it. */
export function PracticeQuestions({ lesson }: { readonly lesson: SceneLesson }) {
  const player = useLessonPlayer();
  if (lesson.exam.length === 0) return null;
  return (
    <>
      <h2>Practice questions</h2>
      {lesson.exam.map(({ question, answer, scene }) => (
        <details key={question} className={styles.question} onToggle={revealAnswer}>
          <summary>
            <Text html={question} />{" "}
            {scene === null && <span className={styles.tag}>Beyond the lesson</span>}
            {lesson.scenes[scene ?? -1]?.isOptional && (
              <span className={styles.tag}>From an optional scene</span>
            )}
          </summary>
          <Text html={answer} />
          {typeof scene === "number" && (
            <p>
              <a className={styles.further} href={player.link("lecturer", { scene, part: 0 })}>
                Review scene {scene + 1}: {lesson.scenes[scene]!.title}
              </a>
            </p>
          )}
        </details>
      ))}
    </>
  );
}
