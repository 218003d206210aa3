import { useEffect, useRef } from "react";
import { Explain } from "../features/explain/Explain.tsx";
import { HoldBar } from "../features/hold/HoldBar.tsx";
import { HoldList } from "../features/hold/HoldDock.tsx";
import { LabActions, MoreToolsButton } from "../features/lab/LabActions.tsx";
import { useLab, usePage } from "../components/lab-context.ts";
import { NewVersion } from "../features/offline/NewVersion.tsx";
import { Notice } from "../features/overlays/Notice.tsx";
import { panelsFor } from "../features/panel-list.ts";
import { Dialog } from "../components/Dialog.tsx";
import { LazyBoundary } from "../components/LazyBoundary.tsx";
import { Tabs } from "../components/Tabs.tsx";
import { useIsLessonMissing } from "../features/overlays/use-is-lesson-missing.ts";
import { PlaybackBar } from "../features/playback/PlaybackBar.tsx";
import { useViews } from "../features/view-list.ts";
import type { Sheet } from "../store/slices/panels.ts";
import styles from "./Workspace.module.css";
import { ChallengeDock, DrawerContent, PanelContent } from "./lazy-panels.tsx";
import { RunBar } from "./RunBar.tsx";
import { Canvases } from "./Canvases.tsx";
import { lazy } from "../components/lazy.tsx";

const PhoneTools = lazy(() =>
  import("./PhoneTools.tsx").then((file) => ({ default: file.PhoneTools })),
);

/**
 * The lab's phone layout: the canvas, the playback bar, and the explanation in one scrolling column. Panels open as
 * bottom sheets.
 */
export function PhoneLayout() {
  const lab = useLab();
  const sheet = usePage((page) => page.sheet);
  const moreTools = usePage((page) => page.moreTools);
  const hasRun = !useIsLessonMissing();
  // Close any bottom sheet when the window switches to the phone layout, so that the canvas is visible.
  useEffect(() => lab.panels.showCanvas(), [lab]);
  // Scroll to the top when a comparison starts. The Compare button is so far down that the canvases would be out of
  // view.
  const main = useRef<HTMLElement>(null);
  const isCompared = usePage((page) => page.compared !== null);
  useEffect(() => {
    if (isCompared) main.current?.scrollTo({ top: 0 });
  }, [isCompared]);
  return (
    <>
      <main ref={main} className={`${styles.lab} ${styles.phone}`}>
        <RunBar narrow />
        <NewVersion />
        <Notice />
        <Canvases />
        <HoldBar />
        <ChallengeDock />
        {hasRun && (
          <div className={styles.playbackBar}>
            <PlaybackBar detailed={false}>
              <LabActions redo={false} />
              <MoreToolsButton />
            </PlaybackBar>
          </div>
        )}
        {moreTools && (
          <LazyBoundary>
            <PhoneTools />
          </LazyBoundary>
        )}
        {hasRun && <Explain legend />}
      </main>
      {sheet !== null && <OpenSheet key={sheet} sheet={sheet} />}
    </>
  );
}

export function OpenSheet({ sheet }: { readonly sheet: Sheet }) {
  const lab = useLab();
  const panel = panelsFor(usePage((page) => page.manifest)).find(({ id }) => id === sheet);
  const title = panel?.label ?? (sheet === "hold" ? "Pending messages" : "Panels");
  return (
    <Dialog title={title} from="sheet" onClose={() => lab.panels.showCanvas()}>
      {panel ? (
        <PanelContent panel={panel.id} />
      ) : sheet === "hold" ? (
        <div className={styles.scroll}>
          <LazyBoundary>
            <HoldList />
          </LazyBoundary>
        </div>
      ) : (
        <Views />
      )}
    </Dialog>
  );
}

function Views() {
  const lab = useLab();
  const { views, chosen: tab } = useViews();
  return (
    <Tabs
      name="Other views of the run"
      idPrefix="views"
      tabs={views}
      value={tab}
      onChange={(drawer) => lab.page.setState({ drawer })}
    >
      <DrawerContent tab={tab} />
    </Tabs>
  );
}
