import type { Manifest } from "../../../worker/messages/manifest.ts";
import { formatInRange, numberOf, stepOf } from "../../../worker/messages/parameters.ts";
import { Button } from "../../components/Button.tsx";
import { Amount } from "../inspect/Amount.tsx";
import styles from "./Controls.module.css";

type Parameter = Manifest["parameters"][number];

interface NumberParameterProps {
  readonly parameter: Parameter;
  readonly range: NonNullable<Parameter["range"]>;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** A slider and a text field for a numeric parameter, with a button for each of its named values, such as “never.” */
export function NumberParameter({ parameter, range, value, onChange }: NumberParameterProps) {
  const [min, max, step] = [numberOf(range.min), numberOf(range.max), stepOf(range)];
  const named = parameter.values.filter((choice) => {
    const number = numberOf(choice.value);
    return !(number >= min && number <= max);
  });
  // The slider's stops are round numbers even if the range's ends aren't, so its first and last stops are clamped.
  const write = (stop: number): string =>
    formatInRange(Math.min(max, Math.max(min, stop * step)), range);
  const [first, last] = [Math.floor(min / step + 1e-9), Math.ceil(max / step - 1e-9)];
  const position = Math.round(numberOf(value) / step);
  return (
    <div className={styles.number}>
      <Amount
        label={range.unit === undefined ? parameter.label : `${parameter.label} (${range.unit})`}
        text={value}
        hint={range.max}
        onText={(text) => onChange(text.replaceAll(/[\s;#]/g, ""))}
        min={first}
        max={last}
        step={1}
        value={Number.isNaN(position) ? first : position}
        write={write}
      />
      {named.length > 0 && (
        <div
          role="group"
          aria-label={`${parameter.label}, named values`}
          className={styles.choices}
        >
          {named.map((choice) => (
            <Button
              key={choice.value}
              small
              pressed={choice.value === value}
              onClick={() => onChange(choice.value)}
            >
              {choice.label}
            </Button>
          ))}
        </div>
      )}
    </div>
  );
}
