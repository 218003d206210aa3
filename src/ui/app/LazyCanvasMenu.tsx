import { useLab, usePage } from "../components/lab-context.ts";
import { lazyAhead } from "../components/lazy-ahead.tsx";
import { LoadError, LazyBoundary } from "../components/LazyBoundary.tsx";

export const StageMenu = lazyAhead(
  async () => (await import("../features/menu/CanvasMenu.tsx")).CanvasMenu,
);

/** Renders the canvas's context menu while it is open. */
export function LazyCanvasMenu() {
  const lab = useLab();
  const open = usePage((page) => page.menu !== null);
  return (
    open && (
      <LazyBoundary failure={<LoadError onClose={() => lab.selection.closeMenu()} />}>
        <StageMenu />
      </LazyBoundary>
    )
  );
}
