import { useLab, usePage } from "../components/lab-context.ts";
import { LoadError, LazyBoundary } from "../components/LazyBoundary.tsx";
import { lazy } from "../components/lazy.tsx";

export const Palette = lazy(() =>
  import("../features/palette/Palette.tsx").then((file) => ({ default: file.Palette })),
);

// The list of every dialog's files would add almost 1 kB to a first visit, so it loads on demand too.
const Dialogs = lazy(() => import("./Dialogs.tsx").then((file) => ({ default: file.Dialogs })));

/** Renders the command palette or the open dialog. */
export function Overlays() {
  const lab = useLab();
  const overlay = usePage((page) => page.overlay);
  return (
    <LazyBoundary
      key={overlay}
      failure={<LoadError onClose={() => lab.overlays.setOverlay(null)} />}
    >
      {overlay === "palette" ? <Palette /> : overlay !== null && <Dialogs />}
    </LazyBoundary>
  );
}
