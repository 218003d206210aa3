/** The messages of each round of OM(2), as piles of envelopes. */
import type { Cost } from "../../../protocols/byzantine-generals/close-ups.ts";
import {
  At,
  Envelope,
  ExampleTag,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Officer } from "./parts/Props.tsx";

const NAMES = ["Orders", "Reports", "Reports about reports"];
const MOODS = ["happy", "neutral", "worried"] as const;
/** Each pile's center, as a fraction of the width, and its number of columns. */
const PILES = [
  [0.13, 3],
  [0.38, 5],
  [0.75, 10],
] as const;

const sumOf = ({ rounds }: Cost): string =>
  `${rounds.join(" + ")} = ${rounds.reduce((a, b) => a + b)} messages`;

function Picture({ facts, width, height }: PictureProps<Cost>) {
  const [size, font] = width > 500 ? [27, 17] : [14, 13];
  const floor = height - 4.4 * font;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery
        y={floor - 16}
        width={width}
        height={height - floor + 16}
        rx={12}
        fill={SCENERY.grass}
      />
      <Text x={18} y={32} anchor="start" text={sumOf(facts)} size={1.25 * font} />
      {facts.rounds.map((count, i) => {
        const [x, columns] = PILES[i]!;
        const before = facts.rounds[i - 1];
        return (
          <At key={i} x={x * width} y={floor}>
            <Officer
              id="g1"
              hasHorns={false}
              mood={MOODS[i]!}
              y={-0.76 * size * Math.ceil(count / columns) - 1.3 * size}
              size={2.6 * size}
            />
            {Array.from({ length: count }, (_, k) => (
              <Envelope
                key={k}
                hue="orange"
                size={size}
                x={1.06 * size * ((k % columns) - (columns - 1) / 2)}
                y={-0.76 * size * (Math.floor(k / columns) + 0.5)}
              />
            ))}
            <Text
              y={1.3 * font}
              text={before ? `${before} × ${count / before} = ${count}` : String(count)}
              size={1.2 * font}
            />
            <Text y={2.9 * font} text={NAMES[i]!} size={font} />
          </At>
        );
      })}
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `${sumOf(facts)}.`,
  Picture,
} satisfies Drawing<Cost>;
