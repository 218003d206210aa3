import { usePage, useRun } from "../../components/lab-context.ts";
import { GestureHint } from "../lab/GestureHint.tsx";
import hint from "../lab/GestureHint.module.css";
import { DesignMetrics } from "./DesignMetrics.tsx";
import { ModeSwitch } from "./ModeSwitch.tsx";
import styles from "./Sandbox.module.css";
import { SlowClock } from "./SlowClock.tsx";

interface DesignOverlayProps {
  /** Whether to show the mode switch here. Otherwise, the header has it. */
  readonly hasSwitch: boolean;
  readonly hasHint: boolean;
  readonly touch: boolean;
}

/** What is drawn over a design's canvas: the metrics and the mode at the top, and the gestures at the bottom. */
export function DesignOverlay({ hasSwitch, hasHint, touch }: DesignOverlayProps) {
  const run = useRun((shown) => shown);
  const isBuilding = usePage((page) => page.sandboxMode === "build");
  return (
    <>
      <div>
        <div className={styles.top}>
          <DesignMetrics run={run} />
          {hasSwitch && <ModeSwitch />}
        </div>
        <SlowClock />
      </div>
      {hasHint && !isBuilding && <GestureHint touch={touch} showsLinks />}
      {hasHint && isBuilding && (
        <p className={hint.hint} data-gesture-hint>
          <span>{touch ? "Tap to configure" : "Click a component or wire to configure it"} </span>
          <span>
            {touch ? "Drag a handle to wire" : "Drag from a component’s handle to wire it"}{" "}
          </span>
          <span>{touch ? "Hold for more" : "Right-click for more"}</span>
        </p>
      )}
    </>
  );
}
