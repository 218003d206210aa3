import { FileText, FolderOpen, X } from "lucide-react";
import type { RefObject } from "react";
import {
  isShowable,
  type HistoryCheckState,
  type HistoryCheck,
} from "../../../store/history-check.ts";
import { Button } from "../../../components/Button.tsx";

import styles from "./Check.module.css";
import { EXAMPLES } from "./examples.ts";

interface HistoryFieldProps {
  readonly check: HistoryCheck;
  readonly checking: HistoryCheckState;
  readonly field: RefObject<HTMLTextAreaElement | null>;
}

/** The file types that the file picker offers by default. */
const ACCEPTED_TYPES = ".edn,.log,.txt,.json,.jsonl,.ndjson,.csv,.gz,text/plain,application/json";

/** The input for a history: a text area, a button that opens a file, and examples. */
export function HistoryField({ check, checking, field }: HistoryFieldProps) {
  const { text, name, rejection } = checking;
  const remedy = rejection?.remedy;
  const choose = (): void => {
    const input = document.createElement("input");
    input.type = "file";
    input.accept = ACCEPTED_TYPES;
    input.addEventListener("change", () => {
      const file = input.files?.[0];
      if (file) void check.open(file);
    });
    input.click();
  };
  return (
    <>
      <div className={styles.sources}>
        <Button small onClick={choose}>
          <FolderOpen aria-hidden="true" />
          Open a file…
        </Button>
        <span className={styles.quiet}>or try an example:</span>
        {EXAMPLES.map((example) => (
          <Button key={example.id} small onClick={() => check.write(example.text)}>
            {example.label}
          </Button>
        ))}
      </div>
      {isShowable(text) ? (
        <textarea
          ref={field}
          aria-label="History"
          aria-invalid={rejection !== null}
          aria-describedby={rejection === null ? undefined : "history-refusal"}
          spellCheck={false}
          wrap="off"
          placeholder={`Jepsen’s and Maelstrom’s logs, EDN, JSON, or CSV,\nElle’s transactions, Porcupine’s histories,\netcd’s robustness reports, Netsplit’s JSON:\n\n${SAMPLE}`}
          value={text}
          onChange={(event) => check.write(event.target.value)}
        />
      ) : (
        <p className={styles.file}>
          <FileText aria-hidden="true" />
          <span>
            <strong>{name ?? "Pasted text"}</strong>, {(text.length / 1_000_000).toFixed(1)} million
            characters
          </span>
          <Button small variant="plain" aria-label="Clear" onClick={() => check.write("")}>
            <X aria-hidden="true" />
          </Button>
        </p>
      )}
      {rejection !== null && (
        <p role="alert" id="history-refusal" className={styles.error}>
          {rejection.line > 0 && <strong>{`Line ${rejection.line}:`} </strong>}
          {rejection.sentence}
          {remedy && (
            <Button small onClick={() => check.choose(remedy)}>
              Use this format
            </Button>
          )}
        </p>
      )}
    </>
  );
}

const SAMPLE = `{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}`;
