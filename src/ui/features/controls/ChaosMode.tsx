import { HeartPulse } from "lucide-react";
import { clearAllFaults } from "../../store/scripts.ts";
import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Segmented } from "../../components/Segmented.tsx";
import { chaosLevels } from "./chaos-levels.ts";
import styles from "./Controls.module.css";

/** The chaos mode selector and the "Clear all faults" button. */
export function ChaosMode({ onDone }: { readonly onDone: () => void }) {
  const lab = useLab();
  const chaosLevel = usePage((page) => page.chaosLevel);
  const hasFaults = useRun((run) => clearAllFaults(run) !== null);
  const clearFaults = (): void => {
    const lines = clearAllFaults(lab.live.getState());
    if (chaosLevel > 0) void lab.interventions.setChaosLevel(0);
    if (lines === null) lab.notifications.toast("No active faults");
    else void lab.interventions.tryIntervene(lines);
    onDone();
  };
  return (
    <section className={styles.part}>
      <h2>Chaos mode</h2>
      <Segmented
        wide
        name="Chaos mode"
        choices={chaosLevels().map(({ level, label }) => ({ value: String(level), label }))}
        value={String(chaosLevel)}
        onChange={(value) => {
          const found = chaosLevels().find(({ level }) => String(level) === value);
          if (found) void lab.interventions.setChaosLevel(found.level);
        }}
      />
      <p className={styles.help}>
        Injects random crashes, cuts, message loss, and pauses while the simulation runs, within
        this system’s fault model.
      </p>
      <Button disabled={!hasFaults && chaosLevel === 0} onClick={clearFaults}>
        <HeartPulse aria-hidden="true" />
        Clear all faults
      </Button>
    </section>
  );
}
