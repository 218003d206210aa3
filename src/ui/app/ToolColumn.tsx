import { X } from "lucide-react";
import { useLab, usePage } from "../components/lab-context.ts";
import { panelsFor } from "../features/panel-list.ts";
import { Button } from "../components/Button.tsx";
import { Tabs } from "../components/Tabs.tsx";
import { VerdictsLabel } from "../features/verdicts/VerdictsLabel.tsx";
import styles from "./Workspace.module.css";
import { PanelContent } from "./lazy-panels.tsx";

/**
 * The column of panels beside the canvas. While “More tools” is open, the user can switch between all panels. Otherwise
 * the column shows only the panel that the user opened.
 */
export function ToolColumn() {
  const lab = useLab();
  const moreTools = usePage((page) => page.moreTools);
  const wanted = usePage((page) => page.panel);
  const panels = panelsFor(usePage((page) => page.manifest));
  const { id, label } = panels.find((panel) => panel.id === wanted) ?? panels[0]!;
  const close = (): void => {
    lab.selection.select(null);
    lab.panels.setPanel(null);
    document.getElementById("stage")?.focus({ preventScroll: true });
  };
  if (!moreTools)
    return (
      <>
        <div className={styles.columnHeader}>
          <h2>{label}</h2>
          <Button variant="plain" aria-label="Close" onClick={close}>
            <X aria-hidden="true" />
          </Button>
        </div>
        <PanelContent panel={id} />
      </>
    );
  return (
    <Tabs
      grid
      name="Tools"
      idPrefix="panel"
      tabs={panels.map((tab) =>
        tab.id === "verdicts" ? { ...tab, label: <VerdictsLabel /> } : tab,
      )}
      value={id}
      onChange={(next) => lab.panels.setPanel(next)}
    >
      <PanelContent panel={id} />
    </Tabs>
  );
}
