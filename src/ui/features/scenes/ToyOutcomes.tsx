import { Check } from "lucide-react";
import { useEffect, useRef } from "react";
import type { ToyOutcome } from "../../../lessons/catalog/lesson-scenes.ts";
import { trialMeeting, type Trial } from "../../store/toy-trials.ts";
import { StarBurst } from "./Stars.tsx";
import { Text } from "./Text.tsx";
import styles from "./Toy.module.css";

interface ToyOutcomesProps {
  readonly outcomes: readonly ToyOutcome[];
  readonly trials: readonly Trial[];
  /** The index of the outcome that the sliders' values produce, or -1 until that is known. */
  readonly current: number;
  /** Whether the sliders still have the values that the toy opened with. */
  readonly isUntouched: boolean;
  /** Whether the pane can scroll to show each outcome that the learner produces. */
  readonly canScroll: boolean;
  onRepeat(this: void, trial: Trial): void;
}

/** Lists a toy's goals, checks off those that a run has met, and explains the current one. */
export function ToyOutcomes(props: ToyOutcomesProps) {
  const { outcomes, trials, current, isUntouched, canScroll, onRepeat } = props;
  const scrolls = canScroll && !isUntouched;
  const found = outcomes.map((_, i) => trialMeeting(i, trials));
  const count = found.filter(Boolean).length;
  const shown = outcomes[current];
  const card = useRef<HTMLElement>(null);
  useEffect(() => {
    if (scrolls && shown) card.current?.scrollIntoView({ block: "nearest" });
  }, [scrolls, shown]);
  return (
    <section
      ref={card}
      className={styles.outcomes}
      aria-label="Goals"
      data-unmet={count < outcomes.length}
    >
      <p className={styles.tally}>
        Goals: {count} of {outcomes.length}
        {count === outcomes.length && <StarBurst />}
      </p>
      <ul className={styles.goals}>
        {outcomes.map(({ goal, tone }, i) => (
          <li key={goal} data-tone={tone}>
            <button
              type="button"
              disabled={!found[i]}
              aria-current={i === current}
              onClick={() => onRepeat(found[i]!)}
            >
              <span className={styles.box}>{found[i] && <Check aria-label="Done:" />}</span>
              <span>
                {goal}
                {i === current && isUntouched && trials.length === 1 && (
                  <small> This one is done for you.</small>
                )}
              </span>
            </button>
          </li>
        ))}
      </ul>
      <div className={styles.why} aria-live="polite" data-tone={shown?.tone}>
        {shown && <p className={styles.tally}>How this run ends</p>}
        {shown && <Text html={shown.text} />}
      </div>
    </section>
  );
}
