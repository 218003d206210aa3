import { useStore } from "zustand";
import { ExerciseCard } from "./ExerciseCard.tsx";
import { RolePlayCard } from "./RolePlayCard.tsx";
import styles from "./Scenes.module.css";
import { Text } from "./Text.tsx";
import { useLessonPlayer } from "./use-lesson-player.ts";

export { ExerciseTimeline } from "./ExerciseTimeline.tsx";
export { RolePlayControls } from "./RolePlayControls.tsx";

/** Previews the scene's exercise or role-play, and shows it in full once it has started. */
export function TurnCard() {
  const { lesson, scene, exercise, role } = useStore(useLessonPlayer().state);
  const { turn, rolePlay } = lesson?.scenes[scene] ?? {};
  if (turn && exercise) return <ExerciseCard exercise={turn} />;
  if (rolePlay && role) return <RolePlayCard rolePlay={rolePlay} role={role} />;
  return (
    <section className={styles.offer} aria-label="Your turn">
      <h3 className={styles.where}>Your turn</h3>
      <Text html={(turn ?? rolePlay)?.task ?? ""} />
    </section>
  );
}
