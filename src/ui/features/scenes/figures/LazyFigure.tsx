import { lazy } from "../../../components/lazy.tsx";
import { LazyBoundary } from "../../../components/LazyBoundary.tsx";
import type { NamedFigureProps } from "./NamedFigure.tsx";

const NamedFigure = lazy(() =>
  import("./NamedFigure.tsx").then((file) => ({ default: file.NamedFigure })),
);

/** Loads the code that draws a lesson's figures. Rejects if it's lost. */
export async function preloadFigures(lesson: string): Promise<void> {
  await NamedFigure.fetch();
  await (await import("./NamedFigure.tsx")).preloadIllustrations(lesson);
}

/** Shows a figure once the code that draws figures has loaded. */
export function LazyFigure(props: NamedFigureProps) {
  return (
    <LazyBoundary fallback={<div hidden data-loading-figure />}>
      <NamedFigure {...props} />
    </LazyBoundary>
  );
}
