import { Scissors } from "lucide-react";
import { holdOrRelease, isHolding } from "../../store/scripts.ts";
import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { Switch } from "../../components/Switch.tsx";
import { ChaosMode } from "./ChaosMode.tsx";
import { OverTcp } from "./OverTcp.tsx";
import { Presets } from "./Presets.tsx";
import { PartitionPresets } from "./PartitionPresets.tsx";
import styles from "./Controls.module.css";

/**
 * The “Inject faults” panel: fault presets, partitions, chaos mode, and options for the canvas.
 * @param onDone Called after a fault is injected.
 */
export function FaultsPanel({ onDone = () => undefined }: { readonly onDone?: () => void }) {
  return (
    <ScrollRegion label="Inject faults" className={`${styles.panel} ${styles.roomy}`}>
      <Presets onDone={onDone} />
      <PartitionPresets onDone={onDone} />
      <ChaosMode onDone={onDone} />
      <CanvasOptions onDone={onDone} />
    </ScrollRegion>
  );
}

function CanvasOptions({ onDone }: { readonly onDone: () => void }) {
  const lab = useLab();
  const holding = useRun(isHolding);
  const divide = usePage((page) => page.divide);
  const isCutting = usePage((page) => page.tool === "cut");
  const showCanvas = (): void => {
    lab.panels.showCanvas();
    onDone();
  };
  return (
    <section aria-label="On the canvas" className={styles.part}>
      <h2>On the canvas</h2>
      <Switch
        on={holding}
        onChange={() => {
          showCanvas();
          void lab.interventions.tryIntervene(holdOrRelease(lab.live.getState()));
        }}
      >
        Manual delivery
      </Switch>
      <OverTcp />
      <Switch on={divide} onChange={(on) => lab.tools.setDivide(on)}>
        Each line adds another partition
      </Switch>
      <Button
        aria-keyshortcuts="X"
        pressed={isCutting}
        onClick={() => {
          showCanvas();
          lab.tools.setTool(isCutting ? "point" : "cut");
        }}
      >
        <Scissors aria-hidden="true" />
        Cut several links
      </Button>
    </section>
  );
}
