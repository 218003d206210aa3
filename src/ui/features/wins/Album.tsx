import { Play, Star } from "lucide-react";
import { useStore } from "zustand";
import starStyles from "../scenes/Stars.module.css";
import { useStars } from "../scenes/Stars.tsx";
import { useIsChildTrack, useLessonPlayer } from "../scenes/use-lesson-player.ts";
import styles from "./Album.module.css";
import { findPhoto, photoKey } from "./photos.ts";
import { Print } from "./Print.tsx";

/** Shows a frame for each of the lesson's exercises, with a photo of the learner's own win. A click opens the exercise. */
export function Album() {
  const player = useLessonPlayer();
  const { id, lesson } = useStore(player.state);
  const isChild = useIsChildTrack();
  const exercises = useStars().filter(({ what }) => what === "turn");
  return (
    <ul className={styles.album} aria-label="Exercises">
      {exercises.map(({ scene, earned }) => {
        const photo = earned ? findPhoto(photoKey(id, scene, isChild)) : undefined;
        return (
          <li key={scene}>
            <button
              type="button"
              data-solved={earned}
              onClick={() => void player.goToExercise(scene)}
            >
              <span className={styles.frame} aria-hidden="true">
                {photo && <Print photo={photo} />}
                {earned ? <Star className={starStyles.star} data-earned="true" /> : <Play />}
              </span>
              {lesson?.scenes[scene]?.title}
              <span className="hidden"> ({earned ? "solved" : "not solved yet"})</span>
            </button>
          </li>
        );
      })}
    </ul>
  );
}
