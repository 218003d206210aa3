import { usePage } from "../../../components/lab-context.ts";
import type { Run } from "../../../store/run.ts";
import styles from "./Board.module.css";
import { getFigure } from "./built-in-figures.ts";
import type { FigureView } from "./selectors.ts";
import { Captioned } from "./Figures.tsx";
import { FitBox } from "./FitBox.tsx";

interface BoardProps {
  /** The ID of a metric that draws a figure, or the name of a built-in figure. */
  readonly name: string;
  readonly run: Run;
  readonly view: FigureView;
}

/** Shows a run's key figure on the stage, next to the nodes. */
export function Board({ name, run, view }: BoardProps) {
  const manifest = usePage((page) => page.manifest);
  return (
    <div className={styles.board} data-board>
      <FitBox className={styles.room}>
        <Captioned
          figure={(manifest && getFigure(name, run, manifest, view)) ?? null}
          className={styles.figure}
        />
      </FitBox>
    </div>
  );
}
