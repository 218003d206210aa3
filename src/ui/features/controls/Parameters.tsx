import { RotateCcw } from "lucide-react";
import { inDisplayOrder } from "../../store/setting-order.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import { useLab, useRun } from "../../components/lab-context.ts";
import { Tooltip } from "../../components/Tooltip.tsx";
import { Segmented } from "../../components/Segmented.tsx";
import { Select } from "../../components/Select.tsx";
import { Switch } from "../../components/Switch.tsx";
import { choicesWith } from "../../../worker/messages/parameters.ts";
import { describeRange } from "../../../worker/messages/parameter-range.ts";
import { NumberParameter } from "./NumberParameter.tsx";
import styles from "./Controls.module.css";

type Parameter = Manifest["parameters"][number];

/** The maximum width of a row of option buttons in the Settings panel, in characters, including padding. */
const MAX_SEGMENTED_WIDTH = 40;

interface ParametersProps {
  readonly parameters: readonly Parameter[];
  /** Whether to show the help text inline instead of in a tooltip. */
  readonly roomy: boolean;
  /** Whether to offer the help text at all. Defaults to true. */
  readonly explained?: boolean;
}

/**
 * Renders a control for each parameter: a switch for on/off, a slider for a number, a segmented control for a few
 * values, or a dropdown for many.
 */
export function Parameters({ parameters, roomy, explained = true }: ParametersProps) {
  return parameters.map((parameter) => (
    <ParameterControl
      key={parameter.id}
      parameter={parameter}
      roomy={roomy}
      explained={explained}
    />
  ));
}

function ParameterControl({
  parameter,
  roomy,
  explained,
}: {
  readonly parameter: Parameter;
  readonly roomy: boolean;
  readonly explained: boolean;
}) {
  const lab = useLab();
  const now =
    useRun((run) => run.settings.parameters[parameter.id]) ?? parameter.values[0]?.value ?? "";
  const set = (value: string): void =>
    void lab.interventions.tryIntervene(`set ${parameter.id} ${value}`);
  const choice = parameter.values.find((value) => value.value === now);
  const help = choice?.help ?? parameter.help;
  const isSwitch =
    parameter.values.length === 2 && parameter.values.every((v) => /^(on|off)$/.test(v.value));
  const choices = inDisplayOrder(choicesWith(parameter, now));
  const width = choices.reduce((sum, { label }) => sum + label.length + 4, 0);
  const fitsSideBySide = roomy
    ? choices.length <= 4 && width <= MAX_SEGMENTED_WIDTH
    : choices.length <= 4 || width <= MAX_SEGMENTED_WIDTH;
  const { range } = parameter;
  const choose =
    range && roomy ? (
      <NumberParameter parameter={parameter} range={range} value={now} onChange={set} />
    ) : isSwitch ? (
      <Switch on={now === "on"} onChange={(on) => set(on ? "on" : "off")}>
        {parameter.label}
      </Switch>
    ) : fitsSideBySide ? (
      <Segmented
        name={parameter.label}
        showName
        choices={choices.map(({ value, label }) => ({ value, label }))}
        value={now}
        onChange={set}
      />
    ) : (
      <label className={styles.select}>
        <span>{parameter.label}</span>
        <Select choices={choices} value={now} onChange={set} />
      </label>
    );
  const control = parameter.atStart ? (
    <div className={styles.restarts}>
      {choose}
      <RotateCcw role="img" aria-label="Starts a new run" />
    </div>
  ) : (
    choose
  );
  if (!explained) return control;
  const restartNote = parameter.atStart && "Changing it starts a new run with the same seed.";
  if (roomy) {
    return (
      <div className={styles.setting}>
        {control}
        <p className={styles.help}>
          {help} {range && `It takes ${describeRange(range)}.`} {restartNote}
        </p>
      </div>
    );
  }
  return (
    <Tooltip
      text={
        <>
          <p>{parameter.help}</p>
          {choice?.help !== undefined && (
            <p>
              {choice.label}: {choice.help}
            </p>
          )}
          {restartNote && <p>{restartNote}</p>}
        </>
      }
    >
      {() => control}
    </Tooltip>
  );
}
