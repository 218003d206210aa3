import { useStore } from "zustand";
import { useInPhase, useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { LoadError, LazyBoundary } from "../../components/LazyBoundary.tsx";
import { seconds } from "../times.ts";
import styles from "./Overlays.module.css";
import { useIsLessonMissing } from "./use-is-lesson-missing.ts";
import { lazy } from "../../components/lazy.tsx";

const LessonsList = lazy(() =>
  import("../header/LessonsDrawer.tsx").then((file) => ({ default: file.LessonsList })),
);

/** Covers the canvas while a run is loading, is being replayed, or has failed to open. */
export function Cover() {
  const lab = useLab();
  const failed = useInPhase("failed");
  const why = useStore(lab.playback.store, (state) => state.why);
  const lesson = usePage((page) => page.lesson);
  const progress = usePage((page) => page.progress);
  const isMissing = useIsLessonMissing();
  const drawn = usePage((page) => page.manifest !== null);
  if (isMissing) {
    return (
      <div role="alert" data-solid="true" className={styles.cover}>
        <p>
          {lesson === "recording"
            ? "This recording is too large for a link. Drop its file here again, or choose a lesson:"
            : `There is no lesson “${lesson?.slice(0, 60)}”. Choose one of these:`}
        </p>
        <div>
          <LazyBoundary>
            <LessonsList />
          </LazyBoundary>
        </div>
      </div>
    );
  }
  if (failed) {
    return (
      <div data-solid="true" className={styles.cover}>
        <LoadError message={why ?? ""} />
      </div>
    );
  }
  if (progress) {
    return (
      <div data-solid="true" className={styles.cover}>
        <p role="status">Replaying the run to {seconds(progress.to)}…</p>
        <progress aria-label="Replay progress" value={progress.at} max={progress.to} />
        <Button onClick={() => lab.playbackControls.stop()}>Stop</Button>
      </div>
    );
  }
  if (drawn) return null;
  return (
    <div role="status" className={styles.cover}>
      <p>Loading…</p>
    </div>
  );
}
