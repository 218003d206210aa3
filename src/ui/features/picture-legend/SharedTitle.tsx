import { createPortal } from "react-dom";
import { useStore } from "zustand";
import { ChildWords } from "../../components/ChildWords.tsx";
import { usePage } from "../../components/lab-context.ts";
import type { Run } from "../../store/run.ts";
import type { RunResultsProps } from "../scenes/RunResults.tsx";
import styles from "./SharedTitle.module.css";

/** If the pictures of a scene's two runs have the same title, shows it once, above both, in place of their own. */
export function SharedTitle({ second }: Pick<RunResultsProps, "second">) {
  const name = usePage((page) => page.staged?.shows);
  const titleIn = (run: Run): string | null => {
    const figure = name ? run.figures[name] : null;
    return figure?.type === "illustration" ? figure.title : null;
  };
  const top = usePage((page) => titleIn(page.shown));
  const bottom = useStore(second.run.shown, titleIn);
  // A handout has no stage, and each of its pictures keeps its title.
  const stage = document.querySelector("#stage");
  if (!stage || top === null || top !== bottom) return null;
  return createPortal(
    <ChildWords>
      <p className={styles.title}>{top}</p>
    </ChildWords>,
    stage,
  );
}
