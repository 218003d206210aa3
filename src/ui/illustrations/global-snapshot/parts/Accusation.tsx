/** The two people who care about the total: a wrong one gets the teller accused. */
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import { At, Bubble, Chip, Person, type Point } from "../../kit/index.ts";

/** What the auditor and the teller say about each total, and how they feel. */
const OUTCOMES = {
  low: { lines: ["Thief!", "Not me!"], moods: ["worried", "sad"], hue: "bad" },
  high: { lines: ["Forger!", "What?!"], moods: ["worried", "sad"], hue: "bad" },
  right: { lines: ["No theft!", "Phew!"], moods: ["happy", "happy"], hue: "good" },
} as const;

const CAST = [
  { name: "Auditor", look: 3, shirt: "purple", side: -1 },
  { name: "Teller", look: 6, shirt: "blue", side: 1 },
] as const;

interface AccusationProps {
  readonly audit: Town["audit"];
  readonly at: Point;
  /** How far each person stands from the center. */
  readonly reach: number;
  /** Puts the bubbles beside the people, where there's no room above them. */
  readonly isLow?: boolean;
}

export function Accusation({
  audit: { total, money },
  at: [x, y],
  reach,
  isLow = false,
}: AccusationProps) {
  const outcome =
    total === null ? null : OUTCOMES[total < money ? "low" : total > money ? "high" : "right"];
  const isClose = reach < 60;
  return CAST.map(({ name, look, shirt, side }, i) => (
    <At key={name} x={x + side * reach} y={y}>
      <Person look={look} size={62} shirt={shirt} mood={outcome?.moods[i] ?? "neutral"} />
      <Chip y={isLow ? 30 : 38} text={name} size={13} hue={shirt} />
      {outcome && (
        <Bubble
          x={isLow ? -26 * side : 0}
          y={isLow ? -10 : -34}
          side={isLow ? (side < 0 ? "right" : "left") : "above"}
          shift={isLow || isClose ? 0 : -14 * side}
          text={outcome.lines[i]!}
          hue={outcome.hue}
          size={isClose ? 15 : 17}
        />
      )}
    </At>
  ));
}
