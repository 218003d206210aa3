import { useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { HistoryCheck } from "../../../store/checking.ts";
import { useLab } from "../../../components/lab-context.ts";

import styles from "./Check.module.css";
import { CheckResult } from "./CheckResult.tsx";
import { Choices } from "./Choices.tsx";
import { HistoryField } from "./HistoryField.tsx";

/** A history from elsewhere: pasted, opened or dropped; judged here, in the reader's own browser. */
export function Check() {
  const lab = useLab();
  const [check] = useState(() => new HistoryCheck(() => lab.makeChecker()));
  useEffect(() => () => check.close(), [check]);
  const checking = useStore(check.state);
  // Another verdict begins with nothing chosen in it.
  const checked = useStore(check.state, ({ result }) => result?.verdict.consistency ?? "none");
  const field = useRef<HTMLTextAreaElement>(null);
  const [over, setOver] = useState(false);
  useEffect(() => {
    const drag = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes("Files")) return;
      event.preventDefault();
      setOver(true);
    };
    const leave = (event: DragEvent): void => {
      if (event.relatedTarget === null) setOver(false);
    };
    const drop = (event: DragEvent): void => {
      setOver(false);
      const file = event.dataTransfer?.files[0];
      if (!file) return;
      event.preventDefault();
      void check.open(file);
    };
    // The whole window takes it: a file let go of beside the page would replace it.
    const parts = [
      ["dragenter", drag],
      ["dragover", drag],
      ["dragleave", leave],
      ["drop", drop],
    ] as const;
    for (const [name, listener] of parts) window.addEventListener(name, listener);
    return () => {
      for (const [name, listener] of parts) window.removeEventListener(name, listener);
    };
  }, [check]);
  return (
    <main className={styles.check} data-over={over}>
      <div className={styles.columns}>
        <section aria-label="History to check" className={styles.given}>
          <h1>Consistency checker</h1>
          <p>
            Does your system meet its guarantees? Paste its clients’ requests and responses, or drop
            a file here. <strong>The check runs in your browser, and nothing is uploaded.</strong>
          </p>
          <HistoryField check={check} checking={checking} field={field} />
          <Choices check={check} checking={checking} />
        </section>
        <CheckResult
          key={checked}
          checking={checking}
          onFollow={(reading) => check.follow(reading)}
          onLine={(line) => {
            if (field.current) showLine(field.current, line);
          }}
        />
      </div>
    </main>
  );
}

/** Selects a line, from 1, and brings it into view. */
function showLine(field: HTMLTextAreaElement, line: number): void {
  const lines = field.value.split("\n");
  const start = lines.slice(0, line - 1).reduce((sum, other) => sum + other.length + 1, 0);
  field.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
  field.scrollTop = (field.scrollHeight / lines.length) * (line - 3);
}
