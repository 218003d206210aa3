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

/** Shows a question as a small menu, which doesn't compete with its control in the picture. */
export function PlanMenu({
  question: { label, icon, options },
  scoring,
  chosen,
  onChoose,
}: ControlProps) {
  const choices = options.map((option, i) => ({
    value: String(i),
    label:
      option.cost === 0 ? option.label : `${option.label} (+${formatScore(scoring, option.cost)})`,
  }));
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
