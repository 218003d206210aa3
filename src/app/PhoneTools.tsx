import { SiteButtons, ThemeButton } from "../panels/header/Header.tsx";
import { RedoButton } from "../panels/lab/LabActions.tsx";
import { useLab, useRecording } from "../panels/lab-context.ts";
import { BranchesButton } from "../panels/lanes/LanesButton.tsx";
import { panelsFor } from "../panels/panel-list.ts";
import { Button } from "../panels/parts/Button.tsx";
import { StepButtons } from "../panels/transport/Transport.tsx";
import { useViews } from "../panels/view-list.ts";
import styles from "./App.module.css";
import { RunButtons } from "./RunButtons.tsx";

/** What “More tools” shows on a phone: a button for each sheet, and the controls that the first screen leaves out. */
export function PhoneTools() {
  const lab = useLab();
  const isRecording = useRecording() !== undefined;
  const { chosen } = useViews();
  return (
    <section aria-label="Tools" className={styles.phoneTools}>
      <div>
        {panelsFor(isRecording).map(({ id, label }) => (
          <Button key={id} aria-haspopup="dialog" onClick={() => lab.panels.openPanel(id)}>
            {label}
          </Button>
        ))}
        <Button aria-haspopup="dialog" onClick={() => lab.panels.openView(chosen)}>
          {chosen === "dashboard" ? "Dashboard" : "Panels"}
        </Button>
      </div>
      <div>
        <StepButtons />
        {!isRecording && <RedoButton />}
        <BranchesButton />
        <RunButtons />
        <SiteButtons />
        <ThemeButton />
      </div>
    </section>
  );
}
