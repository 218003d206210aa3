import { use } from "react";
import { useStore } from "zustand";
import { usePage } from "../../../components/lab-context.ts";
import type { Run } from "../../../store/run.ts";
import { useIsChildTrack, useLessonPlayer } from "../use-lesson-player.ts";
import styles from "./Figures.module.css";
import { FitBox } from "./FitBox.tsx";
import { Stacked } from "./stacked.ts";
import { isCanvasFigure } from "./canvas-figure.ts";
import { LazyFigure } from "./LazyFigure.tsx";
import { movesCode } from "./picture-code.ts";
import { useHeldPicture } from "./use-held-picture.ts";

const NONE: readonly string[] = [];

/**
 * Shows the scene's small figures for the current state of the run. `ShownFigure` shows the large figure, and the
 * canvas draws any outlines, arrows, and hash ring.
 */
export function Figures() {
  const { others } = useSmallFigures();
  return <NamedFigures names={others} className={styles.figure} />;
}

/** On a phone, shows the scene's first small figure in full, between the canvas and the scrolling text. */
export function KeyFigure() {
  const { key } = useSmallFigures();
  return key === undefined ? null : (
    <FitBox className={styles.key}>
      <NamedFigures names={[key]} className={styles.figure} />
    </FitBox>
  );
}

/**
 * Splits the scene's small figures into the key figure, which only a phone sets apart, and the others. They go with the
 * student's text, so a child gets only the large figure that an exercise has moved aside.
 */
function useSmallFigures(): {
  readonly key: string | undefined;
  readonly others: readonly string[];
} {
  const names = usePage((page) => page.staged?.figures ?? NONE);
  const shown = usePage((page) => page.staged?.shows);
  const stacked = use(Stacked);
  const child = useIsChildTrack();
  const large = useStore(
    useLessonPlayer().state,
    ({ lesson, scene }) => lesson?.scenes[scene]?.shows,
  );
  const small = names.filter((name) => name !== shown && (!child || name === large));
  const key = usePage(({ shown: { figures } }) =>
    stacked ? small.find((name) => !figures[name] || !isCanvasFigure(figures[name])) : undefined,
  );
  return { key, others: small.filter((name) => name !== key) };
}

/** Shows the large figure that replaces the canvas, if the scene has one. With two runs, each shows its own. */
export function ShownFigure({ run }: { readonly run: Run }) {
  const shown = useHeldPicture(run);
  const takesLine = usePage((page) => page.staged?.exercise?.takesLine);
  const moves = useStore(movesCode);
  if (!shown?.view.shows) return null;
  const name = shown.view.shows;
  return (
    <FitBox key={name} className={styles.large}>
      <LazyFigure name={name} {...shown} className={styles.shown} />
      {takesLine && moves && run.figures[name]?.type === "illustration" && <moves.PartitionLayer />}
    </FitBox>
  );
}

function NamedFigures({
  names,
  className,
}: {
  readonly names: readonly string[];
  readonly className: string | undefined;
}) {
  const staged = usePage((page) => page.staged);
  const run = usePage((page) => page.shown);
  if (!staged) return null;
  return names.map((name) => (
    <LazyFigure key={name} name={name} run={run} view={staged} className={className} />
  ));
}
