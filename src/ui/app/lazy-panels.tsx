import { usePage } from "../components/lab-context.ts";
import type { DrawerTab, Panel } from "../store/slices/panels.ts";
import { LazyBoundary } from "../components/LazyBoundary.tsx";
import styles from "./Workspace.module.css";
import { StageMenu } from "./LazyCanvasMenu.tsx";
import { lazy } from "../components/lazy.tsx";

/** Prefetches the context menu and the most used panels, so that they open without a delay. */
export const prefetchPanels = async (): Promise<void> => {
  await Promise.allSettled([StageMenu, ToolColumn, Faults, Inspect].map((part) => part.fetch()));
};

export const ToolColumn = lazy(() =>
  import("./ToolColumn.tsx").then((file) => ({ default: file.ToolColumn })),
);
const Faults = lazy(() =>
  import("../features/controls/FaultsPanel.tsx").then((file) => ({ default: file.FaultsPanel })),
);
const Settings = lazy(() =>
  import("../features/controls/SettingsPanel.tsx").then((file) => ({
    default: file.SettingsPanel,
  })),
);
const Inspect = lazy(() =>
  import("../features/inspect/Inspect.tsx").then((file) => ({ default: file.Inspect })),
);
const Verdicts = lazy(() =>
  import("../features/verdicts/Verdicts.tsx").then((file) => ({ default: file.Verdicts })),
);

const FindBadRun = lazy(() =>
  import("../features/search/CounterexampleSearchPanel.tsx").then((file) => ({
    default: file.CounterexampleSearchPanel,
  })),
);

const Challenges = lazy(() =>
  import("../features/challenges/Challenges.tsx").then((file) => ({ default: file.Challenges })),
);
const AttemptCard = lazy(() =>
  import("../features/challenges/AttemptCard.tsx").then((file) => ({ default: file.AttemptCard })),
);
const EventLog = lazy(() =>
  import("../features/events/EventLog.tsx").then((file) => ({ default: file.EventLog })),
);
const Statechart = lazy(() =>
  import("../features/statechart/Statechart.tsx").then((file) => ({ default: file.Statechart })),
);
const Spacetime = lazy(() =>
  import("./SpacetimeView.tsx").then((file) => ({ default: file.SpacetimeView })),
);
const StateTables = lazy(() =>
  import("../features/state/StateTables.tsx").then((file) => ({ default: file.StateTables })),
);
const Sequence = lazy(() =>
  import("../features/sequence/Sequence.tsx").then((file) => ({ default: file.Sequence })),
);

const HistoryView = lazy(() =>
  import("../features/checker/HistoryView.tsx").then((file) => ({ default: file.HistoryView })),
);

const PseudocodeView = lazy(() =>
  import("../features/pseudocode/PseudocodeView.tsx").then((file) => ({
    default: file.PseudocodeView,
  })),
);

const Plots = lazy(() =>
  import("../features/plots/Plots.tsx").then((file) => ({ default: file.Plots })),
);

const ScriptEditor = lazy(() =>
  import("../features/sandbox/ScriptEditor.tsx").then((file) => ({ default: file.ScriptEditor })),
);

const Dashboard = lazy(() =>
  import("../features/plots/Dashboard.tsx").then((file) => ({ default: file.Dashboard })),
);

/** The contents of a panel, which load when it's first opened. */
export function PanelContent({ panel }: { readonly panel: Panel }) {
  return (
    <LazyBoundary key={panel}>
      {panel === "faults" && <Faults />}
      {panel === "settings" && <Settings />}
      {panel === "inspect" && <Inspect />}
      {panel === "verdicts" && <Verdicts />}
      {panel === "challenges" && <Challenges />}
      {panel === "search" && <FindBadRun />}
    </LazyBoundary>
  );
}

/** Shows the card that describes the current challenge, if the learner is attempting one. */
export function ChallengeDock() {
  const attempts = usePage((page) => page.attempt !== null);
  return (
    attempts && (
      <LazyBoundary>
        <AttemptCard />
      </LazyBoundary>
    )
  );
}

/** The contents of one tab in the drawer below the canvas. A diagram's code loads when its tab is first opened. */
export function DrawerContent({ tab }: { readonly tab: DrawerTab }) {
  if (tab === "events") {
    return (
      <LazyBoundary>
        <EventLog />
      </LazyBoundary>
    );
  }
  return (
    <LazyBoundary key={tab} fallback={<p className={styles.wait}>Loading…</p>}>
      {tab === "spacetime" && <Spacetime />}
      {tab === "history" && <HistoryView />}
      {tab === "dashboard" && <Dashboard />}
      {tab === "script" && <ScriptEditor />}
      {tab === "plots" && <Plots />}
      {tab === "state" && <StateTables />}
      {tab === "chart" && <Statechart />}
      {tab === "pseudocode" && <PseudocodeView />}
      {tab === "sequence" && <Sequence />}
    </LazyBoundary>
  );
}
