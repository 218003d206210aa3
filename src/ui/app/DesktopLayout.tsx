import { useState } from "react";
import { HoldDock } from "../features/hold/HoldDock.tsx";
import { LabActions, MoreToolsButton } from "../features/lab/LabActions.tsx";
import { usePage } from "../components/lab-context.ts";
import { NewVersion } from "../features/offline/NewVersion.tsx";
import { Notice } from "../features/overlays/Notice.tsx";
import { LazyBoundary } from "../components/LazyBoundary.tsx";
import { Splitter } from "../components/Splitter.tsx";
import { useIsLessonMissing } from "../features/overlays/use-is-lesson-missing.ts";
import { PlaybackBar } from "../features/playback/PlaybackBar.tsx";
import { showsToolColumn } from "../store/slices/panels.ts";
import styles from "./Workspace.module.css";
import { ChallengeDock, ToolColumn } from "./lazy-panels.tsx";
import { RunBar } from "./RunBar.tsx";
import { Canvases } from "./Canvases.tsx";
import { useMedia } from "../components/use-media.ts";
import { useRoomyCanvas } from "./use-roomy-canvas.ts";
import { lazy } from "../components/lazy.tsx";

const Explain = lazy(() =>
  import("../features/explain/Explain.tsx").then((file) => ({ default: file.Explain })),
);
const Drawer = lazy(() => import("./Drawer.tsx").then((file) => ({ default: file.Drawer })));

const PANE = { min: 260, max: 680 };

/**
 * The lab's layout on a wide screen. The playback bar is below the canvas, and the explanation is on the right. The
 * “More tools” button adds a column of panels and a drawer.
 */
export function DesktopLayout() {
  const projector = useMedia("(max-width: 1180px)");
  const small = useMedia("(max-width: 940px)");
  const moreTools = usePage((page) => page.moreTools);
  const hasRun = !useIsLessonMissing();
  const hasColumn = usePage(showsToolColumn);
  const roomy = useRoomyCanvas();
  const [pane, setPane] = useState<number | null>(null);
  const width = pane ?? (small ? PANE.min : projector ? 310 : 380);
  return (
    <div className={styles.desk}>
      <main className={styles.lab}>
        <div className={styles.workspace}>
          <div className={styles.center}>
            <RunBar />
            <NewVersion />
            <Notice />
            <Canvases />
            <ChallengeDock />
          </div>
          {hasColumn && (
            <section aria-label="Tools" className={styles.column}>
              <LazyBoundary>
                <ToolColumn />
              </LazyBoundary>
            </section>
          )}
        </div>
        {moreTools && (
          <LazyBoundary>
            <Drawer />
          </LazyBoundary>
        )}
        {hasRun && (
          <div className={styles.playbackBar}>
            <PlaybackBar detailed={moreTools}>
              <LabActions redo={moreTools} />
              <MoreToolsButton />
            </PlaybackBar>
          </div>
        )}
      </main>
      {hasRun && (
        <aside className={styles.pane} style={{ width }} aria-label="Explanation pane">
          {moreTools && (
            <Splitter
              name="Width of the explanation"
              between="column"
              size={width}
              {...PANE}
              onSize={setPane}
            />
          )}
          <div className={styles.paneBody}>
            <HoldDock />
            <LazyBoundary>
              <Explain legend={!roomy} />
            </LazyBoundary>
          </div>
        </aside>
      )}
    </div>
  );
}
