import { useStore } from "zustand";
import { Caption } from "../../features/caption/Caption.tsx";
import { useLab, usePage, useWording } from "../../components/lab-context.ts";
import type { Run } from "../../store/run.ts";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import styles from "./Presenter.module.css";
import { isViolation } from "./stops.ts";

const isTurn = ({ weight }: TraceRow): boolean => weight === "turn";

/**
 * Returns the event that explains why the presentation paused here. It prefers a violation, and then a turning point
 * such as an election. In a side-by-side comparison, it falls back to any notable event, because the default caption
 * describes only the left run.
 */
function reasonToStop({ rows, time, event }: Run, compared: boolean): TraceRow | null {
  const here = rows.notable.filter(
    (row) => row.time === time && row.id <= event && (compared || isTurn(row)),
  );
  return here.find(isViolation) ?? here.findLast(isTurn) ?? here.at(-1) ?? null;
}

/**
 * The caption below a presentation's canvas. It shows the lecturer's caption, a violation in either run, or else the
 * latest event.
 */
export function StopCaption() {
  const lab = useLab();
  const compared = usePage((page) => page.compared);
  const wording = useWording();
  const own = usePage((page) => page.captions[page.shown.time]);
  const left = usePage((page) => reasonToStop(page.shown, compared !== null));
  const right = useStore(
    (lab.comparison.comparisonRun ?? lab).live,
    (run) => compared && reasonToStop(run, true),
  );
  const reasons = [
    ...(left ? [{ row: left, side: compared?.left }] : []),
    ...(right && right[wording] !== left?.[wording] ? [{ row: right, side: compared?.right }] : []),
  ];
  const both = right?.[wording] === left?.[wording];
  const violation = reasons.find(({ row }) => isViolation(row));
  const first = reasons.find(({ row }) => isTurn(row)) ?? reasons[0];
  const reason = violation ?? (own === undefined ? first : undefined);
  if (own === undefined && !reason) return <Caption />;
  return (
    <section aria-label="What happens" className={styles.stop}>
      {own !== undefined && <p role="status">{own}</p>}
      {reason && (
        <p role={violation ? "alert" : "status"}>
          {reason.side !== undefined && !both && <strong>{reason.side}: </strong>}
          {reason.row[wording]}
        </p>
      )}
    </section>
  );
}
