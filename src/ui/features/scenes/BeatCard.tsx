import { ChevronUp, Eye } from "lucide-react";
import { useStore } from "zustand";
import type { Beat, SceneLesson } from "../../../lessons/catalog/lesson-scenes.ts";
import { usePage } from "../../components/lab-context.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { countScenes } from "../../store/scene-positions.ts";
import { BeatText } from "./EarlierText.tsx";
import styles from "./Scenes.module.css";
import { useCaptionInPane } from "./use-caption-in-pane.ts";
import { useLessonPlayer } from "./use-lesson-player.ts";

const PuzzleResult = lazy(() =>
  import("./PuzzleResult.tsx").then((file) => ({ default: file.PuzzleResult })),
);

/** The current step's text, in reading order: what to watch, what happened, and why. */
export function BeatCard({ lesson, beat }: { readonly lesson: SceneLesson; readonly beat: Beat }) {
  const player = useLessonPlayer();
  const { scene, part, settled, isReplay } = useStore(player.state);
  const level = usePage((page) => page.level);
  const hasCaption = useCaptionInPane();
  const { number, total } = countScenes(lesson, scene);
  const { title, isOptional } = lesson.scenes[scene]!;
  // Under a phone's stage, the Watch line shows only during motion. Without any, the learner hasn't read it yet.
  const startsWithWatch = hasCaption || beat.moves.length === 0;
  const watch = (
    <p className={styles.watch}>
      <Eye aria-hidden="true" />
      {beat.watch}
    </p>
  );
  return (
    <>
      <p className={styles.where}>
        Scene {number} of {total}
        {isOptional && " · Optional"}
        <EarlierButton />
      </p>
      <h2>{title}</h2>
      {isOptional && part === 0 && <SkipOffer lesson={lesson} scene={scene} />}
      {startsWithWatch && (
        <div className={styles.cue} data-playing={!settled}>
          {watch}
        </div>
      )}
      <div className={styles.meaning} aria-busy={!settled && !isReplay}>
        {hasCaption && <p className={styles.caption}>{player.caption}</p>}
        {/* The explanation continues the caption, so nothing comes between them. */}
        <BeatText texts={beat.texts} level={level} />
        {!startsWithWatch && watch}
      </div>
      {beat.isPuzzle && (
        <LazyBoundary>
          <PuzzleResult key={scene} scene={scene} explanation={beat.solved} />
        </LazyBoundary>
      )}
    </>
  );
}

/** Offers to skip an optional scene, along with any optional scenes that directly follow it. */
function SkipOffer({ lesson, scene }: { readonly lesson: SceneLesson; readonly scene: number }) {
  const player = useLessonPlayer();
  let next = scene;
  while (lesson.scenes[next]?.isOptional) next++;
  const count = next - scene;
  return (
    <p className={styles.optional}>
      {count > 1 ? `Scenes ${scene + 1} ${count > 2 ? "to" : "and"} ${next} go` : "This scene goes"}{" "}
      beyond the basics.{" "}
      <button type="button" onClick={() => void player.goTo(next)}>
        Skip {count > 1 ? "them" : "it"}
      </button>
    </p>
  );
}

/** Scrolls the pane up to the earlier text, which nothing else shows is there. */
function EarlierButton() {
  return (
    <button
      type="button"
      className={styles.reread}
      onClick={({ currentTarget }) => {
        const pane = currentTarget.closest("aside")!;
        pane.scrollBy(0, -0.6 * pane.clientHeight);
      }}
    >
      <ChevronUp aria-hidden="true" />
      Earlier
    </button>
  );
}
