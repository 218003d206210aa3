import type { NodeFrame } from "../../../worker/messages/frame.ts";
import { duration } from "../../store/latency.ts";
import { useLab } from "../../components/lab-context.ts";
import { Amount } from "./Amount.tsx";
import styles from "./Inspect.module.css";

/** Sets how long a node takes to process each event. */
export function NodeSpeed({ node }: { readonly node: NodeFrame }) {
  const lab = useLab();
  return (
    <section>
      <h3>
        Processing time <small>one event at a time</small>
      </h3>
      <div className={styles.amounts}>
        <Amount
          label="Per event"
          text={duration(node.slow)}
          hint="50ms"
          onText={(text) => void lab.interventions.tryIntervene(`slow ${node.id} ${text}`)}
          min={0}
          max={500}
          step={10}
          value={Math.min(500, node.slow / 1_000)}
          write={(ms) => `${ms}ms`}
        />
      </div>
    </section>
  );
}
