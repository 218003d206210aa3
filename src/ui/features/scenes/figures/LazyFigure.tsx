import { lazy } from "../../../components/lazy.tsx";
import { LazyBoundary } from "../../../components/LazyBoundary.tsx";
import type { NamedFigureProps } from "./NamedFigure.tsx";

const NamedFigure = lazy(() =>
  import("./NamedFigure.tsx").then((file) => ({ default: file.NamedFigure })),
);

/** Loads the code that draws figures. Rejects if it's lost. */
export const preloadFigures = (): Promise<void> => NamedFigure.fetch();

/** Shows a figure once the code that draws figures has loaded. */
export function LazyFigure(props: NamedFigureProps) {
  return (
    <LazyBoundary fallback={<div hidden data-loading-figure />}>
      <NamedFigure {...props} />
    </LazyBoundary>
  );
}
