import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { dialsCode } from "./figures/picture-code.ts";
import type { ToyProps } from "./Toy.tsx";

const Toy = lazy(async () => {
  const [file] = await Promise.all([import("./Toy.tsx"), dialsCode.fetch()]);
  return { default: file.Toy };
});

/** Shows a toy's sliders or goals once their code has loaded. */
export function LazyToy(props: ToyProps) {
  return (
    <LazyBoundary fallback={<div hidden data-loading-figure />}>
      <Toy {...props} />
    </LazyBoundary>
  );
}
