import type { Manifest } from "../../../worker/messages/manifest.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./Controls.module.css";

type Preset = Manifest["presets"][number];

/**
 * Lists the lesson's fault presets and scenarios. A preset injects faults into the current run, and a scenario starts a
 * new run.
 */
export function Presets({ onDone }: { readonly onDone: () => void }) {
  const presets = usePage((page) => page.manifest?.presets) ?? [];
  const scenarios = presets.filter((preset) => preset.opens);
  const faultPresets = presets.filter((preset) => !preset.opens);
  return (
    <>
      {faultPresets.length > 0 && (
        <section aria-label="Presets" className={styles.part}>
          <h2>Presets for this lesson</h2>
          <List presets={faultPresets} onDone={onDone} />
        </section>
      )}
      {scenarios.length > 0 && (
        <section aria-label="Scenarios" className={styles.part}>
          <h2>Scenarios (restarts the simulation)</h2>
          <List presets={scenarios} onDone={onDone} />
        </section>
      )}
    </>
  );
}

function List({
  presets,
  onDone,
}: {
  readonly presets: readonly Preset[];
  readonly onDone: () => void;
}) {
  const lab = useLab();
  return (
    <ul className={styles.presets}>
      {presets.map((preset) => (
        <li key={preset.id}>
          <Button
            variant="act"
            small
            shortcut={preset.key?.toUpperCase()}
            onClick={() => {
              lab.panels.showCanvas();
              void lab.interventions.preset(preset.id);
              onDone();
            }}
          >
            {preset.label}
          </Button>
          <p>{preset.help}</p>
        </li>
      ))}
    </ul>
  );
}
