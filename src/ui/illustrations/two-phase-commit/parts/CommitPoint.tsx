/** Marks the coordinator's log from the moment that it says “commit” until a shop hears the decision. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { At, Bubble, color, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { layoutOf } from "./layout.ts";

export function CommitPoint({ facts, width, height, messages }: PictureProps<Street>) {
  const { isForChild, isChallenge, you } = useEnvironment();
  const { desk, deskWidth, isFull, isNarrow } = layoutOf(width, height);
  const isNews =
    facts.log.includes("commit") &&
    facts.shops.every(({ state }) => state === "prepared") &&
    messages.some(({ label, fate }) => label === "commit" && fate === "flying");
  const isCalm = !facts.isLab && !facts.crashed?.length && !isChallenge && you === null;
  if (!isNews || !isCalm || !isFull || isForChild) return null;
  return (
    <g pointerEvents="none">
      <At x={desk[0]} y={desk[1] + 37}>
        <rect
          x={-deskWidth / 2}
          y={-14}
          width={deskWidth}
          height={29}
          rx={6}
          strokeWidth={4}
          style={{ fill: "none", stroke: color("good") }}
        />
        {!isNarrow && (
          <Bubble
            x={deskWidth / 2 + 2}
            side="right"
            shift={-12}
            text={"commit\npoint"}
            hue="good"
            size={13}
          />
        )}
      </At>
    </g>
  );
}
