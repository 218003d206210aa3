import { useEffect, useRef, type ReactNode } from "react";
import { LabActions } from "../../features/lab/LabActions.tsx";
import { MainSetting } from "../../features/lab/MainSetting.tsx";
import { useRecording } from "../../components/lab-context.ts";
import { FaultsPanel } from "../../features/controls/FaultsPanel.tsx";
import { Flyout } from "../../features/controls/Flyout.tsx";
import { SettingsPanel } from "../../features/controls/SettingsPanel.tsx";
import { RunBar } from "../RunBar.tsx";
import styles from "./Presenter.module.css";

/** Tools that nobody has used for so long go away by themselves, in ms. */
const UNUSED = 8_000;

interface Props {
  /** The presentation's own buttons. */
  readonly children: ReactNode;
  readonly onUnused: () => void;
}

/** Everything that hands can do, above the stage while it is used. */
export function PresenterTools({ children, onUnused }: Props) {
  const recording = useRecording();
  const bar = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = bar.current;
    if (!element) return;
    let timer = 0;
    const used = (): void => {
      window.clearTimeout(timer);
      timer = window.setTimeout(() => {
        // A menu that is unfolded, or a pointer that rests here, is use.
        if (element.querySelector(":popover-open") || element.matches(":hover")) used();
        else onUnused();
      }, UNUSED);
    };
    used();
    const signs = ["pointermove", "pointerdown", "keydown", "focusin"];
    for (const sign of signs) element.addEventListener(sign, used);
    return () => {
      window.clearTimeout(timer);
      for (const sign of signs) element.removeEventListener(sign, used);
    };
  }, [onUnused]);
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
