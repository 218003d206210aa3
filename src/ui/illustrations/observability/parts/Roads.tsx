/** The shop's five calls, each with a bar whose length shows its latency. */
import type { Shop } from "../../../../protocols/observability/evidence.ts";
import {
  At,
  Bubble,
  EDGE,
  Emblem,
  FAINT,
  Handle,
  Head,
  Link,
  SCENERY,
  Text,
  useEnvironment,
  type Mood,
  type Traveler,
} from "../../kit/index.ts";
import { causeIn } from "./cause.ts";
import { lookOf } from "./workers.ts";

/** The latencies that an exercise offers, in simulated µs. */
const DELAYS = [40, 100, 200, 300, 500, 700, 1_000, 1_500, 2_000, 3_000].map((ms) => ms * 1_000);

function describeLatency(latency: number, isForChild: boolean): string {
  if (!isForChild) return latency < 1e6 ? `${latency / 1e3} ms` : `${latency / 1e6} s`;
  if (latency <= DELAYS[0]!) return "fast";
  return latency < 2e6 ? "slower" : "much slower";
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
  const [left, right, size] = isWide ? [150, 180, 16] : [102, 112, 13];
  const row = (height - 6) / roads.length;
  const face = 0.68 * row;
  // A square root leaves room for the short latencies.
  const endOf = (latency: number): number =>
    left + 42 + (width - left - right - 42) * Math.sqrt(Math.min(1, latency / DELAYS.at(-1)!));
  const blamed = causeIn(facts);
  const isAlerting = nodeOf("ops")?.stateName === "alerting";
  const moodOf = (id: string): Mood => (id === blamed ? "sad" : isAlerting ? "neutral" : "happy");
  const flying = messages.filter(({ fate }) => fate === "flying");
  return roads.map(({ from, to, latency }, i) => {
    const end = endOf(latency);
    return (
      <At key={to} y={4 + row * (i + 0.5)}>
        <Text x={left - face - 10} text={from} anchor="end" size={size} />
        <Head
          id={from}
          look={lookOf(from)}
          x={left - face / 2 - 5}
          size={face}
          mood={moodOf(from)}
        />
        <path d={`M${left} 0 H${width - right}`} strokeWidth={5} style={{ stroke: FAINT }} />
        <rect
          x={left}
          y={-0.32 * row}
          width={end - left}
          height={0.64 * row}
          rx={4}
          style={{ fill: SCENERY.stone, stroke: EDGE }}
        />
        <Text x={(left + end) / 2 - 5} text={describeLatency(latency, isForChild)} size={size} />
        <Link
          a={from}
          b={to}
          from={[left, 0.32 * row]}
          to={[width - right, 0.32 * row]}
          messages={flying}
          hasLabel={false}
          isBare
        />
        <At x={width - right + 16}>
          <Head id={to} look={lookOf(to)} x={face / 2} size={face} mood={moodOf(to)} />
          {isWide && (
            <Emblem name={services.find(({ id }) => id === to)!.emblem} x={face + 18} size={26} />
          )}
          <Text x={face + (isWide ? 36 : 4)} text={to} anchor="start" size={size} />
        </At>
        {to === blamed && end < width - right - (isWide ? 140 : 80) && (
          <Bubble
            x={width - right + 12}
            side="left"
            text={isWide ? "I was framed!" : "Not me!"}
            hue="indigo"
            size={size}
          />
        )}
        <Handle
          setting={`latency ${from}>${to}`}
          stops={DELAYS}
          at={(delay) => [endOf(delay), 0]}
          isBare
        />
      </At>
    );
  });
}
