import { memo } from "react";
import type { Beat, SceneLesson } from "../../../lessons/catalog/lesson-scenes.ts";
import type { Level } from "../../../worker/messages/level.ts";
import { beatAt, type Position } from "../../store/scene-positions.ts";
import styles from "./Scenes.module.css";
import { Text } from "./Text.tsx";

interface EarlierTextProps extends Position {
  readonly lesson: SceneLesson;
  readonly level: Level;
}

/** Shows the text of everything before a position, so that the learner can scroll back and reread it. */
export const EarlierText = memo(function EarlierText({
  lesson,
  scene,
  part,
  level,
}: EarlierTextProps) {
  const beats = lesson.scenes
    .slice(0, scene + 1)
    .flatMap(({ parts }, i) =>
      parts.flatMap((beat, k) =>
        beat.type === "beat" && !beat.skipped && (i < scene || k < part)
          ? [{ beat, key: beatAt(lesson, { scene: i, part: k }) }]
          : [],
      ),
    );
  return (
    <section className={styles.earlier} aria-label="Earlier in this lesson">
      <Text html={lesson.opening.problem} />
      {beats.map(({ beat, key }) => (
        <div key={key}>
          <p className={styles.said}>{beat.watch}</p>
          <p className={styles.said}>{beat.caption}</p>
          <BeatText texts={beat.texts} level={level} />
          {beat.solved !== undefined && <Text html={beat.solved} />}
        </div>
      ))}
    </section>
  );
});

/**
 * Shows the explanation for one step (beat) of the lesson. At the Expert level, the student text comes first and the
 * expert text follows.
 */
export function BeatText({
  texts,
  level,
}: {
  readonly texts: Beat["texts"];
  readonly level: Level;
}) {
  const { student = "", expert } = texts;
  return (
    <>
      <Text html={student} />
      {level === "expert" && expert !== undefined && (
        <div className={styles.beyond}>
          <Text html={expert} />
        </div>
      )}
    </>
  );
}
