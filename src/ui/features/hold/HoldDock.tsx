import { lazy } from "react";
import { isAnythingHeld } from "../../store/held-items.ts";
import { useRun } from "../../components/lab-context.ts";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import styles from "./Hold.module.css";

/** Loaded the first time a message or timer is held. */
export const HoldList = lazy(() =>
  import("./HoldList.tsx").then((file) => ({ default: file.HoldList })),
);

/** Shows the list of pending messages above the explanation while any message or timer is held. */
export function HoldDock() {
  const held = useRun(isAnythingHeld);
  if (!held) return null;
  return (
    <div className={styles.dock}>
      <LazyBoundary>
        <HoldList />
      </LazyBoundary>
    </div>
  );
}
