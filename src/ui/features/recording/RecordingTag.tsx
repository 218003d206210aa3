import type { RecordingFacts } from "../../../worker/messages/manifest.ts";
import styles from "./RecordingTag.module.css";
import { isStretched, formatDuration, systemOf } from "./labels.ts";

/**
 * A tag that tells the user that the canvas shows a recording of a real system, not a simulation. It appears in every
 * layout.
 */
export function RecordingTag({ recording }: { readonly recording: RecordingFacts }) {
  return (
    <p role="note" className={styles.tag}>
      <strong>{`A recording, not a simulation: ${systemOf(recording)}.`}</strong>{" "}
      <span>
        {isStretched(recording) && `Messages are slowed to ${formatDuration(recording.stretch)}.`}
        {!recording.timed && "Times show only the order of events."}
      </span>
    </p>
  );
}
