/** The final challenge's controls: a bar for the TTL, a sign for each rule, and the route that a write will take. */
import type { Cafeteria } from "../../../../protocols/caching/cafeteria.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Clickable,
  color,
  Emblem,
  Handle,
  Panel,
  SURFACE,
  Text,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";

/** Each rule's short name and emblem, which match its option in final-challenge.md. */
const SIGNS = {
  "cache-aside": ["Cache-aside", "wastebasket"],
  "write-through": ["Write-through", "cook"],
  "write-back": ["Write-back", "hourglass-not-done"],
  query: ["Just query", "running-shoe"],
  lease: ["Leases", "ticket"],
} as const;

/** Draws the TTL as a bar that the learner can stretch. The origin is its label's left end. */
export function TtlBar({ width, size }: { readonly width: number; readonly size: number }) {
  const dial = useEnvironment().dialFor("set ttl");
  if (!dial) return null;
  const start = 5 * size;
  const xOf = (ttl: number) =>
    start + ((width - start) * (dial.stops.indexOf(ttl) + 1)) / dial.stops.length;
  return (
    <>
      <Text anchor="start" text={`TTL ${dial.format(dial.value)}`} size={size} />
      <path d={`M${start} 0 H${width}`} strokeWidth={10} style={{ stroke: SURFACE }} />
      <path
        d={`M${start} 0 H${xOf(dial.value)}`}
        strokeWidth={10}
        style={{ stroke: color("orange") }}
      />
      <Handle setting="set ttl" at={(ttl) => [xOf(ttl), 0]} isBare />
    </>
  );
}

type Plan = Pick<Cafeteria, "policy" | "onMiss">;

/** Draws a sign for each unlocked rule, at the two sides of the floor. */
export function Signs({
  facts,
  width,
  y,
}: {
  readonly facts: Plan;
  readonly width: number;
  readonly y: number;
}) {
  const { actionOn } = useEnvironment();
  const isWide = width > 500;
  const [half, tall, size] = isWide ? [96, 70, 17] : [48, 50, 13];
  const signs = [
    { label: "miss", title: "On a miss", rule: facts.onMiss, x: half + size - 6 },
    { label: "policy", title: "On a write", rule: facts.policy, x: width - half - size + 6 },
  ].filter(({ label }) => actionOn({ type: "choice", label }));
  const area = { x: -half, y: -tall / 2, width: 2 * half, height: tall };
  return signs.map(({ label, title, rule, x }) => (
    <At key={label} x={x} y={y}>
      <Panel {...area} />
      <Clickable subject={{ type: "choice", label }} {...area}>
        {isWide && <Emblem name={SIGNS[rule][1]} x={34 - half} size={46} />}
        <At x={isWide ? 28 : 0}>
          <Text y={-0.7 * size} text={title} size={size} weight={500} />
          <Text y={0.7 * size} text={SIGNS[rule][0]} size={size} />
        </At>
      </Clickable>
    </At>
  ));
}

interface RulesProps {
  readonly facts: Plan;
  readonly width: number;
  /** The bottom right corner of the chalkboard, and the top of the web server that writes. */
  readonly corner: Point;
  readonly writer: Point;
}

/** Draws the signs on the floor, with a write's two steps between them. */
export function Rules({ facts, width, corner: [edge, floor], writer }: RulesProps) {
  const { policy } = facts;
  const size = width > 500 ? 17 : 13;
  const cache: Point = [0.75 * edge, floor + 4];
  const database: Point = [width - cache[0], floor + 4];
  const steps: readonly (readonly [Point, Point, string])[] =
    policy === "cache-aside"
      ? [
          [writer, database, "1. write"],
          [writer, cache, "2. delete"],
        ]
      : [
          [writer, cache, "1. write"],
          [
            [edge, 0.6 * floor],
            [width - edge, 0.6 * floor],
            policy === "write-back" ? "2. save\nlater" : "2. save\nnow",
          ],
        ];
  return (
    <>
      {steps.map(([from, to, text]) => {
        const [x, y] = along(from, to, from === writer ? 0.62 : 0.5);
        return (
          <g key={text}>
            <Arrow from={from} to={to} hue="purple" width={3.5} />
            <Chip
              x={x}
              y={from === writer ? y : y - 2 * size}
              text={text}
              hue="purple"
              size={size}
            />
          </g>
        );
      })}
      <Signs facts={facts} width={width} y={(floor + writer[1]) / 2 + 6} />
    </>
  );
}
