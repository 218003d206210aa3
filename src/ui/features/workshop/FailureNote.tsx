import { Button } from "../../components/Button.tsx";
import { usePage } from "../../components/lab-context.ts";
import { LineLink } from "./LineNote.tsx";
import styles from "./Run.module.css";
import { useWorkshop, useWorkshopState } from "./use-workshop.ts";

/** Keeps each number on the same line as its unit. */
const textOf = (sentence: string): string => sentence.replaceAll(/(?<=\d) (?=m?s\b)/g, "\u00a0");

/** Narrates the failing run on the canvas, with a button for each of the moments that explain it. */
export function FailureNote() {
  const workshop = useWorkshop();
  const failure = useWorkshopState((state) => state.failure);
  const moments = useWorkshopState((state) => state.moments);
  const at = useWorkshopState((state) => state.sent?.stack[0]);
  const current = usePage(({ shown }) => moments.findLast(({ event }) => event <= shown.event));
  const isSelected = usePage(
    ({ selected }) => selected?.type === "event" && selected.id === current?.selects,
  );
  if (!failure) return null;
  return (
    <section aria-label="Failing run" className={styles.failure}>
      {/* Hidden copies reserve room for the longest sentence, so that the canvas holds still. */}
      {moments.map(({ event, sentence }) => (
        <p key={event} aria-hidden="true">{`${textOf(sentence)} main.js:100`}</p>
      ))}
      <p role="alert" aria-label="What went wrong">
        {current ? textOf(current.sentence) : "This is the shortest run found that fails."}{" "}
        {isSelected && at && <LineLink at={at} />}
      </p>
      <nav aria-label="Moments">
        {moments.length > 1 &&
          moments.map((moment, i) => (
            <Button
              key={moment.event}
              aria-pressed={moment === current}
              onClick={() => void workshop.showMoment(moment)}
            >
              <b>{i + 1}</b> {moment.label}
            </Button>
          ))}
      </nav>
    </section>
  );
}
