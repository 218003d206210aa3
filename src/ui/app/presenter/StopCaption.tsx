import { useStore } from "zustand";
import { Caption } from "../../features/caption/Caption.tsx";
import { useLab, usePage, useWording } from "../../components/lab-context.ts";
import type { Run } from "../../store/run.ts";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import styles from "./Presenter.module.css";
import { isViolation } from "./stops.ts";

const isTurn = ({ weight }: TraceRow): boolean => weight === "turn";

/**
 * What makes the present moment a stop of this run: a violation, else a turning point. In a comparison anything notable counts,
 * because the usual caption knows only the left run.
 */
function reasonToStop({ rows, time, event }: Run, compared: boolean): TraceRow | null {
  const here = rows.notable.filter(
    (row) => row.time === time && row.id <= event && (compared || isTurn(row)),
  );
  return here.find(isViolation) ?? here.findLast(isTurn) ?? here.at(-1) ?? null;
}

/** Under the stage of a presentation: the lecturer's own caption, what has broken in either run, or else what has just happened. */
export function StopCaption() {
  const lab = useLab();
  const compared = usePage((page) => page.compared);
  const wording = useWording();
  const own = usePage((page) => page.captions[page.shown.time]);
  const left = usePage((page) => reasonToStop(page.shown, compared !== null));
  const right = useStore(
    (lab.comparison.companion ?? lab).live,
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
