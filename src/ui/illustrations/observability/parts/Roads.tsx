/** The shop as a road map. The slower a link is, the more its road winds. */
import type { Shop } from "../../../../protocols/observability/evidence.ts";
import {
  along,
  At,
  Bubble,
  color,
  EDGE,
  Emblem,
  Envelope,
  Handle,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { causeIn } from "./cause.ts";
import { lookOf } from "./workers.ts";

/** The latencies that an exercise offers, in simulated µs. */
const DELAYS = [40, 200, 500, 1_000, 2_000].map((ms) => ms * 1_000);

/** Each node's place across the map, and its row above (-1) or below (1) the middle. */
const SPOTS: Readonly<Record<string, Point>> = {
  c1: [0.06, 0],
  web: [0.33, 0],
  cart: [0.605, -1],
  db: [0.91, -1],
  pay: [0.605, 1],
  bank: [0.91, 1],
};

const SEGMENTS = 60;

/** Returns how far along its road a latency's handle is, from 0 to 1. */
const levelOf = (latency: number): number =>
  DELAYS.slice(1).filter((delay) => delay <= latency).length / (DELAYS.length - 1);

function describeLatency(latency: number, isForChild: boolean): string {
  if (!isForChild) return latency < 1e6 ? `${latency / 1e3} ms` : `${latency / 1e6} s`;
  if (latency <= DELAYS[0]!) return "fast";
  return latency < 2e6 ? "slower" : "slowest";
}

interface RoadsProps {
  readonly facts: Shop;
  readonly messages: readonly Traveler[];
  readonly width: number;
  readonly height: number;
}

export function Roads({ facts, messages, width, height }: RoadsProps) {
  const { roads = [], services } = facts;
  const { isForChild, nodeOf } = useEnvironment();
  const isWide = width > 500;
  const [size, body, swing, lift] = isWide ? [16, 64, 19, 36] : [13, 40, 10, 24];
  const at = (id: string): Point => [SPOTS[id]![0] * width, height * (0.5 + 0.255 * SPOTS[id]![1])];
  const blamed = causeIn(facts);
  const calm = nodeOf("ops")?.stateName === "alerting" ? "neutral" : "happy";
  const links = roads.map(({ from, to, latency }) => {
    // Two roads leave Web, so they start apart to keep their handles from touching.
    const fork = from === "web" ? 12 * SPOTS[to]![1] : 0;
    const a: Point = [at(from)[0], at(from)[1] + fork];
    const b = at(to);
    const length = Math.hypot(b[0] - a[0], b[1] - a[1]);
    const level = levelOf(latency);
    const [gap, inset] = [(0.42 * body) / length, (0.42 * body + 11) / length];
    const pointAt = (t: number): Point => {
      const [x, y] = along(a, b, gap + (1 - 2 * gap) * t);
      return [x, y + swing * Math.sqrt(level) * Math.sin(2 * Math.PI * t * (1 + 2 * level))];
    };
    const handleAt = (delay: number) => along(a, b, inset + (1 - 2 * inset) * levelOf(delay));
    return { from, to, latency, level, pointAt, handleAt, middle: along(a, b, 0.5) };
  });
  return (
    <>
      {links.map(({ from, to, latency, level, pointAt, middle: [x, y] }) => {
        const points = Array.from({ length: SEGMENTS + 1 }, (_, i) => pointAt(i / SEGMENTS)).join(
          " ",
        );
        const side = SPOTS[to]![1] || 1;
        const isSloped = from === "web";
        return (
          <g key={to} fill="none" strokeLinejoin="round" strokeLinecap="round">
            <polyline points={points} strokeWidth={0.6 * size + 2} style={{ stroke: EDGE }} />
            <polyline
              points={points}
              strokeWidth={0.6 * size - 1}
              style={{ stroke: level > 0 ? color("orange") : tint("gray", 0.25) }}
            />
            <Text
              x={x - (isSloped ? 10 : 0)}
              y={y + side * (lift + (isSloped ? 2 : 0))}
              text={describeLatency(latency, isForChild)}
              hue={level > 0 ? "orange" : "gray"}
              size={size}
            />
          </g>
        );
      })}
      {Object.entries(SPOTS).map(([id, [, row]]) => {
        const emblem = services.find((one) => one.id === id)?.emblem;
        return (
          <At key={id} x={at(id)[0]} y={at(id)[1]}>
            {id === blamed && <circle r={0.55 * body} style={{ fill: SCENERY.sun }} />}
            <Person
              id={id}
              look={lookOf(id)}
              shirt={emblem ? "blue" : undefined}
              mood={id === blamed ? "sad" : emblem ? calm : undefined}
              size={body}
            />
            {emblem && isWide && <Emblem name={emblem} y={22} size={24} />}
            <Text y={(row || 1) * (body / 2 + 0.7 * size)} text={id} size={size} />
            {id === blamed && (
              <Bubble
                y={(row < 0 ? 0.5 : -0.5) * body}
                side={row < 0 ? "below" : "above"}
                shift={row === 0 ? -40 : 40}
                text="I was framed!"
                hue="indigo"
                size={size}
              />
            )}
          </At>
        );
      })}
      {links.map(({ from, to, pointAt, handleAt }) => (
        <g key={to}>
          {messages
            .filter(
              (one) =>
                one.fate === "flying" && [one.from, one.to].every((id) => id === from || id === to),
            )
            .map((one) => {
              const [x, y] = pointAt(one.to === to ? one.progress : 1 - one.progress);
              return <Envelope key={one.id} x={x} y={y} hue="blue" size={1.5 * size} />;
            })}
          <Handle setting={`latency ${from}>${to}`} stops={DELAYS} at={handleAt} isBare />
        </g>
      ))}
    </>
  );
}
