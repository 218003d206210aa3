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
  /** Whether the pane scrolls to show each new outcome. */
  readonly scrolls: boolean;
  onRepeat(this: void, trial: Trial): void;
}

/** Lists a toy's goals, checks off those that the learner has met, and explains the current one. */
export function ToyOutcomes({ outcomes, trials, current, scrolls, onRepeat }: ToyOutcomesProps) {
  const found = outcomes.map((_, i) => trialMeeting(i, trials));
  const count = found.filter(Boolean).length;
  const shown = outcomes[current];
  const card = useRef<HTMLElement>(null);
  useEffect(() => {
    if (scrolls && shown) card.current?.scrollIntoView({ block: "nearest" });
  }, [scrolls, shown]);
  return (
    <section ref={card} className={styles.outcomes} aria-label="Goals">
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
              aria-current={i === current && found[i] !== undefined}
              onClick={() => onRepeat(found[i]!)}
            >
              <span className={styles.box}>{found[i] && <Check aria-label="Done:" />}</span>
              <span>
                {goal}
                {i === current && !found[i] && (
                  <small> Shown now. Do it yourself to check it off.</small>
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
