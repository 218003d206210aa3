import { Arrow, Chip, Person, Text } from "../../kit/index.ts";

/** These match the network delay and Alice's check in the second round of final-challenge.md. */
const [DELAY, MAX_DELAYS] = [0.02, 5];

interface WriteTripProps {
  readonly chain: readonly string[];
  readonly width: number;
  readonly y: number;
}

/** Draws the path of Alice's write, down the chain and back to her. */
export function WriteTrip({ chain, width, y }: WriteTripProps) {
  const isWide = width > 500;
  const [person, size, margin] = isWide ? [76, 18, 80] : [46, 13, 34];
  const xOf = (i: number) => margin + (i * (width - 2 * margin)) / chain.length;
  const delays = chain.length + 1;
  const isFast = delays <= MAX_DELAYS;
  const hue = isFast ? "good" : "bad";
  return (
    <>
      <Text
        x={width / 2}
        y={y - 0.55 * person}
        text={`c1’s write: ${delays} delays, or ${(delays * DELAY).toFixed(2)} s`}
        size={size}
        hue={hue}
      />
      {chain.map((id, i) => (
        <g key={id}>
          <Arrow from={[xOf(i), y]} to={[xOf(i + 1), y]} gap={0.36 * person} hue={hue} width={3} />
          <Chip x={xOf(i + 1)} y={y} text={id} size={size + 4} width={0.55 * person} />
        </g>
      ))}
      <Arrow
        from={[xOf(chain.length), y + 0.3 * person]}
        to={[margin + 0.45 * person, y + 0.4 * person]}
        bend={0.45 * person}
        hue={hue}
        width={3}
        label="done"
      />
      <Person id="c1" x={margin} y={y} size={person} mood={isFast ? "happy" : "sad"} />
    </>
  );
}
