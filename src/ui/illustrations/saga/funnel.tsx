/** Each trip is a face, either above the service that refused it or at the beach. */
import type { Funnel } from "../../../protocols/saga/funnel.ts";
import {
  At,
  Chip,
  Emblem,
  Explained,
  Handle,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";
import { Land } from "./parts/Scenery.tsx";

/** The toy's highest failure rate, as a percentage, and how many trips it counts. */
const [MAX_RATE, TRIPS] = [40, 50];

function totalsOf({ stops, ruinedFraction }: Funnel) {
  const booked = stops.at(-1)?.booked ?? 0;
  const ruined = stops.reduce((sum, { refused }) => sum + refused, 0);
  const ended = booked + ruined;
  return {
    booked,
    summary: `${ruined} of ${ended} trips ruined`,
    isHalf: ended === TRIPS && ruinedFraction >= 0.44 && ruinedFraction <= 0.56,
  };
}

/** Returns the product that gives a trip's chance of passing every step. */
function oddsOf({ stops, failureRate }: Funnel): string {
  const yes = 100 - failureRate;
  const factors = stops.map(() => `${Number(yes.toFixed(1))}%`);
  return `${factors.join(" × ")} ≈ ${Math.round(100 * (yes / 100) ** stops.length)}%`;
}

interface CrowdProps {
  readonly count: number;
  readonly columns: number;
  readonly size: number;
  readonly emblem: string;
  /** This word follows the count. */
  readonly unit?: string;
}

/** Draws a pile of faces and its count, upward from the origin. */
function Crowd({ count, columns, size, emblem, unit }: CrowdProps) {
  return (
    <>
      {Array.from({ length: count }, (_, i) => (
        <Emblem
          key={i}
          name={emblem}
          x={size * ((i % columns) - (Math.min(count, columns) - 1) / 2)}
          y={-size * (Math.floor(i / columns) + 0.5)}
          size={size}
        />
      ))}
      <Text
        y={-size * Math.ceil(count / columns) - 12}
        text={unit ? `${count} ${unit}` : String(count)}
        size={unit ? 15 : 18}
        weight={800}
      />
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Funnel>) {
  const [size, face] = width > 500 ? [18, 23] : [13, 12.5];
  const column = width / (facts.stops.length + 2);
  const ground = (width > 500 ? 0.72 : 0.68) * height;
  const { booked, summary, isHalf } = totalsOf(facts);
  const xOf = (rate: number): number => 24 + ((width - 48) * rate) / MAX_RATE;
  return (
    <>
      <Land width={width} height={height} ground={ground} />
      <Chip
        x={width / 2}
        y={22}
        text={isHalf ? `★ ${summary}` : summary}
        hue={isHalf ? "good" : "ink"}
        look="solid"
        size={size + 2}
      />
      <Text
        x={width / 2}
        y={2 * size + 22}
        text="A trip’s chance of getting a yes at every step:"
        size={Math.max(13, size - 3)}
        weight={500}
      />
      <Text x={width / 2} y={3.3 * size + 22} text={oddsOf(facts)} size={size} weight={800} />
      {facts.stops.map(({ id, refused, refunded }, i) => (
        <At key={id} x={column * (i + 0.55)} y={ground}>
          <Booking index={i} guests={[]} scale={column / 185} />
          <Text y={13} text={id} size={size} />
          {refunded > 0 && (
            <Explained as="Compensations: bookings undone because a later step refused">
              <Chip
                y={size + 21}
                text={width > 500 ? `${refunded} undone` : `↩ ${refunded}`}
                hue="blue"
                look="solid"
                size={width > 500 ? 15 : 13}
              />
            </Explained>
          )}
          <At y={-0.6 * column}>
            <Crowd
              count={refused}
              columns={4}
              size={face}
              emblem="pouting-face"
              {...(width > 500 && { unit: "refused" })}
            />
          </At>
        </At>
      ))}
      <At x={width - column} y={ground}>
        <Emblem name="beach-with-umbrella" y={-0.3 * column} size={0.65 * column} />
        <Text y={13} text="On vacation" size={size} />
        <At y={-0.6 * column}>
          <Crowd count={booked} columns={8} size={face} emblem="slightly-smiling-face" />
        </At>
      </At>
      <Text
        x={width / 2}
        y={height - 46}
        text={`Each step refuses ${facts.failureRate}%`}
        size={size + 3}
        weight={800}
      />
      <Handle setting="set failures" at={(rate) => [xOf(rate), height - 18]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `${totalsOf(facts).summary}.`,
  Picture,
} satisfies Drawing<Funnel>;
