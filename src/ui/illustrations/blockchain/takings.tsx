/** The shop and its customer at the two ends of the street, each with the coins that they ended up with. */
import type { Takings } from "../../../protocols/nakamoto/close-ups.ts";
import {
  At,
  Chip,
  Emblem,
  Person,
  SCENERY,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Storefront } from "./parts/Props.tsx";

/** Each pile has room for this many coins. The count above it is always exact. */
const [COLUMNS, ROWS] = [6, 4];

function Picture({ facts: { sold, lost }, width, height }: PictureProps<Takings>) {
  const scale = width > 500 ? 1.1 : 0.6;
  const [floor, coin] = [height - 16, 30 * scale * (width > 500 ? 1 : 0.9)];
  const sides = [
    { count: sold - lost, edge: 0, way: 1, text: `shop keeps ${sold - lost}`, hue: "good" },
    {
      count: lost,
      edge: width,
      way: -1,
      text: `mallory steals ${lost}${lost > 0 ? ` (${Math.round((100 * lost) / sold)}%)` : ""}`,
      hue: lost > 0 ? "bad" : "gray",
    },
  ] as const;
  return (
    <g>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <rect y={floor - 14} width={width} height={30} rx={12} style={{ fill: SCENERY.sand }} />
      <At x={68 * scale} y={floor}>
        <Storefront scale={scale} />
        <Person
          id="shop"
          look={3}
          y={-36 * scale}
          size={50 * scale}
          mood={4 * lost > sold ? "sad" : "happy"}
        />
      </At>
      <Person
        id="mallory"
        x={width - 68 * scale}
        y={floor - 38 * scale}
        size={76 * scale}
        mood={4 * lost > sold ? "happy" : "neutral"}
      />
      {sides.map(({ count, edge, way, ...label }) => (
        <g key={way}>
          <Chip {...label} x={edge + (way * width) / 4} y={20} size={scale < 1 ? 13 : 17} />
          {Array.from({ length: Math.min(count, COLUMNS * ROWS) }, (_, i) => (
            <Emblem
              key={i}
              name="coin"
              x={edge + way * (146 * scale + coin * (i % COLUMNS))}
              y={floor - coin * (0.5 + Math.floor(i / COLUMNS))}
              size={coin}
            />
          ))}
        </g>
      ))}
    </g>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) => `The shop lost the coin in ${facts.lost} of ${facts.sold} sales.`,
  Picture,
} satisfies Drawing<Takings>;
