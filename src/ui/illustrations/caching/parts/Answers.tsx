import type { Cafeteria } from "../../../../protocols/caching/cafeteria.ts";
import { At, Chip, EDGE, Explained, hueOf, SCENERY, Text, Timer } from "../../kit/index.ts";
import { Flies } from "./Flies.tsx";
import { Dish } from "./Props.tsx";

/** Draws the oldest answer that's waiting to leave, on a cart if there's room. The origin is the kitchen's bottom right. */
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
  const label = {
    text:
      answers.length > 1 ? `${answers.length} ${isWide ? "answers" : "ready"}` : `for ${answer.to}`,
    hue: hueOf(answer.dish),
  };
  // The space between the chalkboard and the kitchen is free unless they have a link.
  const isCentered = isWide && policy === "cache-aside";
  const corner = isWide ? { x: -26, y: 40 } : { x: -11, y: 16 };
  const timer = isWide ? { x: -62, y: -10 } : { x: 0, y: 23 };
  return (
    <At {...(isCentered ? { x: -336, y: -78, scale: 1.25 } : corner)}>
      <Explained
        as="Slow answer: already looked up, but not sent yet"
        forChild="Slow answer: the cook hasn’t handed it over yet"
      >
        {isWide && (
          <g strokeWidth={2} style={{ fill: SCENERY.metal, stroke: EDGE }}>
            <rect x={-45} y={21} width={90} height={40} rx={4} />
            <circle cx={-26} cy={66} r={6} />
            <circle cx={26} cy={66} r={6} />
          </g>
        )}
        <Dish dish={answer.dish} size={isWide ? 60 : 23} />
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
      {isWide ? (
        <Text
          y={41}
          text={isStale ? `${label.text},\nnow stale` : label.text}
          size={isStale ? 13 : 15}
        />
      ) : (
        <Chip x={-12} anchor="end" {...label} look="open" size={13} />
      )}
      {isWide && isStale && <Flies size={60} y={0} />}
    </At>
  );
}
