import { useInPhase, useLab, usePage } from "../../components/lab-context.ts";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { Segmented } from "../../components/Segmented.tsx";
import { HoldBar } from "../../features/hold/HoldBar.tsx";
import { HealButton, MoreToolsButton, UndoButton } from "../../features/lab/LabActions.tsx";
import { NewVersion } from "../../features/offline/NewVersion.tsx";
import { Notice } from "../../features/overlays/Notice.tsx";
import { panelsFor } from "../../features/panel-list.ts";
import { PlaybackBar, StepButtons } from "../../features/playback/PlaybackBar.tsx";
import { InspectorFrame } from "../../features/sandbox/inspector/InspectorFrame.tsx";
import { CodePane } from "../../features/workshop/CodePane.tsx";
import { FailureNote } from "../../features/workshop/FailureNote.tsx";
import { SentNote } from "../../features/workshop/LineNote.tsx";
import { NodeLog } from "../../features/workshop/NodeLog.tsx";
import { NoRun, OutdatedNote, RunExplanation } from "../../features/workshop/RunNotes.tsx";
import { TaskPane } from "../../features/workshop/TaskPane.tsx";
import { useWorkshop, useWorkshopState } from "../../features/workshop/use-workshop.ts";
import shared from "../Workspace.module.css";
import { Canvases } from "../Canvases.tsx";
import { PanelContent } from "../lazy-panels.tsx";
import { RunBar } from "../RunBar.tsx";
import { PHONE, useMedia } from "../../components/use-media.ts";
import { WorkshopHeader } from "./WorkshopHeader.tsx";
import styles from "./WorkshopLayout.module.css";
import { lazy } from "../../components/lazy.tsx";

const Drawer = lazy(() => import("../Drawer.tsx").then((file) => ({ default: file.Drawer })));
const OpenSheet = lazy(() =>
  import("../PhoneLayout.tsx").then((file) => ({ default: file.OpenSheet })),
);
const SandboxTools = lazy(() =>
  import("../sandbox/SandboxTools.tsx").then((file) => ({ default: file.SandboxTools })),
);

/** The screens that have room for the task, the code, and the run at the same time. */
const WIDE = "(min-width: 1200px)";
/** The screens on which the task has a column of its own. */
const VERY_WIDE = "(min-width: 1800px)";
const VIEWS = [
  { value: "task", label: "Task" },
  { value: "code", label: "Code" },
  { value: "run", label: "Canvas" },
] as const;

/**
 * The Workshop's page. A wide screen shows the task above the code, and the run beside them. A smaller one switches
 * between the task and the code, and a phone between all three. The hidden ones stay mounted, so the editor keeps its cursor and its undo history.
 */
export function WorkshopLayout() {
  const { store } = useWorkshop();
  const phone = useMedia(PHONE);
  const wide = useMedia(WIDE);
  const wanted = useWorkshopState((state) => state.view);
  const view = wanted === "run" && !phone ? "code" : wanted;
  const sheet = usePage((page) => page.sheet);
  return (
    <>
      <WorkshopHeader phone={phone} />
      <NewVersion />
      <Notice />
      <main className={styles.columns}>
        {!wide && (
          <div className={styles.switch}>
            <Segmented
              wide
              name="Show"
              choices={phone ? VIEWS : VIEWS.slice(0, 2)}
              value={view}
              onChange={(next) => store.setState({ view: next })}
            />
          </div>
        )}
        <div className={styles.task} inert={!wide && view !== "task"}>
          {wide ? <TaskOrPanel /> : <TaskPane canCollapse={false} />}
        </div>
        <section aria-label="Code" className={styles.code} inert={!wide && view !== "code"}>
          <CodePane />
        </section>
        <section aria-label="Run" className={styles.run} inert={phone && view !== "run"}>
          <RunColumn wide={wide} />
        </section>
      </main>
      {!wide && sheet !== null && (
        <LazyBoundary>
          <OpenSheet key={sheet} sheet={sheet} />
        </LazyBoundary>
      )}
    </>
  );
}

/** An open panel, such as the inspector, takes the task's place until it's closed. */
function TaskOrPanel() {
  const lab = useLab();
  const panel = usePage((page) => panelsFor(page.manifest).find(({ id }) => id === page.panel));
  const hasOwnColumn = useMedia(VERY_WIDE);
  if (!panel) return <TaskPane canCollapse={!hasOwnColumn} />;
  return (
    <div className={styles.panel}>
      <InspectorFrame title={panel.label} onClose={() => lab.panels.setPanel(null)} />
      <PanelContent panel={panel.id} />
    </div>
  );
}

function RunColumn({ wide }: { readonly wide: boolean }) {
  const moreTools = usePage((page) => page.moreTools);
  const isDrawerOpen = usePage((page) => page.drawerOpen) && moreTools && wide;
  const hasFailed = useInPhase("failed");
  const awaitsClick = useWorkshopState((state) => state.awaitsClick);
  if (hasFailed || awaitsClick) return <NoRun />;
  const actions = (
    <>
      <UndoButton />
      <HealButton />
      <MoreToolsButton />
    </>
  );
  return (
    <>
      {!wide && (
        <div className={styles.toolbar}>
          <StepButtons />
          {actions}
        </div>
      )}
      {moreTools && (
        <LazyBoundary>
          <SandboxTools phone={!wide} />
        </LazyBoundary>
      )}
      <RunBar narrow />
      <div className={styles.stage}>
        <Canvases />
        <OutdatedNote />
        <div className={styles.sent}>
          <SentNote />
        </div>
      </div>
      <FailureNote />
      <HoldBar />
      <div className={`${shared.playbackBar} ${styles.bar}`}>
        <PlaybackBar detailed={wide}>{wide ? actions : undefined}</PlaybackBar>
      </div>
      {moreTools && wide && (
        <LazyBoundary>
          <Drawer />
        </LazyBoundary>
      )}
      {!isDrawerOpen && (
        <div className={styles.panes}>
          <RunExplanation />
          <NodeLog />
        </div>
      )}
    </>
  );
}
