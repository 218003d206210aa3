import { useLab, usePage } from "../components/lab-context.ts";
import { lazyAhead } from "../components/lazy-ahead.tsx";
import { Failure, Part } from "../components/LazyBoundary.tsx";

export const StageMenu = lazyAhead(
  async () => (await import("../features/menu/StageMenu.tsx")).StageMenu,
);

/** The menu of something on the stage, while one is open. */
export function MenuOnStage() {
  const lab = useLab();
  const open = usePage((page) => page.menu !== null);
  return (
    open && (
      <Part failure={<Failure onClose={() => lab.selection.closeMenu()} />}>
        <StageMenu />
      </Part>
    )
  );
}
