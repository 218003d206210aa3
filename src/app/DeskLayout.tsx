import { lazy, useState } from "react";
import { HoldDock } from "../panels/hold/HoldDock.tsx";
import { LabActions, MoreToolsButton } from "../panels/lab/LabActions.tsx";
import { usePage } from "../panels/lab-context.ts";
import { NewVersion } from "../panels/offline/NewVersion.tsx";
import { Notice } from "../panels/over-stage/Notice.tsx";
import { Part } from "../panels/parts/Part.tsx";
import { Splitter } from "../panels/parts/Splitter.tsx";
import { Transport } from "../panels/transport/Transport.tsx";
import { showsToolColumn } from "../store/slices/panels.ts";
import styles from "./App.module.css";
import { ChallengeDock, ToolColumn } from "./instruments.tsx";
import { RunBar } from "./RunBar.tsx";
import { Stages } from "./Stages.tsx";
import { useMedia } from "./use-media.ts";
import { useRoomyCanvas } from "./use-roomy-canvas.ts";

const Explain = lazy(() =>
  import("../panels/explain/Explain.tsx").then((file) => ({ default: file.Explain })),
);
const Drawer = lazy(() => import("./Drawer.tsx").then((file) => ({ default: file.Drawer })));

const PANE = { min: 260, max: 680 };

/** The lab on a wide screen: the canvas, the playback bar below it, and the explanation on the right. “More tools” adds a column and a drawer. */
export function DeskLayout() {
  const projector = useMedia("(max-width: 1180px)");
  const small = useMedia("(max-width: 940px)");
  const moreTools = usePage((page) => page.moreTools);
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
            <Stages />
            <ChallengeDock />
          </div>
          {hasColumn && (
            <section aria-label="Tools" className={styles.column}>
              <Part>
                <ToolColumn />
              </Part>
            </section>
          )}
        </div>
        {moreTools && (
          <Part>
            <Drawer />
          </Part>
        )}
        <div className={styles.playbackBar}>
          <Transport detailed={moreTools}>
            <LabActions redo={moreTools} />
            <MoreToolsButton />
          </Transport>
        </div>
      </main>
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
          <Part>
            <Explain legend={!roomy} />
          </Part>
        </div>
      </aside>
    </div>
  );
}
