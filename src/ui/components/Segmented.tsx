import { useId, type ReactNode } from "react";
import { useOptimisticValue } from "./use-optimistic-value.ts";
import styles from "./Segmented.module.css";

interface Choice<T extends string> {
  readonly value: T;
  readonly label: ReactNode;
  readonly title?: string | undefined;
}

interface SegmentedProps<T extends string> {
  readonly name: string;
  /** Whether to show the control's name before the choices. Screen readers announce the name either way. */
  readonly showName?: boolean;
  readonly choices: readonly Choice<T>[];
  readonly value: T;
  readonly wide?: boolean;
  /** Makes the control larger and shows the chosen segment in the accent color. */
  readonly prominent?: boolean;
  readonly onChange: (value: T) => void;
}

/** A segmented control. It is built from radio buttons, so the arrow keys work natively. */
export function Segmented<T extends string>(props: SegmentedProps<T>) {
  const group = useId();
  const [shown, choose] = useOptimisticValue(props.value);
  return (
    <fieldset
      aria-label={props.name}
      className={`${styles.segmented} ${props.wide ? styles.wide : ""} ${props.prominent ? styles.prominent : ""}`}
    >
      {/* WebKit puts a <legend> on its own line, even in a flex container. */}
      {props.showName && (
        <span aria-hidden="true" className={styles.name}>
          {props.name}
        </span>
      )}
      <div className={styles.choices}>
        {props.choices.map((choice) => (
          <label key={choice.value} className={styles.choice} title={choice.title}>
            <input
              type="radio"
              name={group}
              value={choice.value}
              checked={choice.value === shown}
              onChange={() => {
                choose(choice.value);
                props.onChange(choice.value);
              }}
            />
            <span>{choice.label}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
