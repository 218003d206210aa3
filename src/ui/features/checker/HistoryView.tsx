import { useEffect, useRef, useState } from "react";
import type { Consistency } from "../../../worker/messages/checking.ts";
import { useLab, usePage, useRun, useRecording, useWording } from "../../components/lab-context.ts";
import { selectedResult, proofOf, answerLabel } from "./answers.ts";
import styles from "./HistoryView.module.css";
import { OperationBars } from "./OperationBars.tsx";
import bars from "./OperationBars.module.css";
import { TriedOrders } from "./TriedOrders.tsx";
import { useRunChecker } from "./use-run-checker.ts";

/**
 * Draws the run's client operations as bars on a time axis, and says whether they satisfy the selected consistency
 * model.
 */
export function HistoryView() {
  const lab = useLab();
  const { status, failed } = useRunChecker();
  const wording = useWording();
  const question = usePage((page) => page.question);
  const time = useRun((run) => run.time);
  const recording = useRecording();
  const [shown, setShown] = useState<number | null>(null);
  const container = useRef<HTMLDivElement>(null);
  const checked = status !== null;
  // In a small window, the requested evidence may be below the fold, so scroll it into view.
  useEffect(() => {
    if (checked && question !== null) container.current?.scrollIntoView({ block: "nearest" });
  }, [checked, question]);
  const lattice = status?.lattice ?? [];
  const chosen = selectedResult(lattice, question);
  if (failed !== null) return <p className={styles.empty}>{failed}</p>;
  if (!status) return <p className={styles.empty}>Checking…</p>;
  const { operations, of } = status.excerpt;
  if (operations.length === 0)
    return <p className={styles.empty}>No client has sent a request yet.</p>;
  const verdict = chosen ? proofOf(lattice, chosen) : null;
  const faults = recording?.disturbances
    .filter(({ from }) => from <= time)
    .map(({ label, ...span }) => ({ label, from: 0, to: null, time: span }));
  return (
    <div ref={container} role="region" aria-label="Client history" className={styles.history}>
      <div className={styles.head}>
        {chosen ? (
          <>
            <label className={styles.question}>
              <span>Consistency model</span>
              <select
                value={chosen.consistency}
                onChange={(event) =>
                  lab.explanations.setQuestion(event.target.value as Consistency)
                }
              >
                {lattice.map((result) => (
                  <option key={result.consistency} value={result.consistency}>
                    {result.title}: {answerLabel(result.answer, result.consistency, true)}
                  </option>
                ))}
              </select>
            </label>
            <p className={styles.summary} data-answer={chosen.answer}>
              {verdict === null || verdict[wording] === ""
                ? DEFAULT_SUMMARIES[chosen.answer]
                : verdict[wording]}
            </p>
          </>
        ) : (
          <p className={styles.summary}>
            These operations don’t match any data type, so they can’t be checked.
          </p>
        )}
        {of > operations.length && (
          <small className={styles.part}>{`${operations.length} of ${of} operations`}</small>
        )}
      </div>
      {verdict && <TriedOrders verdict={verdict} operations={operations} />}
      <OperationBars
        operations={operations}
        faults={faults}
        verdict={verdict}
        until={time}
        shown={shown}
        onShow={(op) => {
          setShown(op.id);
          if (!op.time) return;
          lab.playbackControls.pause();
          void lab.playbackControls.seek(op.time.returned ?? op.time.called);
        }}
        cursor={({ from, to }) => <Cursor from={from} to={to} />}
      />
    </div>
  );
}

const DEFAULT_SUMMARIES = {
  yes: "Yes. Every response so far is valid in the order numbered on the bars.",
  no: "No.",
  unknown: "Unknown.",
} as const;

/** Draws the playhead over the bars. It updates the DOM directly on every frame to avoid React renders. */
function Cursor({ from, to }: { readonly from: number; readonly to: number }) {
  const lab = useLab();
  const line = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let drawn = -1;
    const draw = (): void => {
      const { time } = lab.live.getState();
      if (time === drawn || !line.current) return;
      drawn = time;
      const fraction = (time - from) / (to - from);
      line.current.hidden = fraction < 0 || fraction > 1;
      line.current.style.left = `calc(84px + (100% - 84px) * ${fraction})`;
    };
    draw();
    return lab.live.subscribe(draw);
  }, [lab, from, to]);
  return <div ref={line} className={bars.cursor} />;
}
