import { Check, Trophy, X } from "lucide-react";
import { useStore } from "zustand";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import styles from "./ChallengeControls.module.css";
import { spoken } from "./Checks.tsx";

interface Props {
  readonly player: ChallengePlayer;
}

/** Shows which rounds the plan has passed. A click shows a round and its checks. */
export function RoundStrip({ player }: Props) {
  const { round, results, played } = useStore(player.state);
  const hasPassedAll = played === player.challenge.rounds.length && results.at(-1)?.passed;
  return (
    <ol className={styles.rounds} aria-label="Rounds">
      {player.challenge.rounds.map(({ title }, i) => {
        const passed = i < played ? results[i]!.passed : undefined;
        return (
          <li key={title} data-passed={passed}>
            <button
              type="button"
              aria-current={i === round ? "step" : undefined}
              aria-label={`Round ${i + 1}: ${title}${spoken(passed)}`}
              onClick={() => void player.show(i)}
            >
              <b>{passed === undefined ? i + 1 : passed ? <Check /> : <X />}</b>
              <span>{title}</span>
            </button>
          </li>
        );
      })}
      <li className={styles.prize} data-passed={hasPassedAll || undefined}>
        <Trophy aria-hidden="true" />
        <span className="hidden">Pass every round to win a medal.</span>
      </li>
    </ol>
  );
}
