/** The hacked primary's three pre-prepares for #1. A click on one flips it between the truth and a lie. */
import type { Banks } from "../../../../protocols/pbft/banks.ts";
import {
  Arrow,
  At,
  Clickable,
  color,
  hueOf,
  Text,
  tint,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";

const LIE = { topic: "pre-prepare", claim: "swapped" };
/** What an envelope says before it's sent. Alice's request comes first, and swapping the order puts Bob's there. */
const DRAFTS = { truth: "Oslo", lie: "Rome" };

/** `routes` has the place where each backup's envelope waits, and the place where it's delivered. */
const WIDE = {
  width: 92,
  height: 58,
  routes: [
    [372, 128, 446, 128],
    [384, 228, 446, 284],
    [268, 228, 268, 284],
  ],
} as const;
const NARROW = {
  width: 46,
  height: 38,
  routes: [
    [196, 120, 210, 120],
    [212, 176, 212, 202],
    [158, 176, 158, 202],
  ],
} as const;

interface ProposalsProps {
  readonly banks: Banks["banks"];
  /** The pre-prepares that the primary has sent. */
  readonly sent: readonly Traveler[];
  readonly doors: ReadonlyMap<string, Point>;
  readonly isWide: boolean;
}

export function Proposals({ banks, sent, doors, isWide }: ProposalsProps) {
  const { nodeOf } = useEnvironment();
  const { width, height, routes } = isWide ? WIDE : NARROW;
  const from = banks[0]!.id;
  const envelopes = banks.slice(1).map(({ id: to }, i) => {
    const letter = sent.find((one) => one.to === to);
    const isLie = nodeOf(from)?.lies?.some((lie) => lie.to === to && lie.topic === LIE.topic);
    const city = letter?.value ?? (isLie ? DRAFTS.lie : DRAFTS.truth);
    const progress = letter ? (letter.fate === "flying" ? letter.progress : 1) : 0;
    const [x, y, endX, endY] = routes[i]!;
    return { to, city, progress, x: x + (endX - x) * progress, y: y + (endY - y) * progress };
  });
  const [left, top] = [-width / 2, -height / 2];
  return (
    <>
      {envelopes.map(({ to, city, progress }) => (
        <Arrow
          key={to}
          from={doors.get(from)!}
          to={doors.get(to)!}
          gap={9}
          hue={hueOf(city)}
          isDashed={progress < 1}
        />
      ))}
      {envelopes.map(({ to, city, x, y }) => (
        <At key={to} x={x} y={y}>
          <Clickable
            subject={{ type: "lie", from, to, ...LIE }}
            x={left - 3}
            y={top - 3}
            width={width + 6}
            height={height + 6}
          >
            <g strokeWidth={2} style={{ fill: tint(hueOf(city), 0.3), stroke: color(hueOf(city)) }}>
              <rect x={left} y={top} width={width} height={height} rx={6} />
              <path
                d={`M${left + 3} ${top + 1} L${0.5 * left} 0 H${-0.5 * left} L${-left - 3} ${top + 1} Z`}
                style={{ fill: tint(hueOf(city), 0.1) }}
              />
            </g>
            <Text y={0.5 * top} text={isWide ? `to ${to}` : to} size={isWide ? 15 : 13} />
            <Text y={-0.5 * top} text={isWide ? `#1 ${city}` : city} size={isWide ? 18 : 13} />
          </Clickable>
        </At>
      ))}
    </>
  );
}
