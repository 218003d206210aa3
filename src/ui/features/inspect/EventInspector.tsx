import { CauseChain } from "../events/CauseChain.tsx";
import { useHasCauses, useLab, useRun, useWording } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { seconds } from "../times.ts";
import styles from "./Inspect.module.css";

/** Shows a trace event's description and its causal chain. */
export function EventInspector({ id }: { readonly id: number }) {
  const lab = useLab();
  const wording = useWording();
  const row = useRun((run) => run.rows.find(id));
  const hasCauses = useHasCauses();
  if (!row) return <p className={styles.quiet}>This event is on another branch.</p>;
  return (
    <>
      <header className={styles.head}>
        <h2>{row.type === "log" ? row.label.replaceAll("-", " ") : row.label}</h2>
        <span className={styles.badge}>{seconds(row.time)}</span>
      </header>
      <p>
        {row[wording]} {row.source !== undefined && <small>{row.source}</small>}
      </p>
      <div className={styles.buttons}>
        <Button small onClick={() => void lab.playbackControls.visit(id)}>
          Jump to event
        </Button>
        {row.node !== null && (
          <Button small onClick={() => lab.selection.select({ type: "node", id: row.node ?? "" })}>
            {`Inspect ${row.node}`}
          </Button>
        )}
      </div>
      {hasCauses && (
        <section>
          <h3>Why</h3>
          <CauseChain event={id} />
        </section>
      )}
    </>
  );
}
