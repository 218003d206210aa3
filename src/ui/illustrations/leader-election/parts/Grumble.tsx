import type { Member, Setback } from "../../../../protocols/leader-election/pictures.ts";
import { Bubble, useEnvironment } from "../../kit/index.ts";
import { headroomOf } from "./members.ts";

interface GrumbleProps {
  readonly member: Member;
  readonly setback: Setback | undefined;
  readonly isWide: boolean;
}

/** Draws what a mascot says after it's deposed or kept waiting. The origin is the top of its tower. */
export function Grumble({ member: { rank, state }, setback, isWide }: GrumbleProps) {
  const { isForChild } = useEnvironment();
  const [mascot, size] = isWide ? [50, 16] : [30, 13];
  // Only the middle towers have open sky above them.
  if (rank < (isWide ? 3 : 4) || state === "down") return null;
  if (setback === "deposed")
    return (
      <Bubble
        x={-0.5 * mascot}
        y={-0.72 * mascot}
        side="left"
        text={isWide && !isForChild ? "Hmph. Bully!" : "Hmph!"}
        size={size}
      />
    );
  if (setback !== "silenced" || state !== "leader" || rank > 4) return null;
  return (
    <Bubble
      y={-(1.5 - headroomOf(rank)) * mascot}
      text={isWide ? "Fine, I’ll do it myself." : "Finally!"}
      size={size}
    />
  );
}
