import { useStore } from "zustand";
import { usePage } from "../../components/lab-context.ts";
import styles from "../../features/scenes/Scenes.module.css";
import { useLessonPlayer } from "../../features/scenes/use-lesson-player.ts";

/**
 * Dims the previous step's picture while a slow device simulates the next step's run. If that step has a picture, the
 * veil says so, and a phone makes room for it right away.
 */
export function OpeningVeil() {
  const { lesson, scene, part, settled, challenge, exercise, role } = useStore(
    useLessonPlayer().state,
  );
  const isStaged = usePage((page) => page.staged !== null);
  if (isStaged || settled) return null;
  const current = lesson?.scenes[scene];
  const beat = current?.parts.slice(0, part + 1).findLast((one) => one.type === "beat");
  const shows = beat?.shows === undefined ? current?.shows : beat.shows;
  const awaitsPicture = challenge !== null || (!exercise && !role && Boolean(shows));
  return (
    <p className={styles.veil} data-awaits-picture={awaitsPicture || undefined}>
      Loading…
    </p>
  );
}
