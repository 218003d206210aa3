import type { ChallengePlayer } from "../../store/challenge-player.ts";
import { ChallengeCard } from "./ChallengeCard.tsx";
import { ChallengeControls } from "./ChallengeControls.tsx";

export interface FinalChallengeProps {
  readonly player: ChallengePlayer;
  /** The card goes in the pane, and the controls go under the stage. */
  readonly part: "card" | "controls";
}

/** Shows a part of a lesson's final challenge. */
export function FinalChallenge({ player, part }: FinalChallengeProps) {
  return part === "card" ? (
    <ChallengeCard player={player} />
  ) : (
    <ChallengeControls player={player} />
  );
}
