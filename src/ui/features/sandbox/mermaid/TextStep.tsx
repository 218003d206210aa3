import { FolderOpen } from "lucide-react";
import { useEffect, useId, useRef } from "react";
import { useStore } from "zustand";
import { Button } from "../../../components/Button.tsx";
import { selectLine } from "../../../components/select-line.ts";
import { LoadError } from "../../../components/LazyBoundary.tsx";
import { importer, review, reviewFile, setText } from "./importer.ts";
import styles from "./Mermaid.module.css";

const EXAMPLE = `flowchart LR
  shoppers[Shoppers] --> lb[Load balancer]
  lb --> api1[Shop API 1] & api2[Shop API 2]
  api1 & api2 --> redis[(Redis)] & db[(Postgres primary)]
  db -. replication .-> replica[(Read replica)]
  api1 & api2 --> jobs[[Email queue]]
  mailer[Mailer] -->|polls| jobs
  mailer --> sendgrid[SendGrid]
`;

/** The first step of an import, where the user pastes a diagram or opens a file. */
export function TextStep() {
  const { text, step, error } = useStore(importer);
  const field = useRef<HTMLTextAreaElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const id = useId();
  const problem = error === "load" ? null : error;
  useEffect(() => {
    if (field.current && problem?.line) selectLine(field.current, problem.line);
  }, [problem]);
  return (
    <>
      <div className={styles.text}>
        <label htmlFor={id}>
          Paste a flowchart, an architecture diagram, or a C4 diagram. You’ll review every guess
          before anything runs.
        </label>
        <textarea
          ref={field}
          id={id}
          data-first
          value={text}
          placeholder={"flowchart LR\n  users --> api --> db"}
          wrap="off"
          spellCheck={false}
          autoCapitalize="off"
          autoCorrect="off"
          aria-invalid={problem !== null}
          aria-describedby={problem ? `${id}-error` : undefined}
          onChange={({ target }) => setText(target.value)}
          onKeyDown={({ key, ctrlKey, metaKey }) => {
            if (key === "Enter" && (ctrlKey || metaKey)) void review();
          }}
        />
        {problem && (
          <p id={`${id}-error`} role="alert" className={styles.error}>
            {problem.message}
          </p>
        )}
        {error === "load" && <LoadError message="Couldn’t load Mermaid." />}
      </div>
      <footer className={styles.footer}>
        <input
          ref={picker}
          hidden
          type="file"
          accept=".mmd,.mermaid,.md,.txt,text/plain"
          onChange={({ target }) => {
            const file = target.files?.[0];
            target.value = "";
            if (file) void reviewFile(file);
          }}
        />
        <Button onClick={() => picker.current?.click()}>
          <FolderOpen aria-hidden="true" />
          Open a file…
        </Button>
        {text.trim() === "" && (
          <Button
            variant="plain"
            onClick={() => {
              setText(EXAMPLE);
              field.current?.focus();
            }}
          >
            Try an example
          </Button>
        )}
        <Button variant="act" className={styles.next} onClick={() => void review()}>
          {step === "parsing" ? "Reading…" : "Review"}
        </Button>
      </footer>
    </>
  );
}
