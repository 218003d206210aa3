import { Columns2, List } from "lucide-react";
import { useStore } from "zustand";
import { importedTraces, offerTraces } from "../../store/imported-traces.ts";
import { linkToLab } from "../../store/routes.ts";
import { COUNTERPART_COMPARISON } from "../../store/comparison.ts";
import type { RecordingFacts } from "../../../worker/messages/manifest.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./Recording.module.css";

/**
 * The bar that replaces the toolbar while a recording of a real system is open. The user can't inject faults into a
 * recording, so the bar links to a simulation of the same scenario.
 */
export function RecordingBar({ recording }: { readonly recording: RecordingFacts }) {
  const lab = useLab();
  const compared = usePage((page) => page.compared !== null);
  const card = usePage((page) => page.lessonMeta);
  const hasCounterpart = recording.differences !== null;
  const { shown } = useStore(importedTraces);
  const hasOthers = usePage(
    (page) => page.manifest === shown?.manifest && shown.from.traces.length > 1,
  );
  return (
    <div role="group" aria-label="Controls" className={styles.bar}>
      <p>
        <strong>{recording.title}</strong> <span>Recordings are read-only.</span>
      </p>
      {shown && hasOthers && (
        <Button small onClick={() => offerTraces(lab, shown.from)}>
          <List aria-hidden="true" />
          {shown.trace.id === "" ? "Choose another execution" : "Choose another trace"}
        </Button>
      )}
      {hasCounterpart && (
        <>
          <Button
            small
            pressed={compared}
            onClick={() => lab.comparison.compare(compared ? null : COUNTERPART_COMPARISON)}
          >
            <Columns2 aria-hidden="true" />
            Compare with simulation
          </Button>
          <Button small onClick={() => void lab.interventions.openCounterpart()}>
            Open in the lab
          </Button>
        </>
      )}
      {!hasCounterpart && card && <a href={linkToLab(card.id)}>Open in the lab</a>}
    </div>
  );
}
