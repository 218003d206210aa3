/** Shows the stars that the learner earns in a lesson. */
import { Star } from "lucide-react";
import type { CSSProperties } from "react";
import { useStore } from "zustand";
import { isCustomLesson } from "../../store/lesson-loader.ts";
import { progress } from "../../store/progress.ts";
import { starsOf } from "../../store/stars.ts";
import styles from "./Stars.module.css";
import { useLessonPlayer } from "./use-lesson-player.ts";

/** Returns the open lesson's stars. A custom lesson has none, because it records no progress. */
export function useStars() {
  const player = useLessonPlayer();
  const id = useStore(player.state, (state) => state.id);
  const lesson = useStore(player.state, (state) => state.lesson);
  const done = useStore(progress.list);
  return id === null || lesson === null || isCustomLesson(id) ? [] : starsOf(id, lesson, done);
}

/** The running count in the lesson's header. */
export function StarCount() {
  const stars = useStars();
  const earned = stars.filter((star) => star.earned).length;
  if (stars.length === 0) return null;
  return (
    <p
      className={styles.count}
      title="Earn a star for each question that you get right on the first try, and for each puzzle, experiment, and exercise that you complete."
    >
      {/* A new key restarts the animation. */}
      <Star key={earned} aria-hidden="true" className={styles.star} data-earned={earned > 0} />
      {earned}/{stars.length}
      <span className="hidden"> stars</span>
    </p>
  );
}

const SPARKS = 14;

/** A star that bursts into view when the learner succeeds. */
export function StarBurst() {
  return (
    <span aria-hidden="true" className={styles.burst}>
      <Star className={styles.star} data-earned="true" />
      {Array.from({ length: SPARKS }, (_, i) => (
        <i key={i} style={{ "--turn": i / SPARKS } as CSSProperties} />
      ))}
    </span>
  );
}
