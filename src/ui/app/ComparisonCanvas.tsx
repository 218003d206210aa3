import { useEffect, useRef } from "react";
import { useLab } from "../components/lab-context.ts";
import type { ComparisonRun } from "../store/comparison-run.ts";
import type { Target } from "../store/target.ts";
import styles from "./App.module.css";
import { designInsets } from "./design-insets.ts";
import { showCanvas } from "./show-canvas.ts";
import { NARROW_SANDBOX } from "../components/use-media.ts";

/**
 * The canvas for the second run in a side-by-side comparison. It is read-only, because that run follows the main run's
 * script.
 */
export function ComparisonCanvas({ comparisonRun }: { readonly comparisonRun: ComparisonRun }) {
  const lab = useLab();
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = container.current;
    if (!element) return;
    const reject = (): void =>
      lab.notifications.toast(
        lab.page.getState().manifest?.recording
          ? "To act on this run, choose “Open in the lab.”"
          : "This run follows the other one. Make your changes there.",
      );
    const { unmount } = showCanvas(
      element,
      lab,
      {
        live: comparisonRun.live,
        manifest: () => comparisonRun.manifest,
        insets: () =>
          comparisonRun.manifest?.design && designInsets(matchMedia(NARROW_SANDBOX).matches),
      },
      {
        act: reject,
        select: (target) => lab.selection.select(inBoth(target)),
        point: (target) => lab.selection.point(inBoth(target)),
        hold: () => lab.playbackControls.hold(),
        menu: reject,
      },
    );
    return unmount;
  }, [lab, comparisonRun]);
  return <div ref={container} className={styles.canvas} />;
}

/**
 * Returns the hovered or selected item if it exists in both compared runs, or else null. The runs have the same nodes
 * and links, but different message and event IDs.
 */
function inBoth(target: Target | null): Target | null {
  return target?.type === "node" || target?.type === "link" ? target : null;
}
