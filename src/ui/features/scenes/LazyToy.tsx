import type { Beat } from "../../../lessons/catalog/lesson-scenes.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";

const Toy = lazy(() => import("./Toy.tsx").then((file) => ({ default: file.Toy })));

/** Shows a toy's sliders and outcomes once their code has loaded. */
export function LazyToy({ beat }: { readonly beat: Beat }) {
  return (
    <LazyBoundary fallback={<div hidden data-loading-figure />}>
      <Toy beat={beat} />
    </LazyBoundary>
  );
}
