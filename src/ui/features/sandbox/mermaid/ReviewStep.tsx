import { Play } from "lucide-react";
import { useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { designScript } from "../../../../sandbox/design/text.ts";
import { DiagramError, type Diagram } from "../../../../sandbox/mermaid/diagram.ts";
import { sketchOf } from "../../../../sandbox/mermaid/flowchart.ts";
import { interpret } from "../../../../sandbox/mermaid/interpret.ts";
import type { Question } from "../../../../sandbox/mermaid/review.ts";
import { plural } from "../../../../sim/text/plural.ts";
import { Button } from "../../../components/Button.tsx";
import { useLab } from "../../../components/lab-context.ts";
import { Select } from "../../../components/Select.tsx";
import { getDesigns } from "../../../store/designs.ts";
import { withoutLine } from "../../../store/rejection.ts";
import { correct, importer } from "./importer.ts";
import styles from "./Mermaid.module.css";
import { Preview } from "./Preview.tsx";

const SECTIONS = [
  ["doubt", "Least certain"],
  ["addition", "Added so that it can run"],
  ["box", "Boxes"],
  ["group", "Groups"],
  ["arrow", "Arrows"],
] as const;

interface ReviewStepProps {
  readonly diagram: Diagram;
  readonly onDone: () => void;
}

/** Lists every guess with a way to correct it, next to the design that the answers make. */
export function ReviewStep({ diagram, onDone }: ReviewStepProps) {
  const lab = useLab();
  const corrections = useStore(importer, (state) => state.corrections);
  const { questions, result, notes } = useMemo(
    () => interpret(diagram, corrections),
    [diagram, corrections],
  );
  // The doubtful guesses come first. They're chosen once, so that a row doesn't move when it's corrected.
  const doubtful = useMemo(
    () =>
      new Set(
        interpret(diagram)
          .questions.filter(({ unsure }) => unsure)
          .map(({ key }) => key),
      ),
    [diagram],
  );
  const [rejection, setRejection] = useState<string | null>(null);
  const summary = useRef<HTMLParagraphElement>(null);
  useEffect(() => summary.current?.focus(), []);
  const design = result instanceof DiagramError ? null : result;
  const error = result instanceof DiagramError ? result.message : rejection;
  const doubts = questions.filter(({ unsure }) => unsure).length;

  const run = async (script: string): Promise<void> => {
    const refused = await getDesigns(lab).openDesign(script, null);
    if (refused) return setRejection(withoutLine(refused));
    importer.setState({ step: "text" });
    onDone();
    lab.playbackControls.play();
    lab.notifications.toast("Imported the diagram.");
  };

  return (
    <>
      <div className={styles.columns}>
        <div className={styles.questions}>
          <p ref={summary} tabIndex={-1} role="status" className={styles.summary}>
            {design &&
              `This makes ${plural(design.components.filter(({ kind }) => kind !== "region").length, "1 component", "{n} components")} and ${plural(design.wires.length, "1 wire", "{n} wires")}. `}
            {doubts > 0
              ? plural(
                  doubts,
                  "Check the guess that’s marked.",
                  "Check the {n} guesses that are marked.",
                )
              : "Correct anything that’s wrong."}
          </p>
          {SECTIONS.map(([section, heading]) => {
            const rows = questions.filter(
              ({ key, topic }) => section === (doubtful.has(key) ? "doubt" : topic),
            );
            return (
              rows.length > 0 && (
                <section key={section} aria-label={heading}>
                  <h3>{heading}</h3>
                  <ul>
                    {rows.map((question) => (
                      <Row key={question.key} question={question} />
                    ))}
                  </ul>
                </section>
              )
            );
          })}
        </div>
        <div className={styles.aside}>
          {design && <Preview text={sketchOf(design)} name="The design that will run" />}
          {notes.length > 0 && (
            <ul aria-label="Notes" className={styles.notes}>
              {notes.map((note) => (
                <li key={note}>{note}</li>
              ))}
            </ul>
          )}
        </div>
      </div>
      <footer className={styles.footer}>
        {error !== null && (
          <p role="alert" className={styles.error}>
            {error}
          </p>
        )}
        <Button onClick={() => importer.setState({ step: "text" })}>Edit text</Button>
        {corrections.size > 0 && (
          <Button variant="plain" onClick={() => importer.setState({ corrections: new Map() })}>
            Reset guesses
          </Button>
        )}
        <Button
          variant="act"
          className={styles.next}
          disabled={!design}
          onClick={() => design && void run(designScript(design))}
        >
          <Play aria-hidden="true" />
          Run it
        </Button>
      </footer>
    </>
  );
}

function Row({ question }: { readonly question: Question }) {
  const { key, subject, answer, choices, reason, unsure } = question;
  return (
    <li className={styles.row} data-unsure={unsure}>
      <div>
        <strong>{subject}</strong> {unsure && <span className={styles.badge}>Check</span>}
        <p>{reason}</p>
      </div>
      {choices.length > 1 ? (
        <Select
          name={subject}
          choices={choices}
          value={answer}
          onChange={(value) => correct(key, value)}
        />
      ) : (
        <span className={styles.fixed}>{choices[0]?.label}</span>
      )}
    </li>
  );
}
