import { useEffect, useRef, type ReactNode } from "react";
import { LabActions } from "../../features/lab/LabActions.tsx";
import { MainSetting } from "../../features/lab/MainSetting.tsx";
import { useRecording } from "../../components/lab-context.ts";
import { FaultsPanel } from "../../features/controls/FaultsPanel.tsx";
import { Flyout } from "../../features/controls/Flyout.tsx";
import { SettingsPanel } from "../../features/controls/SettingsPanel.tsx";
import { RunBar } from "../RunBar.tsx";
import styles from "./Presenter.module.css";

/** How long the toolbar can be idle before it hides, in wall ms. */
const IDLE_TIMEOUT = 8_000;

interface Props {
  /** The buttons that appear only in presenter mode. */
  readonly children: ReactNode;
  readonly onIdle: () => void;
}

/** The presenter's toolbar above the canvas. It hides when it is idle. */
export function PresenterTools({ children, onIdle }: Props) {
  const recording = useRecording();
  const bar = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = bar.current;
    if (!element) return;
    let timer = 0;
    const used = (): void => {
      window.clearTimeout(timer);
      timer = window.setTimeout(() => {
        // An open menu or a hovering pointer counts as activity.
        if (element.querySelector(":popover-open") || element.matches(":hover")) used();
        else onIdle();
      }, IDLE_TIMEOUT);
    };
    used();
    const activityEvents = ["pointermove", "pointerdown", "keydown", "focusin"];
    for (const type of activityEvents) element.addEventListener(type, used);
    return () => {
      window.clearTimeout(timer);
      for (const type of activityEvents) element.removeEventListener(type, used);
    };
  }, [onIdle]);
  return (
    <div ref={bar} role="region" aria-label="Presenter tools" className={styles.tools}>
      {recording ? (
        <RunBar />
      ) : (
        <div role="group" aria-label="Controls" className={styles.controls}>
          <MainSetting />
          <LabActions redo />
          <Flyout name="Faults" button={{}} face="Inject faults">
            {(close) => <FaultsPanel onDone={close} />}
          </Flyout>
          <Flyout name="Settings" button={{}} face="Settings">
            {() => <SettingsPanel />}
          </Flyout>
        </div>
      )}
      <div role="group" aria-label="Presentation" className={styles.acts}>
        {children}
      </div>
    </div>
  );
}
