import {
  formatScore,
  type FinalChallenge,
  type PlanQuestion,
} from "../../../worker/messages/plan.ts";
import { Select } from "../../components/Select.tsx";
import { Emblem } from "./Emblem.tsx";
import styles from "./Plan.module.css";

export interface ControlProps {
  readonly question: PlanQuestion;
  readonly scoring: FinalChallenge["scoring"];
  /** The index of the chosen option. */
  readonly chosen: number;
  readonly onChoose: (option: number) => void;
}

/** Compares two texts, either of which can have a nonbreaking space before its unit. */
const isSameText = (a: string, b: string): boolean => a.normalize("NFKC") === b.normalize("NFKC");

/** Shows a question as a small menu, which doesn't compete with its control in the picture. */
export function PlanMenu({
  question: { label, icon, options },
  scoring,
  chosen,
  onChoose,
}: ControlProps) {
  const choices = options.map((option, i) => {
    const cost = formatScore(scoring, option.cost);
    const addsCost = option.cost !== 0 && !isSameText(option.label, cost);
    return { value: String(i), label: addsCost ? `${option.label} (+${cost})` : option.label };
  });
  return (
    <div className={styles.menu}>
      <Emblem name={icon ?? options[chosen]!.icon} />
      <Select
        name={label}
        choices={choices}
        value={String(chosen)}
        onChange={(value) => onChoose(Number(value))}
      />
    </div>
  );
}
