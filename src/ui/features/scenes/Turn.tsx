import { useStore } from "zustand";
import { ExerciseCard } from "./ExerciseCard.tsx";
import { ExerciseControls } from "./ExerciseControls.tsx";
import { RolePlayCard } from "./RolePlayCard.tsx";
import { RolePlayControls } from "./RolePlayControls.tsx";
import styles from "./Scenes.module.css";
import { useStars } from "./Stars.tsx";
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
  const stars = useStars();
  if (part === "controls") return role ? <RolePlayControls /> : <ExerciseControls />;
  if (turn && exercise) return <ExerciseCard exercise={turn} />;
  if (rolePlay && role) return <RolePlayCard rolePlay={rolePlay} role={role} />;
  const here = parts?.[step];
  // A toy or a puzzle is already a task, so a second one would compete until the first is done.
  const current = toy ? "experiment" : here?.type === "beat" && here.isPuzzle ? "puzzle" : null;
  const isDone = stars.some((star) => star.scene === scene && star.what === current && star.earned);
  if (current && !isDone) return null;
  const isUnanswered = here?.type === "question" && !(answer && here.answers[answer.option]?.right);
  return (
    <section
      className={styles.offer}
      aria-label="Your turn"
      // The task could give away how the step ends, or the answer. It keeps its place so that the legend holds still.
      style={{ visibility: settled && !isUnanswered ? undefined : "hidden" }}
    >
      <h3 className={styles.where}>Up next: {current ? "an exercise" : "your turn"}</h3>
      <Text html={(turn ?? rolePlay)?.task ?? ""} />
    </section>
  );
}
