import { HeartPulse } from "lucide-react";
import { makeWell } from "../../store/scripts.ts";
import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Segmented } from "../../components/Segmented.tsx";
import { levels } from "./levels.ts";
import styles from "./Controls.module.css";

/** The chaos mode selector and the "Clear all faults" button. */
export function Chaos({ onDone }: { readonly onDone: () => void }) {
  const lab = useLab();
  const faults = usePage((page) => page.chaosLevel);
  const ill = useRun((run) => makeWell(run) !== null);
  const mend = (): void => {
    const lines = makeWell(lab.live.getState());
    if (faults > 0) void lab.interventions.setChaosLevel(0);
    if (lines === null) lab.notifications.toast("No active faults");
    else void lab.interventions.tryTo(lines);
    onDone();
  };
  return (
    <section className={styles.part}>
      <h2>Chaos mode</h2>
      <Segmented
        wide
        name="Chaos mode"
        choices={levels().map(({ level, label }) => ({ value: String(level), label }))}
        value={String(faults)}
        onChange={(value) => {
          const found = levels().find(({ level }) => String(level) === value);
          if (found) void lab.interventions.setChaosLevel(found.level);
        }}
      />
      <p className={styles.help}>
        Injects random crashes, cuts, message loss, and pauses while the simulation runs, within
        this lesson’s fault model.
      </p>
      <Button disabled={!ill && faults === 0} onClick={mend}>
        <HeartPulse aria-hidden="true" />
        Clear all faults
      </Button>
    </section>
  );
}
