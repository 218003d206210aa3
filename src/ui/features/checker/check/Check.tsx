import { useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { HistoryCheck } from "../../../store/history-check.ts";
import { useLab, usePage } from "../../../components/lab-context.ts";
import { selectLine } from "../../../components/select-line.ts";
import { openedHistory } from "../../../store/opened-history.ts";

import styles from "./Check.module.css";
import { CheckResult } from "./CheckResult.tsx";
import { Choices } from "./Choices.tsx";
import { EXAMPLES } from "./examples.ts";
import { HistoryField } from "./HistoryField.tsx";

/** The consistency checker page. The user pastes, opens, or drops a history, and it's checked in the browser. */
export function Check() {
  const lab = useLab();
  const [check] = useState(() => new HistoryCheck(() => lab.makeChecker()));
  useEffect(() => () => check.close(), [check]);
  const example = usePage(({ route }) => (route.type === "check" ? route.example : undefined));
  useEffect(() => {
    const text = EXAMPLES.find(({ id }) => id === example)?.text;
    if (text !== undefined) check.write(text);
  }, [check, example]);
  const checking = useStore(check.state);
  // This is the React key of `CheckResult`, so checking a different consistency model resets that component's
  // selection.
  const checked = useStore(check.state, ({ result }) => result?.verdict.consistency ?? "none");
  const field = useRef<HTMLTextAreaElement>(null);
  const opened = useStore(openedHistory);
  useEffect(() => {
    if (opened === null) return;
    openedHistory.setState(null, true);
    void check.open(...opened);
  }, [check, opened]);
  return (
    <main className={styles.check}>
      <div className={styles.columns}>
        <section aria-label="History to check" className={styles.given}>
          <h1>Consistency checker</h1>
          <p>
            Does your system meet its guarantees? Paste its clients’ requests and responses, drop a
            file here, or type a history from a textbook.{" "}
            <strong>The check runs in your browser, and nothing is uploaded.</strong>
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

/** Selects a line of the history, and leaves the focus on the control that asked for it. */
function showLine(field: HTMLTextAreaElement, line: number): void {
  const focused = document.activeElement as HTMLElement | SVGElement | null;
  selectLine(field, line);
  focused?.focus({ preventScroll: true });
}
