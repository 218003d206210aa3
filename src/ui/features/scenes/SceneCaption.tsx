import { ChevronLeft, Lightbulb, Pause, Play, RotateCcw } from "lucide-react";
import type { ReactNode } from "react";
import { useStore } from "zustand";
import { useLab, usePage, usePhase, useRun } from "../../components/lab-context.ts";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { useTap } from "../../components/use-tap.ts";
import { assignedTask } from "../../store/assigned-task.ts";
import { CARD, hasTurn } from "../../store/scene-positions.ts";
import styles from "./SceneCaption.module.css";
import { useIsChildTrack, useLessonPlayer } from "./use-lesson-player.ts";
import { StarBurst } from "./Stars.tsx";
import { ExerciseTimeline, RolePlayControls } from "./turn-parts.ts";
import { Text } from "./Text.tsx";

interface SceneCaptionProps {
  /** The presenter's buttons, or null if the lesson isn't being presented. */
  readonly lecture: ReactNode;
}

/** Shows the caption for the current step (beat) of the lesson, and the buttons that move forward and back. */
export function SceneCaption({ lecture }: SceneCaptionProps) {
  const tap = useTap();
  const player = useLessonPlayer();
  const { lesson, scene, part, settled, answer, exercise, role, toy } = useStore(player.state);
  const loading = usePage((page) => page.staged === null);
  const parts = lesson?.scenes[scene]?.parts;
  if (!lesson) return null;
  if (exercise) return <ExerciseControls />;
  if (role)
    return (
      <LazyBoundary>
        <RolePlayControls />
      </LazyBoundary>
    );
  const here = parts?.[part];
  const awaitsAnswer = here?.type === "question" && answer === null;
  const finished = scene >= lesson.scenes.length;
  const watch = !settled && here?.type === "beat" ? here.watch : undefined;
  const offersExercise = player.atEndOfScene && hasTurn(lesson, scene);
  const next = tap(() => player.next());
  return (
    <div className={styles.under}>
      {/* A question doesn't change the canvas or its caption, so announce it to screen readers here. */}
      <p className="hidden" role="status">
        {awaitsAnswer ? `Question: ${here.ask}` : ""}
      </p>
      <div className={styles.lines}>
        <p className={styles.watch} aria-live="polite">
          {watch && (
            <span>
              <strong>Watch:</strong> {watch}
            </span>
          )}
        </p>
        <p className={styles.caption} role="status" aria-busy={!settled}>
          {player.caption}
        </p>
      </div>
      <div className={styles.steps}>
        <button
          type="button"
          className={styles.back}
          disabled={scene === CARD.scene}
          onClick={tap(() => player.back())}
        >
          <ChevronLeft aria-hidden="true" />
          Back
        </button>
        {toy && (
          <button type="button" className={styles.again} onClick={tap(() => player.toy.toggle())}>
            {toy.paused ? "Play" : "Pause"}
          </button>
        )}
        {parts && !toy && (
          <button type="button" className={styles.again} onClick={tap(() => player.again())}>
            <span>
              Replay <span className={styles.slowly}>slowly</span>
            </span>
          </button>
        )}
        {offersExercise && (
          <button
            type="button"
            className={styles.turn}
            disabled={loading}
            aria-keyshortcuts="T"
            onClick={tap(() => player.startTurn())}
          >
            Your turn <kbd aria-hidden="true">T</kbd>
          </button>
        )}
        {finished ? (
          <button
            type="button"
            className={styles.again}
            onClick={tap(() => player.goTo(CARD.scene))}
          >
            Restart lesson
          </button>
        ) : awaitsAnswer ? (
          <button type="button" className={styles.back} onClick={next}>
            Show answer
          </button>
        ) : (
          <button type="button" className={styles.next} onClick={next}>
            {scene < 0 ? "Start" : "Next"} <kbd aria-hidden="true">space</kbd>
          </button>
        )}
        {lecture !== null && (
          <div role="group" aria-label="Presentation">
            {lecture}
          </div>
        )}
      </div>
    </div>
  );
}

/** The controls for an exercise, where the learner plays, pauses, and restarts the run. Also reports success or failure. */
function ExerciseControls() {
  const lab = useLab();
  const tap = useTap();
  const player = useLessonPlayer();
  const { id, lesson, scene, exercise, startsItself } = useStore(player.state);
  const { status = null, isShown, began = 0 } = exercise ?? {};
  const { ends = Infinity, hints, forecast } = lesson?.scenes[scene]?.turn ?? {};
  const child = useIsChildTrack();
  const late = useRun(({ time }) => time > ends);
  // On a phone, the forecast is often out of view, so its next event takes the place of the prompt.
  const upcoming = useRun(({ time }) =>
    time > began && !status?.actions ? forecast?.find(({ at }) => at > time) : undefined,
  );
  const playing = usePhase() === "playing";
  const isAssigned = useStore(assignedTask, (task) => task?.id === id && task.scene === scene + 1);
  const met = status?.met != null;
  const failed = !met && (late || status?.rejected === true);
  const acted = failed && status !== null && status.actions > 0;
  const hint = failed && status?.hint != null ? hints?.[status.hint] : undefined;
  const message = (): string => {
    if (met) return "Solved!";
    if (acted) return "That didn’t work. Try again.";
    if (failed) return "Make your move before time runs out. Try again.";
    if (isShown) return "Here’s one solution. Watch what it changes.";
    if (upcoming) return `Coming up: ${upcoming.text}`;
    if (playing) return child ? "Here we go!" : "Running. You can act at any time.";
    if (status?.actions && !child)
      return startsItself ? "The run is about to start." : "Make another move, or press Play.";
    if (child) return startsItself ? "Go ahead and try!" : "Try something, and then press Play.";
    return "Act now, or drag the timeline to your moment.";
  };
  return (
    <div className={styles.under}>
      <div className={styles.outcome} data-outcome={met ? "solved" : failed ? "failed" : undefined}>
        {failed && <Lightbulb aria-hidden="true" />}
        <div role="status">
          {hint ? <Text html={hint.text} /> : message()}
          {met && !isShown && <StarBurst />}
        </div>
      </div>
      <div className={styles.time} data-done={met}>
        <LazyBoundary failure={null}>
          <ExerciseTimeline />
        </LazyBoundary>
      </div>
      <div className={styles.steps}>
        <button type="button" className={styles.back} onClick={tap(() => player.restore())}>
          <ChevronLeft aria-hidden="true" />
          Back to lesson
        </button>
        {failed ? (
          !isAssigned && (
            <button
              type="button"
              className={styles.again}
              onClick={tap(() => player.exercise.showSolution())}
            >
              Show solution
            </button>
          )
        ) : (
          <button
            type="button"
            className={styles.again}
            onClick={tap(() => player.exercise.start())}
          >
            <RotateCcw aria-hidden="true" />
            Try again
          </button>
        )}
        {met ? (
          <button type="button" className={styles.next} onClick={tap(() => player.next())}>
            Next
          </button>
        ) : failed ? (
          <button
            type="button"
            className={styles.next}
            onClick={tap(() => player.exercise.goBack())}
          >
            <RotateCcw aria-hidden="true" />
            {acted ? "Rewind" : "Try again"}
          </button>
        ) : (
          <button
            type="button"
            className={styles.next}
            onClick={tap(() => lab.playbackControls.toggle())}
          >
            {playing ? <Pause aria-hidden="true" /> : <Play aria-hidden="true" />}
            {playing ? "Pause" : "Play"}
          </button>
        )}
      </div>
    </div>
  );
}
