import type { Cafeteria } from "../../../../protocols/caching/cafeteria.ts";
import { At, EDGE, Explained, SCENERY, Text, Timer } from "../../kit/index.ts";
import { Flies } from "./Flies.tsx";
import { Dish } from "./Props.tsx";

/** Draws the oldest answer that's waiting to leave, on a cart. The origin is the kitchen's bottom right. */
export function Answers({
  facts: { answers, menu, policy },
  time,
  isWide,
}: {
  readonly facts: Cafeteria;
  readonly time: number;
  readonly isWide: boolean;
}) {
  const [answer] = answers;
  if (!answer) return null;
  const isStale = answer.dish !== menu;
  const label = answers.length > 1 ? `${answers.length} answers` : `for ${answer.to}`;
  // The space between the chalkboard and the kitchen is free unless they have a link.
  const isCentered = isWide && policy === "cache-aside";
  const corner = isWide ? { x: -26, y: 40 } : { x: -34, y: 20 };
  const timer = isWide ? { x: -62, y: -10 } : { x: -29, y: -3 };
  const [dish, half, top, tall] = isWide ? [60, 45, 21, 40] : [32, 36, 12, 35];
  return (
    <At {...(isCentered ? { x: -336, y: -78, scale: 1.25 } : corner)}>
      <Explained
        as="Slow answer: already looked up, but not sent yet"
        forChild="Slow answer: the cook hasn’t handed it over yet"
      >
        <g strokeWidth={2} style={{ fill: SCENERY.metal, stroke: EDGE }}>
          <rect x={-half} y={top} width={2 * half} height={tall} rx={4} />
          {[-0.58, 0.58].map((side) => (
            <circle key={side} cx={side * half} cy={top + tall + dish / 12} r={half / 7.5} />
          ))}
        </g>
        <Dish dish={answer.dish} size={dish} />
      </Explained>
      <Explained
        as="Query timer: how long until the database answers"
        forChild="Little timer: how long until the cook answers"
      >
        <Timer
          {...(isCentered ? { x: -32, y: -48 } : timer)}
          size={isWide ? 26 : 18}
          hue="purple"
          left={(answer.until - time) / (answer.until - answer.from)}
        />
      </Explained>
      <Text
        y={top + tall / 2}
        text={isStale ? `${label},\nnow stale` : label}
        size={isStale || !isWide ? 13 : 15}
      />
      {isStale && <Flies size={dish} y={0} />}
    </At>
  );
}
