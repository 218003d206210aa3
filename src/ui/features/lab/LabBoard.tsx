import { usePage } from "../../components/lab-context.ts";
import { Board } from "../scenes/figures/Board.tsx";

/** How much of the run a figure with a time axis shows, in real µs at the lab's initial speed. */
const VISIBLE_TIME = 12_000_000;

/** Shows the lab's key figure. One with a time axis scrolls to keep the present in view. */
export function LabBoard() {
  const manifest = usePage((page) => page.manifest);
  const run = usePage((page) => page.shown);
  if (!manifest?.board) return null;
  const length = VISIBLE_TIME * manifest.pace;
  const from = Math.max(0, run.time - 0.9 * length);
  const view = { places: null, light: null, span: { from, to: from + length } };
  return <Board name={manifest.board.figure} run={run} view={view} />;
}
