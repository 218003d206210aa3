import { SiteButtons, ThemeButton } from "../features/header/Header.tsx";
import { RedoButton } from "../features/lab/LabActions.tsx";
import { useLab, usePage } from "../components/lab-context.ts";
import { BranchesButton } from "../features/branches/BranchesButton.tsx";
import { panelsFor } from "../features/panel-list.ts";
import { Button } from "../components/Button.tsx";
import { StepButtons } from "../features/playback/PlaybackBar.tsx";
import { useViews } from "../features/view-list.ts";
import styles from "./Workspace.module.css";
import { RunButtons } from "./RunButtons.tsx";

/** The “More tools” section on a phone. It has a button for each panel, and the controls that are otherwise hidden. */
export function PhoneTools() {
  const lab = useLab();
  const manifest = usePage((page) => page.manifest);
  const { chosen } = useViews();
  return (
    <section aria-label="Tools" className={styles.phoneTools}>
      <div>
        {panelsFor(manifest).map(({ id, label }) => (
          <Button key={id} aria-haspopup="dialog" onClick={() => lab.panels.openPanel(id)}>
            {label}
          </Button>
        ))}
        <Button aria-haspopup="dialog" onClick={() => lab.panels.openView(chosen)}>
          {chosen === "dashboard" ? "Dashboard" : manifest?.design ? "Script and events" : "Panels"}
        </Button>
      </div>
      <div>
        <StepButtons />
        {!manifest?.recording && !manifest?.design && <RedoButton />}
        <BranchesButton />
        <RunButtons />
        <SiteButtons />
        <ThemeButton />
      </div>
    </section>
  );
}
