import { Check, ChevronLeft } from "lucide-react";
import { useStore } from "zustand";
import type { RolePlay } from "../../../lessons/catalog/lesson-scenes.ts";
import { Button } from "../../components/Button.tsx";
import { usePage } from "../../components/lab-context.ts";
import type { LessonPlayerState } from "../../store/lesson-session.ts";
import exercise from "./Exercise.module.css";
import styles from "./RolePlay.module.css";
import { Text } from "./Text.tsx";
import { Solved, StarRow, TurnHeading } from "./TurnText.tsx";
import { useLessonPlayer } from "./use-lesson-player.ts";

interface RolePlayCardProps {
  readonly rolePlay: RolePlay;
  readonly role: NonNullable<LessonPlayerState["role"]>;
}

/** Shows a role-play's task and briefing, and the decisions that the learner has made so far. */
export function RolePlayCard({ rolePlay, role }: RolePlayCardProps) {
  const player = useLessonPlayer();
  const { task, briefing, decisions, done } = rolePlay;
  const settled = useStore(player.state, (state) => state.settled);
  const hasFigure = usePage(({ staged }) => (staged?.figures.length ?? 0) > 0);
  const isSolved = role.decision === decisions.length;
  return (
    <section className={exercise.exercise} aria-label="Your turn">
      <TurnHeading task={task} />
      {!isSolved && briefing !== "" && (
        <div className={styles.briefing}>
          <Text html={briefing} />
        </div>
      )}
      <Solved html={isSolved ? done : null} />
      <ol className={styles.decisions} aria-label="Your decisions">
        {decisions.map(({ ask, choices }, i) => {
          // A choice isn't marked as right or wrong until its outcome has played.
          const tried = (role.tried[i] ?? [])
            .filter((choice) => settled || i !== role.decision || choice !== role.choice)
            .map((choice) => choices[choice]!);
          const isMade = tried.at(-1)?.right === true;
          const isCompact = hasFigure || (i > role.decision && tried.length === 0);
          return (
            <li
              key={i}
              data-made={isMade}
              data-compact={isCompact}
              aria-current={i === role.decision ? "step" : undefined}
            >
              <b aria-hidden="true">{isMade ? <Check /> : i + 1}</b>
              <div className={isCompact ? "hidden" : undefined}>
                {tried.length > 0 ? ask : i === role.decision ? "Your call…" : `Decision ${i + 1}`}
                <p>
                  {tried.map(({ text, right }) =>
                    right ? <strong key={text}>{text}</strong> : <s key={text}>{text}</s>,
                  )}
                </p>
              </div>
            </li>
          );
        })}
      </ol>
      {isSolved ? (
        <StarRow />
      ) : (
        <p>
          <Button variant="plain" onClick={() => void player.restore()}>
            <ChevronLeft aria-hidden="true" />
            Back to lesson
          </Button>
        </p>
      )}
    </section>
  );
}
