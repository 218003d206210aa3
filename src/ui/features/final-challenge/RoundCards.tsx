import { Check, X } from "lucide-react";
import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import { Print } from "../wins/Print.tsx";
import { Checks, spoken } from "./Checks.tsx";
import { Emblem } from "./Emblem.tsx";
import styles from "./RoundCards.module.css";
import { useRoundPhoto } from "./use-round-photo.ts";

interface Props {
  readonly player: ChallengePlayer;
}

/** Lists the rounds, each with its checks and a photo of how it ended. A click puts a round on the stage. */
export function RoundCards({ player }: Props) {
  return (
    <ol className={styles.rounds} aria-label="Rounds">
      {player.challenge.rounds.map(({ title }, i) => (
        <RoundCard key={title} player={player} index={i} />
      ))}
    </ol>
  );
}

function RoundCard({ player, index }: Props & { readonly index: number }) {
  const { title, icon, watch } = player.challenge.rounds[index]!;
  const { round, phase, results, played } = useStore(player.state);
  const photo = useRoundPhoto(player, index);
  const passed = index < played ? results[index]!.passed : undefined;
  const isCurrent = index === round;
  const isWon = phase === "finished" && results.at(-1)!.passed;
  const card = useRef<HTMLLIElement>(null);
  // The pane follows the rounds as they play. After a win, it returns to the top, where gold is explained.
  useEffect(() => {
    if (isCurrent && phase !== "planning" && !isWon)
      card.current!.scrollIntoView({ block: "nearest" });
  }, [isCurrent, phase, isWon]);
  useEffect(() => {
    if (isWon) card.current!.closest("aside")!.scrollTo(0, 0);
  }, [isWon]);
  return (
    <li ref={card} data-passed={passed}>
      <span className={styles.frame} aria-hidden="true">
        {photo ? <Print photo={photo} /> : <Emblem name={icon} />}
      </span>
      <button
        type="button"
        aria-current={isCurrent ? "step" : undefined}
        aria-label={`Round ${index + 1}: ${title}${spoken(passed)}`}
        onClick={() => void player.show(index)}
      >
        <b>{passed === undefined ? index + 1 : passed ? <Check /> : <X />}</b>
        {title}
      </button>
      {/* A plan has to suit every round, so the learner sees what each one brings while making it. */}
      {(phase === "planning" || (isCurrent && !isWon)) && <p>{watch}</p>}
      <Checks player={player} round={index} />
    </li>
  );
}
