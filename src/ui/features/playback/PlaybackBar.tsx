import { Pause, Play, RotateCcw, StepBack, StepForward } from "lucide-react";
import type { ReactNode } from "react";
import { nearestSpeed, speedText, SPEEDS } from "../../store/speed.ts";
import { useInPhase, useLab, usePage } from "../../components/lab-context.ts";
import { BranchesButton } from "../branches/BranchesButton.tsx";
import { Button } from "../../components/Button.tsx";
import { Select } from "../../components/Select.tsx";
import { useTap } from "../../components/use-tap.ts";
import { Clock } from "./Clock.tsx";
import { Timeline } from "./Timeline.tsx";
import styles from "./PlaybackBar.module.css";

interface PlaybackBarProps {
  /** Whether to also show the step buttons, the run's branches, and a more precise clock. */
  readonly detailed?: boolean;
  /** The length of a run that is only watched, in simulated µs. Its timeline ends there and marks no actions. */
  readonly length?: number;
  /** More controls for the end of the bar. */
  readonly children?: ReactNode;
}

/** The playback bar: play or pause, speed, and the timeline. */
export function PlaybackBar({ detailed = true, length, children }: PlaybackBarProps) {
  const isChild = usePage((page) => page.level === "five");
  return (
    <section data-part="transport" aria-label="Playback controls" className={styles.bar}>
      <div className={styles.playback} data-detailed={detailed}>
        <PlayButton />
        {detailed && <StepButtons />}
        <Speed />
        <Timeline detailed={detailed} length={length} />
        {detailed && <BranchesButton />}
        <Clock decimals={detailed ? 3 : isChild ? 0 : 1} />
      </div>
      {children !== undefined && <div className={styles.actions}>{children}</div>}
    </section>
  );
}

const useIsReady = (): boolean => useInPhase("playing", "paused", "halted");

function PlayButton() {
  const lab = useLab();
  const tap = useTap();
  const playing = useInPhase("playing");
  return (
    <button
      type="button"
      className={styles.play}
      data-press-layer
      disabled={!useIsReady()}
      aria-label={playing ? "Pause" : "Play"}
      aria-keyshortcuts="Space"
      title={playing ? "Pause (Space)" : "Play (Space)"}
      onClick={tap(() => lab.playbackControls.toggle())}
    >
      {playing ? <Pause aria-hidden="true" /> : <Play aria-hidden="true" />}
    </button>
  );
}

export function StepButtons() {
  const lab = useLab();
  const ready = useIsReady();
  const buttons = [
    { label: "Restart", icon: RotateCcw, key: undefined, run: () => lab.playbackControls.seek(0) },
    { label: "Step back", icon: StepBack, key: ",", run: () => lab.playbackControls.step(-1) },
    { label: "Step forward", icon: StepForward, key: ".", run: () => lab.playbackControls.step(1) },
  ];
  return (
    <div className={styles.steps}>
      {buttons.map(({ label, icon: Icon, key, run }) => (
        <Button
          key={label}
          variant="plain"
          disabled={!ready}
          aria-label={label}
          aria-keyshortcuts={key}
          title={key === undefined ? label : `${label} ( ${key} )`}
          onClick={() => void run()}
        >
          <Icon aria-hidden="true" />
        </Button>
      ))}
    </div>
  );
}

function Speed() {
  const lab = useLab();
  const speed = usePage((page) => page.speed);
  return (
    <Select
      name="Speed"
      className={styles.speed}
      choices={SPEEDS.map((choice) => ({ value: String(choice), label: speedText(choice) }))}
      value={String(nearestSpeed(speed))}
      onChange={(next) => lab.playbackControls.setSpeed(Number(next))}
    />
  );
}
