import { Check, Eye, Link, Star } from "lucide-react";
import { useStore } from "zustand";
import type { Exercise } from "../../../lessons/catalog/lesson-scenes.ts";
import { copyLinkText } from "../files/copy.ts";
import { useLab } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import own from "./Exercise.module.css";
import { ExerciseForecast } from "./ExerciseForecast.tsx";
import { ExerciseTools } from "./ExerciseTools.tsx";
import styles from "./Scenes.module.css";
import starStyles from "./Stars.module.css";
import { useStars } from "./Stars.tsx";
import { Text } from "./Text.tsx";
import { useLessonPlayer } from "./use-lesson-player.ts";

export { ExerciseTimeline } from "./ExerciseTimeline.tsx";

/** Shows an exercise: its task, and the tools that the learner needs to solve it. */
export function ExerciseCard({ exercise }: { readonly exercise: Exercise }) {
  const player = useLessonPlayer();
  const state = useStore(player.state, (all) => all.exercise);
  const { playing } = player.exercise;
  const met = state?.status?.met ?? null;
  if (state === null)
    return (
      <section className={styles.offer} aria-label="Your turn">
        <h3 className={styles.where}>Your turn</h3>
        <Text html={exercise.task} />
      </section>
    );
  return (
    <section className={own.exercise} aria-label="Your turn">
      <p className={styles.where}>
        Your turn <CopyLink />
      </p>
      <div role="heading" aria-level={2} className={own.task}>
        <Text html={exercise.task} />
      </div>
      {met === null && exercise.watch !== null && (
        <p className={`${styles.watch} ${own.watch}`}>
          <Eye aria-hidden="true" />
          {exercise.watch}
        </p>
      )}
      {met === null && playing && <ExerciseTools key={state.attempt} playing={playing} />}
      <div role="status">
        {met !== null && (
          <div className={own.done}>
            <h3>
              <Check aria-hidden="true" />
              Why that works
            </h3>
            <Text html={exercise.done} />
          </div>
        )}
      </div>
      {exercise.forecast && <ExerciseForecast />}
      {met !== null && !state.isShown && <StarRow />}
    </section>
  );
}

/** Shows every star that the lesson offers, so that a win is also visible progress. */
function StarRow() {
  const stars = useStars();
  if (stars.length === 0) return null;
  const count = stars.filter(({ earned }) => earned).length;
  return (
    <p className={own.stars}>
      <b>
        You have {count} of this lesson’s {stars.length} stars.
      </b>
      <span aria-hidden="true">
        {stars.map((_, i) => (
          <Star key={i} className={starStyles.star} data-earned={i < count} />
        ))}
      </span>
    </p>
  );
}

function CopyLink() {
  const lab = useLab();
  const player = useLessonPlayer();
  const copy = async (): Promise<void> =>
    lab.notifications.toast(
      await copyLinkText(Promise.resolve(player.link("class")), "Copied a link to this exercise."),
    );
  const label = "Copy a link to this exercise";
  return (
    <Button
      variant="plain"
      small
      className={own.copy}
      aria-label={label}
      title={label}
      onClick={() => void copy()}
    >
      <Link aria-hidden="true" />
    </Button>
  );
}
