import { useLab, usePage } from "../panels/lab-context.ts";
import { lazyAhead } from "../panels/parts/lazy-ahead.tsx";
import { Failure, Part } from "../panels/parts/Part.tsx";

export const StageMenu = lazyAhead(
  async () => (await import("../panels/menu/StageMenu.tsx")).StageMenu,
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
