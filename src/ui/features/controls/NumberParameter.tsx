import type { Manifest } from "../../../worker/messages/manifest.ts";
import { numberOf, sliderScale } from "../../../worker/messages/parameter-range.ts";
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
  const [min, max] = [numberOf(range.min), numberOf(range.max)];
  const named = parameter.values.filter((choice) => {
    const number = numberOf(choice.value);
    return !(number >= min && number <= max);
  });
  const { first, last, write, positionOf } = sliderScale(range);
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
        value={positionOf(value)}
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
