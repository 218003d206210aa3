/** The two people who care about the total: a wrong one gets the teller accused. */
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import { At, Bubble, Chip, EDGE, Person, type Point } from "../../kit/index.ts";

/** What the auditor and the teller say about each total, and how they feel. */
const OUTCOMES = {
  low: { lines: ["Thief!", "Not me!"], moods: ["worried", "sad"], hue: "bad" },
  jailed: { lines: ["Off to jail!", "I was framed!"], moods: ["worried", "sad"], hue: "bad" },
  stuck: { lines: ["Hello?", "Lunch?"], moods: ["worried", "neutral"], hue: "warning" },
  high: { lines: ["Forger!", "What?!"], moods: ["worried", "sad"], hue: "bad" },
  caught: { lines: ["Gotcha!", "My hero!"], moods: ["happy", "happy"], hue: "good" },
  right: { lines: ["No theft!", "Phew!"], moods: ["happy", "happy"], hue: "good" },
  impossible: { lines: ["Impossible!", "Time travel?"], moods: ["worried", "worried"], hue: "bad" },
  possible: { lines: ["That works.", "Phew!"], moods: ["happy", "happy"], hue: "good" },
  incomplete: {
    lines: ["Still short?", "Check the pipe!"],
    moods: ["neutral", "neutral"],
    hue: "warning",
  },
  fooled: { lines: ["Looks perfect!", "Heh, heh!"], moods: ["happy", "happy"], hue: "purple" },
  suspicious: { lines: ["Hmm…", "Oops."], moods: ["worried", "worried"], hue: "warning" },
} as const;

/** The teller goes to jail when at least this many coins are missing, so catching as many saves her. */
const GRAND_THEFT = 20;

export function outcomeOf({ total, money, caught }: Town["audit"], isStuck: boolean) {
  if (total === null) return isStuck ? OUTCOMES.stuck : null;
  if (total > money) return OUTCOMES.high;
  if (total === money) return caught >= GRAND_THEFT ? OUTCOMES.caught : OUTCOMES.right;
  return money - total >= GRAND_THEFT ? OUTCOMES.jailed : OUTCOMES.low;
}

/** Draws jail bars over a person who is 62 units tall, if this outcome sends the teller to jail. */
export function Bars({ outcome }: { readonly outcome: object | null }) {
  return (
    outcome === OUTCOMES.jailed && (
      <path
        d="M-30 -33 h60 v64 h-60 Z m15 0 v64 m15 0 v-64 m15 0 v64"
        strokeWidth={3}
        style={{ fill: "none", stroke: EDGE }}
      />
    )
  );
}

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
  /** An unfinished audit is stuck while a bank is down and nothing is on its way to the other banks. */
  readonly isStuck?: boolean;
  /** Replaces their reaction to the total, where something else is at stake. */
  readonly reaction?: keyof typeof OUTCOMES | undefined;
}

export function Accusation({
  audit,
  at: [x, y],
  reach,
  isLow = false,
  isStuck = false,
  reaction,
}: AccusationProps) {
  const outcome = reaction ? OUTCOMES[reaction] : outcomeOf(audit, isStuck);
  const isClose = reach < 60;
  return CAST.map(({ name, look, shirt, side }, i) => (
    <At key={name} x={x + side * reach} y={y}>
      <Person look={look} size={62} shirt={shirt} mood={outcome?.moods[i] ?? "neutral"} />
      {name === "Teller" && <Bars outcome={outcome} />}
      <Chip y={isLow ? 30 : 38} text={name} size={13} hue={shirt} />
      {outcome && (
        <Bubble
          x={isLow ? -26 * side : 0}
          y={isLow ? -10 : -34}
          side={isLow ? (side < 0 ? "right" : "left") : "above"}
          shift={isLow || isClose ? 0 : -2.6 * outcome.lines[i]!.length * side}
          text={outcome.lines[i]!}
          hue={outcome.hue}
          size={isClose || isLow ? 15 : 17}
        />
      )}
    </At>
  ));
}
