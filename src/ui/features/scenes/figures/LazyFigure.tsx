import { lazy } from "../../../components/lazy.tsx";
import { LazyBoundary } from "../../../components/LazyBoundary.tsx";
import { LoadingPicture } from "./LoadingPicture.tsx";
import type { NamedFigureProps } from "./NamedFigure.tsx";

const NamedFigure = lazy(() =>
  import("./NamedFigure.tsx").then((file) => ({ default: file.NamedFigure })),
);

// A lesson that opens with an illustration shouldn't wait for the code of the other figures.
const loadIllustrated = () => import("./Illustrated.tsx");
const Illustrated = lazy(() => loadIllustrated().then((file) => ({ default: file.Illustrated })));

/** Loads the code that draws a lesson's figures. Rejects if it's lost. */
export async function preloadFigures(lesson: string): Promise<void> {
  await Promise.all([NamedFigure.fetch(), Illustrated.fetch()]);
  await (await loadIllustrated()).preloadDrawings(lesson);
}

/** Shows a figure once the code that draws figures has loaded. */
export function LazyFigure(props: NamedFigureProps) {
  const isPicture = props.run.figures[props.name]?.type === "illustration";
  return (
    <LazyBoundary fallback={isPicture ? <LoadingPicture /> : <div hidden data-loading-figure />}>
      {isPicture ? <Illustrated id={props.name} run={props.run} /> : <NamedFigure {...props} />}
    </LazyBoundary>
  );
}
