import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { useOptimisticValue } from "../../components/use-optimistic-value.ts";
import { numberOf } from "../../../worker/messages/parameter-range.ts";
import styles from "./LabActions.module.css";

/** Sets how much traffic the system gets. Labs without a traffic setting don't show it. */
export function TrafficSlider() {
  const lab = useLab();
  const manifest = usePage((page) => page.manifest);
  const parameters = useRun((run) => run.settings.parameters);
  const { parameter = "", values: listed = [], gate, unit } = manifest?.lab?.traffic ?? {};
  const choices = manifest?.parameters.find(({ id }) => id === parameter)?.values ?? [];
  const values = withCurrent(listed, parameters[parameter]);
  const isGated = gate !== undefined && parameters[gate] === "off";
  const stops = [
    ...(gate === undefined ? [] : [{ label: "Off", lines: [`set ${gate} off`] }]),
    ...values.map((value) => ({
      label: withUnit(choices.find((choice) => choice.value === value)?.label ?? value, unit),
      lines: [
        ...(isGated ? [`set ${gate} on`] : []),
        ...(isGated && parameters[parameter] === value ? [] : [`set ${parameter} ${value}`]),
      ],
    })),
  ];
  const actual = isGated
    ? 0
    : values.indexOf(parameters[parameter] ?? "") + (gate === undefined ? 0 : 1);
  const [position, choose] = useOptimisticValue(actual);
  const label = stops[position]?.label;
  if (label === undefined) return null;
  return (
    <label className={styles.traffic}>
      <span>
        Traffic <strong aria-hidden="true">{label}</strong>
      </span>
      <input
        type="range"
        min={0}
        max={stops.length - 1}
        value={position}
        aria-valuetext={label}
        onChange={({ target }) => {
          choose(target.valueAsNumber);
          void lab.interventions.tryIntervene(stops[target.valueAsNumber]!.lines.join("; "));
        }}
      />
    </label>
  );
}

/** Adds a stop for the current value, if the user typed a number that the slider doesn't have. */
function withCurrent(values: readonly string[], current: string | undefined): readonly string[] {
  if (current === undefined || values.length === 0 || values.includes(current)) return values;
  const above = values.findIndex((value) => numberOf(value) > numberOf(current));
  return values.toSpliced(above < 0 ? values.length : above, 0, current);
}

function withUnit(label: string, unit: string | undefined): string {
  return unit !== undefined && /^\d/.test(label) ? `${label} ${unit}` : label;
}
