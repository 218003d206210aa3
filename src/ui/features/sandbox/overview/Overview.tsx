import { useEffect, useRef } from "react";
import type { Design } from "../../../../sandbox/design/design.ts";
import type { Status } from "../../../../worker/messages/frame.ts";
import { usePage, useRun } from "../../../components/lab-context.ts";
import { Checkers } from "./Checkers.tsx";
import { Diagnosis } from "./Diagnosis.tsx";
import styles from "./Overview.module.css";
import { Requests } from "./Requests.tsx";
import { TraceView } from "./TraceView.tsx";

/** Explains a design's run: what is going wrong and why, what the checkers found, and where requests go. */
export function Overview() {
  const design = usePage((page) => page.manifest?.design);
  const status = useRun((run) => run.status);
  return design && status && <Explanation design={design} status={status} />;
}

function Explanation({ design, status }: { readonly design: Design; readonly status: Status }) {
  const traced = usePage((page) => page.traced);
  // The rest stays mounted behind a trace, so that the focus can return to the button that opened it.
  const opener = useRef<HTMLElement | null>(null);
  const isTracing = traced !== null;
  useEffect(() => {
    if (!isTracing && document.activeElement === document.body) opener.current?.focus();
  }, [isTracing]);
  return (
    <>
      {traced && <TraceView design={design} traced={traced} />}
      <div
        className={styles.overview}
        hidden={isTracing}
        onFocusCapture={({ target }) => (opener.current = target)}
      >
        <Diagnosis design={design} status={status} />
        <Checkers anomalies={status.anomalies} />
        <Requests design={design} status={status} />
      </div>
    </>
  );
}
