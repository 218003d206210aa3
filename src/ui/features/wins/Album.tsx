import { Play, Star } from "lucide-react";
import { useLayoutEffect, useRef } from "react";
import { useStore } from "zustand";
import starStyles from "../scenes/Stars.module.css";
import { useStars } from "../scenes/Stars.tsx";
import { useIsChildTrack, useLessonPlayer } from "../scenes/use-lesson-player.ts";
import styles from "./Album.module.css";
import { photoKey, photoOf } from "./photos.ts";

/** Shows a frame for each of the lesson's exercises, with a photo of the learner's own win. A click opens the exercise. */
export function Album() {
  const player = useLessonPlayer();
  const { id, lesson } = useStore(player.state);
  const isChild = useIsChildTrack();
  const exercises = useStars().filter(({ what }) => what === "turn");
  return (
    <ul className={styles.album} aria-label="Exercises">
      {exercises.map(({ scene, earned }) => {
        const photo = earned ? photoOf(photoKey(id, scene, isChild)) : undefined;
        return (
          <li key={scene}>
            <button
              type="button"
              data-solved={earned}
              onClick={() => void player.goToExercise(scene)}
            >
              <span className={styles.frame} aria-hidden="true">
                {photo && <Photo svg={photo} />}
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

function Photo({ svg }: { readonly svg: SVGSVGElement }) {
  const host = useRef<HTMLSpanElement>(null);
  // A shadow root keeps the photo's IDs and data attributes from being mistaken for the stage's.
  const root = useRef<ShadowRoot>(null);
  useLayoutEffect(() => {
    root.current ??= host.current!.attachShadow({ mode: "closed" });
    svg.setAttribute("style", "display: block; width: 100%; height: 100%");
    root.current.replaceChildren(svg);
  }, [svg]);
  return <span ref={host} inert data-photo={svg.ariaLabel} className={styles.photo} />;
}
