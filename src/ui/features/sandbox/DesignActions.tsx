import { RotateCcw } from "lucide-react";
import { useState } from "react";
import { settingsOf } from "../../../sandbox/design/design.ts";
import { KINDS } from "../../../sandbox/design/kinds.ts";
import { Button } from "../../components/Button.tsx";
import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { getDesigns } from "../../store/designs.ts";
import actions from "../lab/LabActions.module.css";
import { RedoButton, UndoButton } from "../lab/LabActions.tsx";
import { formatRate } from "./format.ts";
import styles from "./Sandbox.module.css";
import { stopsOf } from "./slider-stops.ts";
import { StopSlider } from "./StopSlider.tsx";

const RATES = stopsOf(KINDS.users.settings.rate).filter(
  (rate) => rate === "0" || Number(rate) >= 10,
);

/** The playback bar's controls for a design. Redo appears once it has something to do. */
export function DesignActions({ phone }: { readonly phone: boolean }) {
  const lab = useLab();
  const canRedo = useRun((run) => run.undo.redo !== null);
  return (
    <>
      <Traffic />
      <UndoButton />
      {canRedo && <RedoButton />}
      <Button
        className={actions.action ?? ""}
        aria-label="Restart the design"
        title="Run this design from time zero, without your faults"
        onClick={() => void getDesigns(lab).restart()}
      >
        {phone ? <RotateCcw aria-hidden="true" /> : "Restart"}
      </Button>
    </>
  );
}

/** Sets the total rate of all users. Several groups of users keep their proportions. */
function Traffic() {
  const lab = useLab();
  const design = usePage((page) => page.manifest?.design);
  const [draft, setDraft] = useState<string | null>(null);
  const users = design?.components.filter(({ kind }) => kind === "users") ?? [];
  if (users.length === 0) return null;
  const rates = users.map((one) => settingsOf(one, "users").rate);
  const total = rates.reduce((sum, rate) => sum + rate);
  const set = async (value: string): Promise<void> => {
    const lines = users.map(({ name }, i) => {
      const share = total === 0 ? 1 / users.length : rates[i]! / total;
      return `set ${name}.rate ${Number((share * Number(value)).toFixed(2))}`;
    });
    await getDesigns(lab).edit(lines);
    setDraft((latest) => (latest === value ? null : latest));
  };
  const shown = draft ?? String(Number(total.toFixed(1)));
  return (
    <div className={styles.traffic}>
      <span aria-hidden="true">Traffic</span>
      <StopSlider
        name="Traffic"
        stops={RATES}
        value={shown}
        onDraft={setDraft}
        onRelease={(value) => void set(value)}
      />
      <strong aria-hidden="true">{formatRate(Number(shown))}</strong>
    </div>
  );
}
