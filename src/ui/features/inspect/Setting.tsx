import { useId, useState } from "react";
import styles from "./Inspect.module.css";

interface SettingProps {
  readonly label: string;
  readonly value: string;
  /** An example value that shows the expected format. */
  readonly hint: string;
  readonly onSet: (value: string) => void;
}

/** An editable value. Enter or blur commits the edit, and Escape cancels it. */
export function Setting({ label, value, hint, onSet }: SettingProps) {
  const id = useId();
  const [draft, setDraft] = useState<string | null>(null);
  const commit = (): void => {
    const next = draft?.trim();
    setDraft(null);
    if (next !== undefined && next !== "" && next !== value) onSet(next);
  };
  return (
    <form
      className={styles.setting}
      onSubmit={(event) => {
        event.preventDefault();
        commit();
      }}
    >
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        value={draft ?? value}
        placeholder={hint}
        title={`For example ${hint}`}
        spellCheck={false}
        autoComplete="off"
        onChange={(event) => setDraft(event.target.value)}
        onBlur={commit}
        onKeyDown={(event) => {
          if (event.key === "Escape") setDraft(null);
        }}
      />
    </form>
  );
}
