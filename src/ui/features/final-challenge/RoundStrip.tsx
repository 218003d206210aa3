import { Trophy } from "lucide-react";
import { useStore } from "zustand";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import styles from "./ChallengeControls.module.css";
import { RoundButton } from "./RoundButton.tsx";

interface Props {
  readonly player: ChallengePlayer;
}

/** Shows which rounds the plan has passed. A click shows a round and its checks. */
export function RoundStrip({ player }: Props) {
  const { results, played } = useStore(player.state);
  const hasPassedAll = played === player.challenge.rounds.length && results.at(-1)?.passed;
  return (
    <ol className={styles.rounds} aria-label="Rounds">
      {player.challenge.rounds.map(({ title }, i) => (
        <li key={title}>
          <RoundButton player={player} index={i}>
            <span>{title}</span>
          </RoundButton>
        </li>
      ))}
      <li className={styles.prize} data-passed={hasPassedAll || undefined}>
        <Trophy aria-hidden="true" />
        <span className="hidden">Pass every round to win a medal.</span>
      </li>
    </ol>
  );
}
