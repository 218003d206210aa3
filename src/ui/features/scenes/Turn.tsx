import { useStore } from "zustand";
import { ExerciseCard } from "./ExerciseCard.tsx";
import { ExerciseControls } from "./ExerciseControls.tsx";
import { RolePlayCard } from "./RolePlayCard.tsx";
import { RolePlayControls } from "./RolePlayControls.tsx";
import styles from "./Scenes.module.css";
import { Text } from "./Text.tsx";
import { useLessonPlayer } from "./use-lesson-player.ts";

export interface TurnProps {
  /** The card goes in the pane, and the controls go under the canvas. */
  readonly part: "card" | "controls";
}

/** Shows a part of the scene's exercise or role-play. Until that has started, the card is a preview. */
export function Turn({ part }: TurnProps) {
  const {
    lesson,
    scene,
    part: step,
    exercise,
    role,
    toy,
    settled,
    answer,
  } = useStore(useLessonPlayer().state);
  const { turn, rolePlay, parts } = lesson?.scenes[scene] ?? {};
  if (part === "controls") return role ? <RolePlayControls /> : <ExerciseControls />;
  if (turn && exercise) return <ExerciseCard exercise={turn} />;
  if (rolePlay && role) return <RolePlayCard rolePlay={rolePlay} role={role} />;
  const here = parts?.[step];
  const followsTask = toy !== null || (here?.type === "beat" && here.isPuzzle === true);
  const isUnanswered = here?.type === "question" && !(answer && here.answers[answer.option]?.right);
  return (
    <section
      className={styles.offer}
      aria-label="Your turn"
      data-follows-task={followsTask}
      // The task could give away how the step ends, or the answer. It keeps its place so that the legend holds still.
      style={{ visibility: settled && !isUnanswered ? undefined : "hidden" }}
    >
      <h3 className={styles.where}>Up next: {followsTask ? "an exercise" : "your turn"}</h3>
      <Text html={(turn ?? rolePlay)?.task ?? ""} />
    </section>
  );
}
