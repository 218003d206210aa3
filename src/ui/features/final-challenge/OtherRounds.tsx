import { useStore } from "zustand";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import card from "./ChallengeCard.module.css";
import { Checks } from "./Checks.tsx";
import { Emblem } from "./Emblem.tsx";
import styles from "./OtherRounds.module.css";

/** Lists the rules and goals of the unlocked rounds that aren't on the stage, because the learner's plan has to suit them too. */
export function OtherRounds({ player }: { readonly player: ChallengePlayer }) {
  const { round, phase, unlocked } = useStore(player.state);
  if (phase !== "planning" || unlocked === 1) return null;
  return (
    <section aria-label="Other rounds">
      <h3 className={card.heading}>The same plan must also pass</h3>
      {player.challenge.rounds.slice(0, unlocked).map(
        ({ title, icon, watch }, i) =>
          i !== round && (
            <div key={title} className={styles.round}>
              <h4>
                Round {i + 1}: {title}
                <Emblem name={icon} />
              </h4>
              <p>{watch}</p>
              <Checks player={player} round={i} />
            </div>
          ),
      )}
    </section>
  );
}
