import { BellRing } from "lucide-react";
import type { NodeFrame } from "../../../worker/messages/frame.ts";
import { useLab, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { brief } from "../times.ts";
import styles from "./Inspect.module.css";
import { timerName } from "../../../sim/text/timer-name.ts";

/** Lists a node's pending timers with the time left on each. */
export function Timers({ node }: { readonly node: NodeFrame }) {
  const lab = useLab();
  const time = useRun((run) => run.time);
  if (node.timers.length === 0) return null;
  return (
    <section>
      <h3>Timers</h3>
      <ul className={styles.timers}>
        {node.timers.map((timer) => {
          const left = Math.max(0, timer.due - time);
          const fraction = left / Math.max(1, timer.due - timer.set);
          const name = timerName(timer.label);
          return (
            <li key={`${timer.label} ${timer.due}`}>
              <span>{name}</span>
              <meter min={0} max={1} value={fraction} aria-label={`Time left on ${name}`} />
              <span className={styles.number}>{brief(Math.round(left / 1_000) * 1_000)}</span>
              <Button
                variant="plain"
                small
                aria-label={`Fire ${name} now`}
                title="Fire now"
                onClick={() =>
                  void lab.interventions.tryIntervene(`fire ${node.id} ${timer.label}`)
                }
              >
                <BellRing aria-hidden="true" />
              </Button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
