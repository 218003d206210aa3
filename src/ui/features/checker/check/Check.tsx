import { useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { HistoryCheck } from "../../../store/history-check.ts";
import { useLab } from "../../../components/lab-context.ts";

import styles from "./Check.module.css";
import { CheckResult } from "./CheckResult.tsx";
import { Choices } from "./Choices.tsx";
import { HistoryField } from "./HistoryField.tsx";

/** The consistency checker page. The user pastes, opens, or drops a history, and it's checked in the browser. */
export function Check() {
  const lab = useLab();
  const [check] = useState(() => new HistoryCheck(() => lab.makeChecker()));
  useEffect(() => () => check.close(), [check]);
  const checking = useStore(check.state);
  // This is the React key of `CheckResult`, so checking a different consistency model resets that component's
  // selection.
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
    // Listen on the whole window, because the browser would navigate to a file dropped anywhere else.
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
          onFollow={(options) => check.follow(options)}
          onLine={(line) => {
            if (field.current) showLine(field.current, line);
          }}
        />
      </div>
    </main>
  );
}

/** Selects a line of the text area and scrolls it into view. `line` is 1-based. */
function showLine(field: HTMLTextAreaElement, line: number): void {
  const lines = field.value.split("\n");
  const start = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
  field.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
  field.scrollTop = (field.scrollHeight / lines.length) * (line - 3);
}
