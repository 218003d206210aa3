import type { PlanQuestion } from "../../../worker/messages/plan.ts";
import styles from "./Plan.module.css";

interface Props {
  readonly question: PlanQuestion;
  /** The index of the round on the stage. */
  readonly round: number;
}

/** Marks a question that this round has added to the plan. */
export function NewTag({ question, round }: Props) {
  return round > 0 && question.firstRound === round && <mark className={styles.new}>New</mark>;
}
