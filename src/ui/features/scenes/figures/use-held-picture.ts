import { useState } from "react";
import { usePage } from "../../../components/lab-context.ts";
import { Rows } from "../../../store/rows.ts";
import type { Run } from "../../../store/run.ts";
import type { SceneView } from "../../../store/slices/scene.ts";

interface Shown {
  readonly view: SceneView;
  readonly run: Run;
}

/**
 * Returns the view and the run that the stage should draw, or null if there is nothing to draw. While a lesson's next
 * run loads, it returns the previous illustration's, so that the stage doesn't flash blank between two pictures.
 */
export function useHeldPicture(run: Run): Shown | null {
  const view = usePage((page) => page.staged);
  // The route names the next lesson before its manifest arrives.
  const lesson = usePage(({ route, manifest }) =>
    route.type === "scenes" ? route.lesson : manifest?.scenario,
  );
  const [last, setLast] = useState<(Shown & { readonly lesson: unknown }) | null>(null);
  if (view) {
    if (last?.view !== view) setLast({ view, run, lesson });
    else if (last.run !== run) setLast({ ...last, run });
    return { view, run };
  }
  if (!last || last.lesson !== lesson) return null;
  if (last.run.figures[last.view.shows ?? ""]?.type !== "illustration") return null;
  // The lab changes its lists of events in place, so they already belong to the next run.
  return { view: last.view, run: { ...last.run, rows: new Rows() } };
}
