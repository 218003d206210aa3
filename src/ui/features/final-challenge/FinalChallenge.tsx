import { useEffect, useRef } from "react";
import { usePage } from "../../components/lab-context.ts";
import { useMedia } from "../../components/use-media.ts";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import { ChallengeCard } from "./ChallengeCard.tsx";
import { ChallengeControls } from "./ChallengeControls.tsx";
import { Instructions } from "./Instructions.tsx";
import { OtherRounds } from "./OtherRounds.tsx";
import { MIN_WINDOW_WIDTH, minWindowHeight } from "./plan-placement.ts";
import { PlanEditor } from "./PlanEditor.tsx";
import { RoundCards } from "./RoundCards.tsx";

export interface FinalChallengeProps {
  readonly player: ChallengePlayer;
  /** The card goes in the pane, and the controls go under the stage. */
  readonly part: "card" | "controls";
}

/**
 * Shows a part of a lesson's final challenge. If the window has room, the plan is under the picture that it changes,
 * and the pane lists the rounds. Otherwise, they trade places, because the pane can scroll.
 */
export function FinalChallenge({ player, part }: FinalChallengeProps) {
  const hasRoom = useMedia(
    `(min-width: ${MIN_WINDOW_WIDTH}px) and (min-height: ${minWindowHeight(player.challenge)}px)`,
  );
  const isPlanBelow = !usePage((page) => page.presenter) && hasRoom;
  const wasPlanBelow = useRef(isPlanBelow);
  // A change of layout, such as after zooming, removes the focused control.
  useEffect(() => {
    if (wasPlanBelow.current !== isPlanBelow && document.activeElement === document.body)
      document.getElementById("stage")?.focus({ preventScroll: true });
    wasPlanBelow.current = isPlanBelow;
  }, [isPlanBelow]);
  if (part === "controls")
    return isPlanBelow ? <PlanEditor player={player} /> : <ChallengeControls player={player} />;
  return (
    <>
      <ChallengeCard player={player}>
        {!isPlanBelow && <Instructions player={player} />}
        {isPlanBelow ? <RoundCards player={player} /> : <PlanEditor player={player} />}
        {!isPlanBelow && <OtherRounds player={player} />}
      </ChallengeCard>
      {isPlanBelow && <ChallengeControls player={player} isInPane />}
    </>
  );
}
