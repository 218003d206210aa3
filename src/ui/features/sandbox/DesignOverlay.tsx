import { usePage, useRun } from "../../components/lab-context.ts";
import { healAll } from "../../store/scripts.ts";
import { HealButton } from "../lab/LabActions.tsx";
import hint from "../lab/GestureHint.module.css";
import { DesignMetrics } from "./DesignMetrics.tsx";
import { ModeSwitch } from "./ModeSwitch.tsx";
import styles from "./Sandbox.module.css";
import { SlowClock } from "./SlowClock.tsx";

const HINTS = {
  build: {
    mouse: ["Click a component or wire to configure it", "Drag from a handle to add a wire"],
    touch: ["Tap to configure", "Drag a handle to wire"],
  },
  break: {
    mouse: [
      "Click a machine to crash it",
      "Click a wire to cut it",
      "Draw a line to split the network",
    ],
    touch: ["Tap to crash or cut", "Draw to split"],
  },
};

interface DesignOverlayProps {
  /** Whether to show the mode switch and “Heal all,” which a phone has elsewhere. */
  readonly hasSwitch: boolean;
  readonly hasHint: boolean;
  readonly touch: boolean;
}

/** What is drawn over a design's canvas: the metrics and the mode at the top, and the gestures at the bottom. */
export function DesignOverlay({ hasSwitch, hasHint, touch }: DesignOverlayProps) {
  const run = useRun((shown) => shown);
  const mode = usePage((page) => page.sandboxMode);
  // A toast appears in the same place as the hint.
  const hasToast = usePage((page) => page.toast !== null);
  return (
    <>
      <div>
        <div className={styles.top}>
          <DesignMetrics run={run} />
          {hasSwitch && <ModeSwitch />}
        </div>
        {hasSwitch && healAll(run) !== null && (
          <div className={styles.heal}>
            <HealButton />
          </div>
        )}
        <SlowClock />
      </div>
      {hasHint && (
        <p
          className={hint.hint}
          style={{ opacity: hasToast ? 0 : 1, transition: "none" }}
          data-gesture-hint
        >
          {HINTS[mode][touch ? "touch" : "mouse"].map((text) => (
            <span key={text}>{text} </span>
          ))}
          <span>{touch ? "Hold for more" : "Right-click for more"}</span>
        </p>
      )}
    </>
  );
}
