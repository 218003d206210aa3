import type { Run } from "../../../store/run.ts";
import styles from "./Board.module.css";
import type { FigureView } from "./selectors.ts";
import { boardShare } from "./fit.ts";
import { FitBox } from "./FitBox.tsx";
import { LazyFigure } from "./LazyFigure.tsx";

interface BoardProps {
  /** The ID of a metric that draws a figure, or the name of a built-in figure. */
  readonly name: string;
  readonly run: Run;
  readonly view: FigureView;
}

/** With more nodes than this, a board is more compact, because the nodes need the room. */
const FEW_NODES = 4;

/** Lets a board with a small close-up or block tree leave more of the stage to the nodes. Other figures fill any room. */
function resize(box: HTMLElement): void {
  const { style, parentElement: stage } = box.parentElement!;
  const isBelow = stage!.dataset.side === "below";
  const figure = box.querySelector<HTMLElement>(
    `figure:has([data-close-up]${isBelow ? ", [data-tree]" : ""})`,
  );
  if (!figure) return;
  const needed = isBelow
    ? figure.offsetHeight / stage!.clientHeight
    : figure.offsetWidth / stage!.clientWidth;
  const current = Number(style.getPropertyValue("--board"));
  style.setProperty("--board", String(boardShare(100 * needed, current)));
}

/** Shows a run's key figure on the stage, next to the nodes. */
export function Board({ name, run, view }: BoardProps) {
  const isCrowded = (view.places?.length ?? run.nodes.size) > FEW_NODES;
  return (
    <div className={styles.board} data-board data-crowded={isCrowded || undefined}>
      <FitBox className={styles.room} onChange={resize}>
        <LazyFigure name={name} run={run} view={view} className={styles.figure} canPlot={false} />
      </FitBox>
    </div>
  );
}
