import type { PropsWithChildren } from "react";
import { useStore } from "zustand";
import { formatScore, medalOf, reaches } from "../../../worker/messages/plan.ts";
import { hasClearedRound, type ChallengePlayer } from "../../store/challenge-player.ts";
import { Text } from "../scenes/Text.tsx";
import { Solved, TurnHeading } from "../scenes/TurnText.tsx";
import { Confetti } from "../../illustrations/kit/Confetti.tsx";
import { Attempts } from "./Attempts.tsx";
import styles from "./ChallengeCard.module.css";
import { Medal, MEDALS, useBestMedal } from "./Medal.tsx";
import { UnlockAll } from "./UnlockAll.tsx";

interface Props {
  readonly player: ChallengePlayer;
}

/** Shows the final challenge's task, its `children`, the medals, and the plans that the learner has tried. */
export function ChallengeCard({ player, children }: PropsWithChildren<Props>) {
  const { task, briefing, rounds, scoring, done } = player.challenge;
  const state = useStore(player.state);
  const { phase, attempts, unlocked } = state;
  const isCleared = hasClearedRound(state);
  const score = phase === "finished" ? attempts.at(-1)!.score : null;
  const isGold = score !== null && reaches(scoring, score, scoring.gold);
  return (
    <section className={styles.card} aria-label="Final challenge">
      <TurnHeading task={task} label="Final challenge" />
      {!isGold && (
        <div className={styles.briefing} data-read={unlocked > 1}>
          <Text html={briefing} />
        </div>
      )}
      <Solved html={isGold ? done : null} />
      {score !== null && <Confetti pieces={60 * medalOf(scoring, score)} />}
      {isCleared && <Confetti pieces={30} />}
      {children}
      {!isGold && unlocked === rounds.length && <Targets player={player} />}
      {!isCleared && <Attempts player={player} />}
      <UnlockAll player={player} />
    </section>
  );
}

/** Lists the medals' scores. They wait for the first medal, so that the learner has one goal at a time. */
function Targets({ player }: Props) {
  const { scoring } = player.challenge;
  const best = useBestMedal(player.lesson);
  if (best === 0)
    return (
      <p className={styles.scored}>
        <Medal rank={3} />
        <span>
          Pass every round with one plan to win a medal.
          <br />
          <b>Your score:</b> {scoring.label} ({scoring.gold < scoring.silver ? "lower" : "higher"}{" "}
          is better)
        </span>
      </p>
    );
  const targets = [
    "Any score",
    `${formatScore(scoring, scoring.silver)} or better`,
    formatScore(scoring, scoring.gold),
  ];
  return (
    <>
      <h3 className={styles.heading}>Score: {scoring.label}</h3>
      <ol className={styles.targets} aria-label="Medals">
        {targets.map((target, i) => (
          <li key={target} data-won={i < best}>
            <Medal rank={i + 1} isWon={i < best} />
            <span>
              <b>{MEDALS[i + 1]}</b>
              <span className="hidden">{i < best && " (won)"}: </span>
              {target}
            </span>
          </li>
        ))}
      </ol>
    </>
  );
}
