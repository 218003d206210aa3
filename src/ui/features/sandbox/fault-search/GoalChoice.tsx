import type { Goal } from "../../../../sandbox/content/goals.ts";
import styles from "./FaultSearch.module.css";

interface GoalChoiceProps {
  readonly goals: readonly Goal[];
  /** The labels of the goals that are turned off. */
  readonly ignored: readonly string[];
  readonly onChange: (ignored: readonly string[]) => void;
}

/** Lets the user choose which goals the search tries to violate. */
export function GoalChoice({ goals, ignored, onChange }: GoalChoiceProps) {
  const chosen = goals.filter(({ label }) => !ignored.includes(label));
  return (
    <details className={styles.goals}>
      <summary>{`Goals to break: ${chosen.length} of ${goals.length}`}</summary>
      {goals.map(({ label }) => (
        <label key={label}>
          <input
            type="checkbox"
            checked={!ignored.includes(label)}
            onChange={({ target }) =>
              onChange(
                target.checked ? ignored.filter((one) => one !== label) : [...ignored, label],
              )
            }
          />
          {label}
        </label>
      ))}
    </details>
  );
}
