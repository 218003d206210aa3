import { ChevronLeft, Lightbulb, Pause, Play, Rewind, RotateCcw } from "lucide-react";
import { useStore } from "zustand";
import { useLab, usePhase, useRun } from "../../components/lab-context.ts";
import { useTap } from "../../components/use-tap.ts";
import { isTurnBased } from "../../store/exercise-pace.ts";
import { Win } from "../wins/Win.tsx";
import { ExerciseTimeline } from "./ExerciseTimeline.tsx";
import styles from "./SceneCaption.module.css";
import { Text } from "./Text.tsx";
import { useAttemptEvents } from "./use-attempt-events.ts";
import { useHasFailed } from "./use-has-failed.ts";
import { useIsChildTrack, useLessonPlayer } from "./use-lesson-player.ts";
import verdict from "./Verdict.module.css";

/** If a solution’s moves all come within this many simulated µs of the start, their timing doesn’t matter. */
const SOON = 500_000;

/** The controls for an exercise, where the learner plays, pauses, and restarts the run. Also reports success or failure. */
export function ExerciseControls() {
  const lab = useLab();
  const tap = useTap();
  const player = useLessonPlayer();
  const { lesson, scene, exercise, startsItself, isStarting } = useStore(player.state);
  const { status = null, isShown, began = 0 } = exercise ?? {};
  const task = lesson?.scenes[scene]?.turn;
  const { hints, forecast, tools, acts = 0, isUntimed } = task ?? {};
  const child = useIsChildTrack();
  // On a phone, the forecast is often out of view, so its next event takes the place of the prompt.
  const upcoming = useRun(({ time }) =>
    time > began && !status?.actions ? forecast?.find(({ at }) => at > time) : undefined,
  );
  const attempt = useAttemptEvents();
  const isUntouched = attempt !== null && attempt.time <= began && attempt.moves.length === 0;
  const playing = usePhase() === "playing";
  const met = status?.met != null;
  const failed = useHasFailed();
  const acted = failed && status !== null && status.actions > 0;
  const hint = failed && status?.hint != null ? hints?.[status.hint] : undefined;
  const hasEveryMove = (status?.actions ?? 0) >= (task?.solution.length ?? Infinity);
  const takesTurns = task ? isTurnBased(task) : false;
  const canSkip =
    playing && !takesTurns && (status?.actions ?? 0) > 0 && !met && !failed && !isShown;
  const message = (): string => {
    if (met) return "Solved!";
    if (acted) return "That didn’t work. Try again.";
    if (failed && isUntimed) return "That’s what happens if you do nothing. Now make your move.";
    if (failed) return "Make your move before time runs out. Try again.";
    if (isShown) return "Here’s one solution. Watch what it changes.";
    if (upcoming) return `Coming up: ${upcoming.text}`;
    if (takesTurns && !child)
      return status?.actions ? "Make your next move." : "Take your time, and make your move.";
    if (playing && child) return "Here we go!";
    if (playing && hasEveryMove) return "Running.";
    if (playing)
      return isUntimed
        ? "Running. A new move restarts the run."
        : "Running. You can act at any time.";
    if (hasEveryMove && !child)
      return isStarting ? "Starting in a moment." : "Press Play to see what happens.";
    if (status?.actions && !child)
      return isStarting
        ? "Starting in a moment. You can make another move."
        : "Make another move, or press Play.";
    if (child) return startsItself ? "Go ahead and try!" : "Try something, and then press Play.";
    if (acts <= began + SOON && tools?.every((tool) => /^(set|rule) /.test(tool)))
      return startsItself ? "Choose a setting to test." : "Choose a setting, and then press Play.";
    return isUntimed
      ? "Take your time, and make your move."
      : "Act now, or drag the timeline to your moment.";
  };
  return (
    <div className={styles.under}>
      <div
        className={`${styles.outcome} ${verdict.tagged}`}
        data-outcome={met ? "solved" : failed ? "failed" : undefined}
      >
        {failed && <Lightbulb aria-hidden="true" />}
        <div role="status">
          {hint ? <Text html={hint.text} /> : message()}
          {status?.met && !isShown && <Win at={status.met.at} />}
        </div>
        {canSkip && (
          <button
            type="button"
            className={styles.skip}
            onClick={tap(() => player.exercise!.skip())}
          >
            Skip to the result
          </button>
        )}
      </div>
      <div className={styles.time} data-done={met}>
        <ExerciseTimeline />
      </div>
      <div className={styles.steps}>
        <button type="button" className={styles.back} onClick={tap(() => player.restore())}>
          <ChevronLeft aria-hidden="true" />
          Back to lesson
        </button>
        {(acted || !failed) && (
          <button
            type="button"
            className={styles.again}
            disabled={isUntouched}
            onClick={tap(() => player.exercise!.start())}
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
            onClick={tap(() => player.exercise!.goBack())}
          >
            {acted ? <Rewind aria-hidden="true" /> : <RotateCcw aria-hidden="true" />}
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
