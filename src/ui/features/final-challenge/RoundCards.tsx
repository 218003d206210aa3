import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import card from "./ChallengeCard.module.css";
import { Checks } from "./Checks.tsx";
import { Emblem } from "./Emblem.tsx";
import { Instructions } from "./Instructions.tsx";
import { RoundButton } from "./RoundButton.tsx";
import styles from "./RoundCards.module.css";

interface Props {
  readonly player: ChallengePlayer;
}

interface CardProps extends Props {
  readonly index: number;
  /** Whether the plan has passed every round. */
  readonly isWon: boolean;
}

/** Lists the rounds and their results. A click puts a round on the stage and opens its rules. */
export function RoundCards({ player }: Props) {
  const { rounds } = player.challenge;
  const { round, unlocked, phase, attempts } = useStore(player.state);
  const isWon = phase === "finished" && attempts.at(-1)!.score !== null;
  return (
    <>
      <h3 className={card.heading}>
        {unlocked === 1 ? `Round 1 of ${rounds.length}` : `One plan must pass ${unlocked} rounds`}
      </h3>
      {/* After a win, the rounds shrink to one row, which leaves room for the medal and its explanation. */}
      <ol className={styles.rounds} aria-label="Rounds" data-row={isWon}>
        {rounds.map(({ title }, i) => (
          <RoundCard key={title} player={player} index={i} isWon={isWon} />
        ))}
      </ol>
      {isWon && <Checks player={player} round={round} />}
    </>
  );
}

function RoundCard({ player, index, isWon }: CardProps) {
  const { title, icon, watch } = player.challenge.rounds[index]!;
  const { round, unlocked, phase } = useStore(player.state);
  const isOpen = index === round && !isWon;
  const isPlanning = phase === "planning";
  const item = useRef<HTMLLIElement>(null);
  // The pane follows the open round. After a win, it returns to the top, where gold is explained.
  useEffect(() => {
    if (isOpen) item.current!.scrollIntoView({ block: "nearest" });
  }, [isOpen, phase]);
  useEffect(() => {
    if (isWon) item.current!.closest("aside")!.scrollTo(0, 0);
  }, [isWon]);
  return (
    <li ref={item}>
      <RoundButton player={player} index={index}>
        {title}
        <span className={styles.frame} aria-hidden="true">
          <Emblem name={icon} />
        </span>
      </RoundButton>
      {isOpen && <p>{watch}</p>}
      {/* One plan has to meet the goals of every unlocked round, so they all show while the learner plans. */}
      {(isOpen || (isPlanning && index < unlocked)) && <Checks player={player} round={index} />}
      {isOpen && isPlanning && <Instructions player={player} />}
    </li>
  );
}
