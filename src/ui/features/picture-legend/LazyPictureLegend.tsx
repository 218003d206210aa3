import { usePage } from "../../components/lab-context.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";

const PictureLegend = lazy(() =>
  import("./PictureLegend.tsx").then((file) => ({ default: file.PictureLegend })),
);

/** Shows the legend of the pictures on the stage once its code has loaded. */
export function LazyPictureLegend() {
  const story = usePage(({ lesson, level }) => `${lesson} ${level === "five"}`);
  return (
    <LazyBoundary failure={null}>
      <PictureLegend key={story} />
    </LazyBoundary>
  );
}
