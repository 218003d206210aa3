import { useStore } from "zustand";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import styles from "./ChallengeCard.module.css";

/** Lets an instructor or a returning learner open every round without clearing the ones before it. */
export function UnlockAll({ player }: { readonly player: ChallengePlayer }) {
  const { phase, unlocked } = useStore(player.state);
  const { length } = player.challenge.rounds;
  if (unlocked === length || phase !== "planning") return null;
  const unlock = (): void => {
    // This button is about to disappear.
    document.getElementById("stage")?.focus({ preventScroll: true });
    void player.unlock(length);
  };
  return (
    <button type="button" className={styles.unlock} onClick={unlock}>
      Unlock all rounds
    </button>
  );
}
