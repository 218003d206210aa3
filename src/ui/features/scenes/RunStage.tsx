import { useSyncExternalStore, type ReactNode } from "react";
import type { StoreApi } from "zustand/vanilla";
import { usePage } from "../../components/lab-context.ts";
import type { Run } from "../../store/run.ts";
import { Board } from "./figures/Board.tsx";
import styles from "./figures/Board.module.css";
import { ShownFigure } from "./figures/Figures.tsx";
import { WhichRun } from "./figures/which-run.ts";
import { Flags } from "./Flags.tsx";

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
      <WhichRun value={store ? "bottom" : "top"}>
        {staged && board && (
          <Board key={board.figure + board.side} name={board.figure} run={run} view={staged} />
        )}
        <ShownFigure run={run} />
      </WhichRun>
      <Flags run={run} ids={staged?.flags} />
    </div>
  );
}
