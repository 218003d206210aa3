import type { Slider } from "../../../lessons/catalog/lesson-scenes.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";

const Toy = lazy(() => import("./Toy.tsx").then((file) => ({ default: file.Toy })));

/** Shows a toy's sliders once their code has loaded. */
export function LazyToy({ sliders }: { readonly sliders: readonly Slider[] }) {
  return (
    <LazyBoundary fallback={<div hidden data-loading-figure />}>
      <Toy sliders={sliders} />
    </LazyBoundary>
  );
}
