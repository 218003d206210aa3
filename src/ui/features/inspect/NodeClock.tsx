import type { NodeFrame } from "../../../worker/messages/frame.ts";
import { clockOffset } from "../../store/scripts.ts";
import { useLab, useRun } from "../../components/lab-context.ts";
import { brief, seconds } from "../times.ts";
import { Amount } from "./Amount.tsx";
import styles from "./Inspect.module.css";

/** The slider ranges for clock offset (in ms) and clock rate. The text fields accept values outside them. */
const OFFSET = { min: -2_000, max: 2_000, step: 10 };
const RATE = { min: 0.5, max: 1.5, step: 0.01 };

const signed = (ms: number): string => `${ms >= 0 ? "+" : ""}${ms}ms`;
const rated = (rate: number): string => String(Number(rate.toFixed(4)));

interface ClockControlProps {
  readonly node: NodeFrame;
  readonly label: string;
}

/** Sets a node's clock offset. */
export function ClockOffset({ node, label }: ClockControlProps) {
  const lab = useLab();
  const time = useRun((run) => run.time);
  const off = Math.round(clockOffset(node, time) / 1_000);
  return (
    <Amount
      label={label}
      text={signed(off)}
      hint="+50ms"
      onText={(text) =>
        void lab.interventions.tryIntervene(
          `clock ${node.id} ${/^\d/.test(text) ? "+" : ""}${text}`,
        )
      }
      {...OFFSET}
      value={Math.max(OFFSET.min, Math.min(OFFSET.max, off))}
      write={signed}
    />
  );
}

/** Sets a node's clock rate, where 1 is accurate. */
export function ClockSpeed({ node, label }: ClockControlProps) {
  const lab = useLab();
  const rate = node.clock.rate / 1_000_000;
  return (
    <Amount
      label={label}
      text={rated(rate)}
      hint="1.1"
      onText={(text) => void lab.interventions.tryIntervene(`drift ${node.id} ${text}`)}
      {...RATE}
      value={Math.max(RATE.min, Math.min(RATE.max, rate))}
      write={rated}
    />
  );
}

/** Shows a node's local time and its offset from true time, with controls for offset and rate. */
export function NodeClock({ node }: { readonly node: NodeFrame }) {
  const time = useRun((run) => run.time);
  const offset = clockOffset(node, time);
  return (
    <section>
      <h3>Local clock</h3>
      <dl className={styles.fields}>
        <div>
          <dt>Time</dt>
          <dd>{seconds(time + offset)}</dd>
        </div>
        <div>
          <dt>Offset</dt>
          <dd>{`${offset > 0 ? "+" : ""}${brief(offset)}`}</dd>
        </div>
      </dl>
      <div className={styles.amounts}>
        <ClockOffset node={node} label="Clock offset" />
        <ClockSpeed node={node} label="Clock rate (1× is accurate)" />
      </div>
    </section>
  );
}
