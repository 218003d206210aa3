import { findLesson } from "../../../lessons/catalog/lessons.ts";
import { firstFrom } from "../../store/rows.ts";
import type { Run } from "../../store/run.ts";
import type { Caption as CaptionFrame, TraceRow } from "../../../worker/messages/frame.ts";
import { namesAt } from "../../../worker/messages/names.ts";
import {
  useHasCauses,
  useLab,
  usePage,
  usePhase,
  useRun,
  useWording,
} from "../../components/lab-context.ts";

import { seconds } from "../times.ts";
import { Announcer } from "./Announcer.tsx";
import styles from "./Caption.module.css";

/** Shows a one-sentence explanation of the latest event. */
export function Caption() {
  const lab = useLab();
  const caption = usePage(({ manifest, shown }) => manifest && captionOf(shown));
  const level = usePage((page) => page.level);
  const wording = useWording();
  const summary = usePage(
    (page) => page.manifest?.recording?.what ?? findLesson(page.lesson ?? "")?.summary,
  );
  // Presenter mode and embedded pages have no event log, which is where the "Why?" button shows its answer.
  const isStandalone = usePage((page) => page.presenter || page.embed !== null);
  const hasCauses = useHasCauses();
  const reword = usePage(({ manifest }) => namesAt(manifest, level)?.reword);
  // A quoted request is worded for students, so it gets the same words as the child's canvas.
  const text = (caption?.[wording] ?? "").replace(
    /(asked for “)(.+?)(?=[,.]?”)/,
    (_, lead: string, request: string) => lead + (reword?.(request) ?? request),
  );
  return (
    <section data-part="caption" aria-label="What happens" className={styles.caption}>
      {caption ? (
        <p>
          <button
            type="button"
            className={styles.time}
            title="Jump to event"
            onClick={() => void lab.playbackControls.visit(caption.event)}
          >
            {seconds(caption.time)}
          </button>
          <Sentence text={text} />
          {level === "expert" && caption.source !== undefined && (
            <span className={styles.source}>{caption.source}</span>
          )}
          {!isStandalone && hasCauses && (
            <button
              type="button"
              className={styles.why}
              onClick={() => lab.explanations.showCauses(caption.event)}
            >
              Why?
            </button>
          )}
        </p>
      ) : (
        <p className={styles.quiet}>
          {isStandalone && summary}
          <StartPrompt />
        </p>
      )}
      <Announcer text={text} />
    </section>
  );
}

function StartPrompt() {
  const paused = usePhase() === "paused";
  const begun = useRun((run) => run.time > 0);
  if (!paused || begun) return null;
  return (
    <>
      {" "}
      Press <kbd>Space</kbd> or click Play to begin.
    </>
  );
}

type CaptionText = Pick<CaptionFrame, "event" | "time" | "eli5" | "expert" | "source">;
const captionCache = new WeakMap<TraceRow, CaptionText>();

/**
 * Returns the caption for the run's current moment. The worker may not supply one after a long seek, so this falls back
 * to the last notable event at or before the playhead.
 */
export function captionOf(run: Run): CaptionText | null {
  if (run.caption) return run.caption;
  const notable = run.rows.notable;
  const row = notable[firstFrom(notable, run.event + 1) - 1];
  if (!row) return null;
  const cached = captionCache.get(row) ?? { ...row, event: row.id };
  captionCache.set(row, cached);
  return cached;
}

/** Renders a sentence, with the text up to its first colon in bold. */
export function Sentence({ text }: { readonly text: string }) {
  const at = text.indexOf(": ");
  if (at < 0) return <span>{text}</span>;
  return (
    <span>
      <strong>{text.slice(0, at + 1)}</strong>
      {text.slice(at + 1)}
    </span>
  );
}
