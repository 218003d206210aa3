import { RotateCcw } from "lucide-react";
import { inDisplayOrder } from "../../store/setting-order.ts";
import type { Manifest } from "../../wire/manifest.ts";
import { useLab, useRun } from "../lab-context.ts";
import { Hint } from "../parts/Hint.tsx";
import { Segmented } from "../parts/Segmented.tsx";
import { Select } from "../parts/Select.tsx";
import { Switch } from "../parts/Switch.tsx";
import styles from "./Toolbar.module.css";

type Knob = Manifest["knobs"][number];

/** The Settings panel has room for this many characters of choices side by side, padding included. */
const MAX_SEGMENTED_WIDTH = 40;

interface KnobsProps {
  readonly knobs: readonly Knob[];
  /** With what they do, in words. */
  readonly roomy: boolean;
}

/** The lesson's choices: on and off as a switch, few values side by side, many as a list. */
export function Knobs({ knobs, roomy }: KnobsProps) {
  return knobs.map((knob) => <KnobControl key={knob.id} knob={knob} roomy={roomy} />);
}

function KnobControl({ knob, roomy }: { readonly knob: Knob; readonly roomy: boolean }) {
  const lab = useLab();
  const now = useRun((run) => run.settings.knobs[knob.id]) ?? knob.values[0]?.value ?? "";
  const set = (value: string): void => void lab.interventions.tryTo(`set ${knob.id} ${value}`);
  const choice = knob.values.find((each) => each.value === now);
  const help = choice?.help ?? knob.help;
  const isSwitch = knob.values.length === 2 && knob.values.every((v) => /^(on|off)$/.test(v.value));
  const choices = inDisplayOrder(knob.values);
  const width = choices.reduce((sum, { label }) => sum + label.length + 4, 0);
  const fitsSideBySide = choices.length <= 4 && (!roomy || width <= MAX_SEGMENTED_WIDTH);
  const choose = isSwitch ? (
    <Switch on={now === "on"} onChange={(on) => set(on ? "on" : "off")}>
      {knob.label}
    </Switch>
  ) : fitsSideBySide ? (
    <Segmented
      name={knob.label}
      showName
      choices={choices.map(({ value, label }) => ({ value, label }))}
      value={now}
      onChange={set}
    />
  ) : (
    <label className={styles.select}>
      <span>{knob.label}</span>
      <Select choices={choices} value={now} onChange={set} />
    </label>
  );
  const control = knob.atStart ? (
    <span className={styles.anew}>
      {choose}
      <RotateCcw role="img" aria-label="Starts a new run" />
    </span>
  ) : (
    choose
  );
  const anew = knob.atStart && "Changing it starts a new run with the same seed.";
  if (roomy) {
    return (
      <div className={styles.setting}>
        {control}
        <p className={styles.help}>
          {help} {anew}
        </p>
      </div>
    );
  }
  return (
    <Hint
      text={
        <>
          <p>{knob.help}</p>
          {choice?.help !== undefined && (
            <p>
              {choice.label}: {choice.help}
            </p>
          )}
          {anew && <p>{anew}</p>}
        </>
      }
    >
      {() => control}
    </Hint>
  );
}
