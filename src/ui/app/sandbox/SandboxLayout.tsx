import { useEffect, useRef } from "react";
import { usePage } from "../../components/lab-context.ts";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { HoldBar } from "../../features/hold/HoldBar.tsx";
import { HoldDock } from "../../features/hold/HoldDock.tsx";
import { HealButton, MoreToolsButton } from "../../features/lab/LabActions.tsx";
import { NewVersion } from "../../features/offline/NewVersion.tsx";
import { Notice } from "../../features/overlays/Notice.tsx";
import { PlaybackBar } from "../../features/playback/PlaybackBar.tsx";
import { ComponentPalette } from "../../features/sandbox/ComponentPalette.tsx";
import { DesignActions } from "../../features/sandbox/DesignActions.tsx";
import { useChallenge } from "../../features/sandbox/challenges/use-challenge.ts";
import shared from "../Workspace.module.css";
import { Canvases } from "../Canvases.tsx";
import { RunBar } from "../RunBar.tsx";
import { NARROW_SANDBOX, useMedia } from "../../components/use-media.ts";
import { usePageTitle } from "../use-page-title.ts";
import { MachineNames } from "./MachineNames.tsx";
import { DesignLinks, SandboxHeader } from "./SandboxHeader.tsx";
import styles from "./SandboxLayout.module.css";
import { SandboxPane } from "./SandboxPane.tsx";
import { lazy } from "../../components/lazy.tsx";

const Drawer = lazy(() => import("../Drawer.tsx").then((file) => ({ default: file.Drawer })));
const OpenSheet = lazy(() =>
  import("../PhoneLayout.tsx").then((file) => ({ default: file.OpenSheet })),
);
const SandboxTools = lazy(() =>
  import("./SandboxTools.tsx").then((file) => ({ default: file.SandboxTools })),
);

/** The height of the palette, the level switch, and a challenge's story, in px. */
const CHALLENGE_ROOM = 280;

/** The Sandbox's page. */
export function SandboxLayout() {
  const phone = useMedia(NARROW_SANDBOX);
  usePageTitle(useChallenge()?.title);
  return (
    <>
      <SandboxHeader phone={phone} />
      <MachineNames text="prose">{phone ? <Phone /> : <Desktop />}</MachineNames>
    </>
  );
}

/** The palette is on the left of the canvas, and the explanation or the inspector is on its right. */
function Desktop() {
  const moreTools = usePage((page) => page.moreTools);
  const isCompared = usePage((page) => page.compared !== null);
  return (
    <div className={shared.desk}>
      {!isCompared && <ComponentPalette />}
      <main className={shared.lab}>
        <div className={shared.workspace}>
          <div className={shared.center}>
            <RunBar />
            <NewVersion />
            <Notice />
            <Canvases />
          </div>
        </div>
        {moreTools && (
          <LazyBoundary>
            <MachineNames>
              <Drawer />
            </MachineNames>
            <SandboxTools phone={false} />
          </LazyBoundary>
        )}
        <div className={`${shared.playbackBar} ${styles.bar}`}>
          <PlaybackBar detailed={false}>
            <DesignActions phone={false} />
            <MoreToolsButton />
          </PlaybackBar>
        </div>
      </main>
      <aside className={styles.pane} aria-label="Explanation pane">
        <HoldDock />
        <SandboxPane />
      </aside>
    </div>
  );
}

/** The canvas stays at the top while everything else scrolls below it, so that each edit's effect is in view. */
function Phone() {
  const moreTools = usePage((page) => page.moreTools);
  const isCompared = usePage((page) => page.compared !== null);
  const isBuilding = usePage((page) => page.sandboxMode === "build");
  const inspected = usePage((page) => page.panel ?? page.selectedPart);
  const sheet = usePage((page) => page.sheet);
  const scroller = useRef<HTMLDivElement>(null);
  const editor = useRef<HTMLDivElement>(null);
  const challenge = usePage(({ designSource }) =>
    designSource?.type === "challenge" ? designSource.id : null,
  );
  // A challenge's task would be below the edge of a small screen, so it starts at the palette, as the inspector does.
  useEffect(() => {
    const top = editor.current?.offsetTop ?? 0;
    const isCramped = (scroller.current?.clientHeight ?? 0) < top + CHALLENGE_ROOM;
    scroller.current?.scrollTo({ top: inspected || (challenge && isCramped) ? top : 0 });
  }, [inspected, challenge]);
  return (
    <main className={styles.phone} data-compared={isCompared}>
      <div className={styles.above}>
        <RunBar narrow />
        <NewVersion />
        <Notice />
        <Canvases />
      </div>
      <div ref={scroller} className={styles.below}>
        <HoldBar />
        <div className={shared.playbackBar}>
          <PlaybackBar detailed={false}>
            <DesignActions phone />
            <MoreToolsButton />
          </PlaybackBar>
        </div>
        {moreTools && (
          <LazyBoundary>
            <SandboxTools phone />
          </LazyBoundary>
        )}
        <DesignLinks />
        <div ref={editor} className={styles.editor}>
          {isBuilding ? (
            <ComponentPalette />
          ) : (
            <div className={styles.heal}>
              <HealButton />
            </div>
          )}
          <SandboxPane />
        </div>
      </div>
      {(sheet === "views" || sheet === "hold") && (
        <LazyBoundary>
          <MachineNames>
            <OpenSheet key={sheet} sheet={sheet} />
          </MachineNames>
        </LazyBoundary>
      )}
    </main>
  );
}
