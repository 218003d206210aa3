/** Three steps tell what happened to Alice's booking, so that two runs can be compared after they end. */
import type { Assembly } from "../../../../lessons/raft-membership/illustrations.ts";
import { Chip, useEnvironment } from "../../kit/index.ts";
import { hasLostShow } from "./reactions.ts";

export function Recap({ facts, width, y }: { facts: Assembly; width: number; y: number }) {
  const { isForChild } = useEnvironment();
  const { members, show } = facts;
  if (show === null || members.every(({ erased }) => erased !== show)) return null;
  // The booking can be back in the log only because Alice sent it again.
  const isLost = members.some((member) => hasLostShow(member, facts));
  const yes = isForChild ? "Promised" : "Confirmed";
  const steps = [
    isLost ? yes : "No answer",
    `${isForChild ? "Plan" : show} erased`,
    isLost ? "No second try" : "Second try!",
  ];
  return steps.map((text, i) => (
    <Chip
      key={i}
      x={((i + 0.5) * width) / steps.length}
      y={y}
      width={width / steps.length - 16}
      text={text}
      hue={i === 1 ? "gray" : isLost ? "bad" : "good"}
      points={i < 2 ? "right" : undefined}
      look={i < 2 ? "soft" : "solid"}
      size={width > 500 ? 15 : 13}
    />
  ));
}
