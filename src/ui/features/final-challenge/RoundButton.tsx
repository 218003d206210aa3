import { Check, Lock, X } from "lucide-react";
import type { PropsWithChildren } from "react";
import { useStore } from "zustand";
import type { ChallengePlayer } from "../../store/challenge-player.ts";
import { spoken } from "./Checks.tsx";

interface Props {
  readonly player: ChallengePlayer;
  readonly index: number;
}

/** Shows a round's number or result, followed by `children`. A click puts the round on the stage, unless it's locked. */
export function RoundButton({ player, index, children }: PropsWithChildren<Props>) {
  const { round, results, played, unlocked, cleared } = useStore(player.state);
  const passed = index < played ? results[index]!.passed : undefined;
  const isLocked = index >= unlocked && index > cleared;
  const { title } = player.challenge.rounds[index]!;
  const Icon = isLocked ? Lock : passed === undefined ? null : passed ? Check : X;
  return (
    <button
      type="button"
      disabled={isLocked}
      data-passed={passed}
      aria-current={index === round ? "step" : undefined}
      aria-label={`Round ${index + 1}: ${title}${isLocked ? " (locked)" : spoken(passed)}`}
      onClick={() => void player.show(index)}
    >
      <b>{Icon ? <Icon /> : index + 1}</b>
      {children}
    </button>
  );
}
