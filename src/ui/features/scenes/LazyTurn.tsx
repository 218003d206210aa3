import type { ReactNode } from "react";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { dialsCode, movesCode } from "./figures/picture-code.ts";
import type { TurnProps } from "./Turn.tsx";

const Turn = lazy(async () => {
  const [file] = await Promise.all([import("./Turn.tsx"), movesCode.fetch(), dialsCode.fetch()]);
  return { default: file.Turn };
});

/** Loads “Your turn” when a scene first offers it. Its card comes first, so its controls then appear without a delay. */
export function LazyTurn({ fallback, ...props }: TurnProps & { readonly fallback?: ReactNode }) {
  return (
    <LazyBoundary fallback={fallback}>
      <Turn {...props} />
    </LazyBoundary>
  );
}
