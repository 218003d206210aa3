import { useStore } from "zustand";
import { usePage } from "../../components/lab-context.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import type { RunResultsProps } from "./RunResults.tsx";
import styles from "./TwoRuns.module.css";
import { useLessonPlayer } from "./use-lesson-player.ts";

const RunResults = lazy(() =>
  import("./RunResults.tsx").then((file) => ({ default: file.RunResults })),
);
const SharedTitle = lazy(() =>
  import("../picture-legend/PictureLegend.tsx").then((file) => ({ default: file.SharedTitle })),
);

/** Shows the title of one of a scene's two runs, with the results measured in that run so far. */
export function RunTitle({ second, which }: Omit<RunResultsProps, "sources">) {
  const player = useLessonPlayer();
  const beside = useStore(player.state, () => player.beside);
  const loading = usePage((page) => page.staged === null);
  if (!beside || loading) return null;
  return (
    <div className={styles.title} data-run={which}>
      <h2>{beside.titles[which === "top" ? 0 : 1]}</h2>
      <LazyBoundary fallback={<div hidden data-loading-figure />}>
        <RunResults second={second} which={which} sources={beside.results} />
        {which === "top" && <SharedTitle second={second} />}
      </LazyBoundary>
    </div>
  );
}
