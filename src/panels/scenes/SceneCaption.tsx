import { ChevronLeft, Pause, Play, RotateCcw } from "lucide-react";
import { useEffect, type ReactNode } from "react";
import { useStore } from "zustand";
import { useLab, usePhase, useRun } from "../lab-context.ts";
import styles from "./SceneCaption.module.css";
import { useReading } from "./use-reading.ts";

interface SceneCaptionProps {
  /** A lecturer's buttons; null while nothing is presented. */
  readonly lecture: ReactNode;
}

/** What has just happened, and the one button that leads on. */
export function SceneCaption({ lecture }: SceneCaptionProps) {
  const { taps } = useLab();
  const reading = useReading();
  const { lesson, scene, part, settled, answer, turn } = useStore(reading.state);
  const parts = lesson?.scenes[scene]?.parts;
  if (!lesson) return null;
  if (turn) return <TurnSteps />;
  const here = parts?.[part];
  const asks = here?.is === "question" && answer === null;
  const over = !parts;
  const step = (way: "next" | "back") => (): void => {
    const { hash } = location;
    // The reader may have left by the time that the tap has its picture.
    taps.after(() => location.hash === hash && void reading[way]());
  };
  const next = step("next");
  return (
    <div className={styles.under}>
      {/* The stage and its caption stay as they are; who listens hears what is asked. */}
      <p className="hidden" role="status">
        {asks ? `Question: ${here.ask}` : ""}
      </p>
      <p className={styles.caption} role="status" aria-busy={!settled}>
        {reading.caption}
      </p>
      <div className={styles.steps}>
        <button
          type="button"
          className={styles.back}
          disabled={scene === 0 && part === 0}
          onClick={step("back")}
        >
          <ChevronLeft aria-hidden="true" />
          Back
        </button>
        {!over && (
          <button type="button" className={styles.again} onClick={() => void reading.again()}>
            Again, slower
          </button>
        )}
        {over ? (
          <button type="button" className={styles.again} onClick={() => void reading.goTo(0)}>
            From the beginning
          </button>
        ) : asks ? (
          <button type="button" className={styles.back} onClick={next}>
            Show me
          </button>
        ) : (
          <button type="button" className={styles.next} onClick={next}>
            Next <kbd aria-hidden="true">space</kbd>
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

/** In one's own turn the run is the reader's: it plays, pauses, begins again, and says when it has come to nothing. */
function TurnSteps() {
  const lab = useLab();
  const reading = useReading();
  const standing = useStore(reading.state, ({ turn }) => turn?.standing ?? null);
  const ends = useStore(reading.state, ({ lesson, scene }) => lesson?.scenes[scene]?.turn?.ends);
  const began = useStore(reading.state, ({ turn }) => turn?.began ?? 0);
  const late = useRun((run) => ends !== undefined && run.time > ends);
  const passed = useRun((run) => Math.min(1, (run.time - began) / ((ends ?? run.end) - began)));
  const playing = usePhase() === "playing";
  const met = standing?.met != null;
  const failed = late && !met;
  useEffect(() => {
    if (failed) lab.pause();
  }, [failed, lab]);
  const acted = failed && reading.lastAction !== null;
  const told = met
    ? "Done!"
    : failed
      ? acted
        ? "Too late? Go back and do it a moment earlier, or do something else."
        : "Nothing was done. Start again, and act while the run plays."
      : playing
        ? "The run plays. Act whenever you like."
        : "Do something, then let the run go on.";
  return (
    <div className={styles.under}>
      <p className={styles.caption} role="status">
        {told}
      </p>
      <div className={styles.left} data-done={met} aria-hidden="true">
        <span style={{ width: `${100 * (1 - passed)}%` }} />
      </div>
      <div className={styles.steps}>
        <button type="button" className={styles.back} onClick={() => void reading.restore()}>
          <ChevronLeft aria-hidden="true" />
          To the scene
        </button>
        {failed ? (
          <button type="button" className={styles.again} onClick={() => void reading.showHow()}>
            Show me how
          </button>
        ) : (
          <button type="button" className={styles.again} onClick={() => void reading.takeTurn()}>
            <RotateCcw aria-hidden="true" />
            Start again
          </button>
        )}
        {met ? (
          <button type="button" className={styles.next} onClick={() => void reading.next()}>
            Next
          </button>
        ) : failed ? (
          <button type="button" className={styles.next} onClick={() => void reading.goBack()}>
            <RotateCcw aria-hidden="true" />
            {acted ? "Go back" : "Start again"}
          </button>
        ) : (
          <button type="button" className={styles.next} onClick={() => lab.toggle()}>
            {playing ? <Pause aria-hidden="true" /> : <Play aria-hidden="true" />}
            {playing ? "Pause" : "Play"}
          </button>
        )}
      </div>
    </div>
  );
}
