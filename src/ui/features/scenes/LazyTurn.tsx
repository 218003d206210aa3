import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import type { TurnProps } from "./Turn.tsx";

const Turn = lazy(() => import("./Turn.tsx").then((file) => ({ default: file.Turn })));

/** Loads “Your turn” when a scene first offers it. Its card comes first, so its controls then appear without a delay. */
export function LazyTurn(props: TurnProps) {
  return (
    <LazyBoundary>
      <Turn {...props} />
    </LazyBoundary>
  );
}
