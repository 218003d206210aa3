import { useEffect, useRef } from "react";
import { useLab } from "../components/lab-context.ts";
import type { Companion } from "../store/comparison-run.ts";
import type { Target } from "../store/target.ts";
import styles from "./App.module.css";
import { showStage } from "./show-stage.ts";

/** The stage of the run beside. It can be looked at, not acted on: it follows the other one's script. */
export function CompanionView({ companion }: { readonly companion: Companion }) {
  const lab = useLab();
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = place.current;
    if (!element) return;
    const refuse = (): void =>
      lab.notifications.toast(
        lab.page.getState().manifest?.recording
          ? "To act on this run, choose “Open in the lab.”"
          : "This run follows the other one. Make your changes there.",
      );
    const { quit } = showStage(
      element,
      lab,
      { live: companion.live, manifest: () => companion.manifest },
      {
        act: refuse,
        select: (target) => lab.selection.select(inBoth(target)),
        point: (target) => lab.selection.point(inBoth(target)),
        hold: () => lab.transport.hold(),
        menu: refuse,
      },
    );
    return quit;
  }, [lab, companion]);
  return <div ref={place} className={styles.stage} />;
}

/** Messages and events have other numbers in another run; nodes and links are the same. */
function inBoth(target: Target | null): Target | null {
  return target?.type === "node" || target?.type === "link" ? target : null;
}
