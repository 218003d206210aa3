import { OctagonAlert } from "lucide-react";
import { useSyncExternalStore, type ReactNode } from "react";
import type { StoreApi } from "zustand/vanilla";
import { namesAt } from "../../../worker/messages/names.ts";
import { usePage } from "../../components/lab-context.ts";
import type { Run } from "../../store/run.ts";
import { flaggedVerdicts } from "../overlays/highlighted.ts";
import { Board } from "./figures/Board.tsx";
import styles from "./figures/Board.module.css";
import { ShownFigure } from "./figures/Figures.tsx";

interface RunStageProps {
  /** The second run's snapshots, or null for the main run. */
  readonly store: StoreApi<Run> | null;
  /** Whether the scene shows two runs. */
  readonly paired: boolean;
  /** The run's canvas. */
  readonly children: ReactNode;
}

const noUpdates = () => () => undefined;

/** Lays out one run of a lesson: its canvas, its key figure, and a flag for each violation. */
export function RunStage({ store, paired, children }: RunStageProps) {
  const staged = usePage((page) => page.staged);
  const main = usePage((page) => page.shown);
  const run = useSyncExternalStore(store?.subscribe ?? noUpdates, () => store?.getState()) ?? main;
  const board = staged?.shows === null ? staged.board : null;
  return (
    <div className={styles.split} data-side={board?.side} data-paired={paired || undefined}>
      {children}
      {staged && board && (
        <Board key={board.figure + board.side} name={board.figure} run={run} view={staged} />
      )}
      <ShownFigure run={run} />
      <Flags run={run} ids={staged?.flags} />
    </div>
  );
}

/** Names the invariants among `ids` that the run violates. */
export function Flags({
  run,
  ids,
}: {
  readonly run: Run;
  readonly ids: readonly string[] | undefined;
}) {
  const invariants = usePage((page) => page.manifest?.invariants);
  const child = usePage((page) => page.level === "five");
  // The page doesn't rename quoted text, so the titles get their display names here.
  const rename = usePage((page) => namesAt(page.manifest, page.level)?.rename ?? String);
  // A long title has its name before a colon.
  const titles = flaggedVerdicts(run, ids).flatMap(
    ({ id }) => invariants?.find((invariant) => invariant.id === id)?.title.split(":")[0] ?? [],
  );
  return titles.length === 0 ? null : (
    <p className={styles.flag}>
      <OctagonAlert aria-hidden="true" />
      <span>
        {child ? "Uh-oh!" : `Violated: “${titles.map((title) => rename(title)).join("” and “")}”`}
      </span>
    </p>
  );
}
