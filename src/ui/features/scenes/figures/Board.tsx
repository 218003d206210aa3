import type { Run } from "../../../store/run.ts";
import styles from "./Board.module.css";
import type { FigureView } from "./selectors.ts";
import { boardSize } from "./fit.ts";
import { FitBox } from "./FitBox.tsx";
import { LazyFigure } from "./LazyFigure.tsx";

interface BoardProps {
  /** The ID of a metric that draws a figure, or the name of a built-in figure. */
  readonly name: string;
  readonly run: Run;
  readonly view: FigureView;
}

/** Lets a board with a low close-up leave more of the stage to the nodes. */
function resize(box: HTMLElement, closeUp: HTMLElement | null): void {
  const { dataset, parentElement: stage } = box.parentElement!;
  if (closeUp) dataset.size = boardSize(closeUp.offsetHeight / stage!.clientHeight, dataset.size);
}

/** Shows a run's key figure on the stage, next to the nodes. */
export function Board({ name, run, view }: BoardProps) {
  return (
    <div className={styles.board} data-board>
      <FitBox className={styles.room} onChange={resize}>
        <LazyFigure name={name} run={run} view={view} className={styles.figure} canPlot={false} />
      </FitBox>
    </div>
  );
}
