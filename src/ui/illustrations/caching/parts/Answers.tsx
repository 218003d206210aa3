import type { Cafeteria } from "../../../../protocols/caching/cafeteria.ts";
import { At, Chip, EDGE, Explained, hueOf, SCENERY, Text, Timer } from "../../kit/index.ts";
import { Flies } from "./Flies.tsx";
import { Dish } from "./Props.tsx";

/** Draws the oldest answer that's waiting to leave, on a cart if there's room. The origin is the kitchen's bottom right. */
export function Answers({
  facts: { answers, menu },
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
  return (
    <At x={isWide ? -26 : -11} y={isWide ? 40 : 16}>
      <Explained
        as="Slow answer: already looked up, but not sent yet"
        forChild="Slow answer: the cook hasn’t handed it over yet"
      >
        {isWide && (
          <g strokeWidth={2} style={{ fill: SCENERY.metal, stroke: EDGE }}>
            <rect x={-42} y={21} width={84} height={34} rx={4} />
            <circle cx={-26} cy={60} r={6} />
            <circle cx={26} cy={60} r={6} />
          </g>
        )}
        <Dish dish={answer.dish} size={isWide ? 60 : 23} />
      </Explained>
      <Explained
        as="Query timer: how long until the database answers"
        forChild="Little timer: how long until the cook answers"
      >
        <Timer
          x={isWide ? -62 : 0}
          y={isWide ? -10 : 23}
          size={isWide ? 26 : 18}
          hue="purple"
          left={(answer.until - time) / (answer.until - answer.from)}
        />
      </Explained>
      {isWide ? (
        <Text
          y={38}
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
