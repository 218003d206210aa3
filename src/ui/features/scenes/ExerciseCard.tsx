import { Eye } from "lucide-react";
import { useStore } from "zustand";
import type { Exercise } from "../../../lessons/catalog/lesson-scenes.ts";
import { Button } from "../../components/Button.tsx";
import { assignedTask } from "../../store/assigned-task.ts";
import own from "./Exercise.module.css";
import { ExerciseForecast } from "./ExerciseForecast.tsx";
import { ExerciseTools } from "./ExerciseTools.tsx";
import styles from "./Scenes.module.css";
import { Solved, StarRow, TurnHeading } from "./TurnText.tsx";
import { useHasFailed } from "./use-has-failed.ts";
import { useLessonPlayer } from "./use-lesson-player.ts";

/** Shows an exercise: its task, and the tools that the learner needs to solve it. */
export function ExerciseCard({ exercise }: { readonly exercise: Exercise }) {
  const player = useLessonPlayer();
  const state = useStore(player.state, (all) => all.exercise);
  const playing = player.exercise?.playing;
  const met = state?.status?.met ?? null;
  if (state === null) return null;
  return (
    <section className={own.exercise} aria-label="Your turn">
      <TurnHeading task={exercise.task} />
      {met === null && exercise.watch !== null && (
        <p className={`${styles.watch} ${own.watch}`}>
          <Eye aria-hidden="true" />
          {exercise.watch}
        </p>
      )}
      {met === null && playing && <ExerciseTools key={state.attempt} playing={playing} />}
      <ShowSolution />
      <Solved html={met && exercise.done} />
      {exercise.forecast && <ExerciseForecast />}
      {met !== null && !state.isShown && <StarRow />}
    </section>
  );
}

/** Offers the solution after a failure. It's away from the buttons that retry, so that no one clicks it by accident. */
function ShowSolution() {
  const player = useLessonPlayer();
  const { id, scene } = useStore(player.state);
  const isAssigned = useStore(assignedTask, (task) => task?.id === id && task.scene === scene + 1);
  const hasFailed = useHasFailed();
  if (!hasFailed || isAssigned) return null;
  return (
    <p>
      <Button onClick={() => void player.exercise!.showSolution()}>Show solution</Button>
    </p>
  );
}
