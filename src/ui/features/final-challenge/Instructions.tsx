import { Pointer } from "lucide-react";
import { useState } from "react";
import { useStore } from "zustand";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import { Text } from "../scenes/Text.tsx";
import styles from "./Instructions.module.css";

/** Explains the controls that the round on the stage adds to the plan. */
export function Instructions({ player }: { readonly player: ChallengePlayer }) {
  const { round: staged, phase } = useStore(player.state);
  // A run doesn't change the instructions, because that would move the plan below them.
  const [round, setRound] = useState(staged);
  if (phase === "planning" && round !== staged) setRound(staged);
  const added = player.challenge.questions.filter(({ firstRound }) => firstRound === round);
  if (added.length === 0) return null;
  return (
    <ul className={styles.instructions} aria-label="New controls">
      {added.map(({ label, instruction }) => (
        <li key={label}>
          <Pointer aria-hidden="true" />
          <Text html={instruction} />
        </li>
      ))}
    </ul>
  );
}
