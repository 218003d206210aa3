import { plural } from "../../../sim/text/plural.ts";
import { useLab, useRun, useRecording, useWording } from "../../components/lab-context.ts";
import { seconds } from "../times.ts";
import styles from "./Events.module.css";

/** Longer causal chains are cut off after this many events. */
const MAX_CHAIN_LENGTH = 200;

/**
 * Lists the chain of events that caused an event, back to the start of the run. Clicking an entry jumps to that
 * event.
 */
export function CauseChain({ event }: { readonly event: number }) {
  const lab = useLab();
  const wording = useWording();
  const rows = useRun((run) => run.rows);
  const recording = useRecording();
  const chain = rows.chain(event);
  const shown = chain.slice(0, MAX_CHAIN_LENGTH);
  return (
    <ol className={styles.chain}>
      {shown.map((row, at) => (
        <li key={row.id}>
          <button type="button" onClick={() => void lab.playbackControls.visit(row.id)}>
            <span className={styles.time}>{seconds(row.time)}</span>
            <span>
              {at > 0 && <em>because </em>}
              {row[wording] || `${row.node ?? ""} ${row.label}`}
            </span>
          </button>
        </li>
      ))}
      <li className={styles.beginning}>
        {chain.length > MAX_CHAIN_LENGTH
          ? plural(
              chain.length - MAX_CHAIN_LENGTH,
              "and {n} more step back to the start",
              "and {n} more steps back to the start",
            )
          : recording
            ? "the recording doesn’t show what caused this"
            : "this is where the chain starts"}
      </li>
    </ol>
  );
}
