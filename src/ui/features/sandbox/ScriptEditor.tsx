import { useState } from "react";
import { Button } from "../../components/Button.tsx";
import { useLab, usePage } from "../../components/lab-context.ts";
import { getDesigns } from "../../store/designs.ts";
import { MAX_TEXT } from "../../store/link.ts";
import { capitalized, withLine } from "../../store/rejection.ts";
import styles from "./Sandbox.module.css";

/** Shows the design as a script, and runs the user's changes to it from time zero. */
export function ScriptEditor() {
  const lab = useLab();
  const script = usePage(({ manifest }) => manifest?.design) && getDesigns(lab).script();
  const [draft, setDraft] = useState<string | null>(null);
  const [error, setError] = useState<string | null>(null);
  const run = async (text: string): Promise<void> => {
    const rejection = await getDesigns(lab).openDesign(text);
    setError(rejection && capitalized(withLine(rejection)));
    if (!rejection) setDraft(null);
  };
  return (
    <div className={styles.script}>
      <textarea
        aria-label="The design’s script"
        aria-invalid={error !== null}
        autoCapitalize="off"
        spellCheck={false}
        maxLength={MAX_TEXT}
        value={draft ?? script}
        onChange={({ target }) => setDraft(target.value)}
      />
      <div>
        <Button variant="act" disabled={draft === null} onClick={() => void run(draft!)}>
          Run script
        </Button>{" "}
        {draft !== null && (
          <Button
            onClick={() => {
              setDraft(null);
              setError(null);
            }}
          >
            Discard
          </Button>
        )}
        {error === null ? (
          <p>
            Edit or paste a design, and run it from time zero. Timed lines play once and don’t
            become part of the design. Share has the whole run’s script.
          </p>
        ) : (
          <p role="alert">{error}</p>
        )}
      </div>
    </div>
  );
}
