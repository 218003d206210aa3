import { partitionPresets } from "../../store/partition-presets.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./Controls.module.css";

/**
 * Lists ready-made ways to partition the network. They're built around the selected node, or around the leader if no
 * node is selected.
 */
export function PartitionPresets({ onDone }: { readonly onDone: () => void }) {
  const lab = useLab();
  const manifest = usePage((page) => page.manifest);
  const run = usePage((page) => page.shown);
  const chosen = usePage((page) => (page.selected?.type === "node" ? page.selected.id : null));
  const splits = manifest ? partitionPresets(manifest, run, chosen, null) : [];
  if (splits.length === 0) return null;
  return (
    <section aria-label="Partition presets" className={styles.part}>
      <h2>Partition presets</h2>
      <div className={styles.choices}>
        {splits.map(({ id, label, help, script }) => (
          <Button
            key={id}
            small
            title={help}
            onClick={() => {
              lab.panels.showCanvas();
              void lab.interventions.tryIntervene(script);
              onDone();
            }}
          >
            {label}
          </Button>
        ))}
        <Button
          small
          onClick={() => {
            onDone();
            lab.panels.showCanvas();
            lab.overlays.setOverlay("partition");
          }}
        >
          Pick nodes…
        </Button>
      </div>
    </section>
  );
}
