import { Scissors, Timer, Undo2 } from "lucide-react";
import { linked } from "../../../worker/messages/manifest.ts";
import { STALL } from "../../store/menu-actions.ts";
import { isCut, isStalled } from "../../store/scripts.ts";
import { useLab, usePage, useRecording } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Direction } from "./Direction.tsx";
import styles from "./Inspect.module.css";

interface Ends {
  readonly from: string;
  readonly to: string;
}

/** Shows a link, with separate fault controls for each direction. */
export function LinkInspector({ from, to }: Ends) {
  const lab = useLab();
  const links = usePage((page) => page.manifest?.links) ?? [];
  const run = usePage((page) => page.shown);
  const recording = useRecording();
  const exists = (a: string, b: string): boolean => linked({ links }, a, b);
  const cut = isCut(run, from, to) && isCut(run, to, from);
  const stalled = isStalled(run, from, to) && isStalled(run, to, from);
  const stalls = usePage((page) => page.manifest?.stalls === true);
  return (
    <>
      <header className={styles.head}>
        <h2>
          {from} – {to}
        </h2>
        {cut && (
          <span className={styles.status} data-status={stalled ? "paused" : "crashed"}>
            {stalled ? "stalled" : "cut"}
          </span>
        )}
      </header>
      {recording ? (
        <p className={styles.quiet}>
          You can’t change links in a recording. Inspect a message to see its latency.
        </p>
      ) : (
        <>
          <div className={styles.buttons}>
            <Button small onClick={() => void lab.interventions.tryIntervene(`cut ${from}-${to}`)}>
              <Scissors aria-hidden="true" />
              Cut link
            </Button>
            {stalls && (
              <Button
                small
                title={STALL}
                onClick={() => void lab.interventions.tryIntervene(`stall ${from}-${to}`)}
              >
                <Timer aria-hidden="true" />
                Stall link
              </Button>
            )}
            <Button small onClick={() => void lab.interventions.tryIntervene(`heal ${from}-${to}`)}>
              <Undo2 aria-hidden="true" />
              Heal link
            </Button>
          </div>
          {exists(from, to) && <Direction from={from} to={to} />}
          {exists(to, from) && <Direction from={to} to={from} />}
        </>
      )}
    </>
  );
}
