/** One customer's row under the Merkle tree. A phone has room only for the name. */
import {
  color,
  EDGE,
  Explained,
  Head,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  type Mood,
} from "../../kit/index.ts";

/** Each customer's look, in the order of the rows. No one else looks like Fay or Bob. */
export const LOOKS = [0, 6, 5, 3, 2, 4, 3, 7, 6, 0, 2, 7, 3, 5, 7, 0];

const STATES = {
  differs: { hue: "bad", meaning: "Differing row: A and B have different addresses" },
  fixed: { hue: "good", meaning: "Repaired row: it was out of date on one replica" },
  sent: { hue: "blue", meaning: "Extra row: sent only because it shares the leaf" },
} as const;
const BOTH_ADDRESSES = "Differing row: A’s address on top, and B’s below";

interface CustomerProps {
  readonly name: string;
  readonly index: number;
  readonly mood: Mood;
  /** The addresses to show. A second one takes the place of the face. */
  readonly cities: readonly string[];
  readonly state: keyof typeof STATES | null;
  readonly isWide: boolean;
}

/** Draws a card that hangs from the origin. */
export function Customer({ name, index, mood, cities, state, isWide }: CustomerProps) {
  const marked = state && STATES[state];
  const hasCity = cities.length > 0;
  const hasBoth = isWide && cities.length > 1;
  return (
    <>
      <Explained as={!hasBoth && marked !== null && marked.meaning}>
        <rect
          x={-20.5}
          width={41}
          height={isWide ? 70 : 21}
          rx={4}
          strokeWidth={marked ? 2.5 : 1.5}
          style={{
            fill: marked ? tint(marked.hue, 0.25) : SCENERY.paper,
            stroke: marked ? color(marked.hue) : EDGE,
          }}
        />
        {isWide && !hasBoth && (
          <Head
            look={LOOKS[index] ?? 0}
            mood={mood}
            y={hasCity ? 36 : 44}
            size={hasCity ? 23 : 28}
          />
        )}
      </Explained>
      <Text y={11} text={name} size={13} weight={800} />
      {isWide && cities.length === 1 && <Text y={59} text={cities[0]!} size={13} weight={500} />}
      {hasBoth && (
        <Explained as={BOTH_ADDRESSES}>
          {/* This matches the plate of a mismatched hash, which also has A's on top. */}
          <rect x={-20.5} y={24} width={41} height={46} rx={4} style={{ fill: shade("bad") }} />
          {cities.map((city, i) => (
            <Text key={i} y={37 + 21 * i} text={city} size={13} weight={500} fill={SURFACE} />
          ))}
        </Explained>
      )}
    </>
  );
}
