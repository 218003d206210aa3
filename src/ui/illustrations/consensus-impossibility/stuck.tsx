/** The trips that are still undecided after each round, as shrinking bars with a worried hiker on each. */
import type { Stuck } from "../../../protocols/consensus-impossibility/metrics.ts";
import {
  At,
  Chip,
  Emblem,
  Person,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { Coin } from "./parts/Places.tsx";

function Picture({ facts: { percents }, width, height }: PictureProps<Stuck>) {
  const [scale, font] = width > 500 ? [1, 17] : [0.6, 13];
  const shown = width > 500 ? percents : percents.slice(0, 8);
  const [pitch, floor, tallest] = [
    (width - 24) / shown.length,
    height - 62,
    height - 96 - 46 * scale,
  ];
  return (
    <g>
      <Backdrop width={width} height={height} horizon={0.3 * height} />
      <At x={0.68 * width} y={0.16 * height}>
        {[-2, -1, 0].map((k) => (
          <At key={k} x={60 * scale * k}>
            <Coin value={0} size={48 * scale} />
          </At>
        ))}
        <Emblem name="helicopter" x={110 * scale} size={96 * scale} />
        <Chip y={48 * scale + 14} text="Coins match 1 time in 4" hue="warning" size={font} />
      </At>
      {shown.map((percent, i) => {
        const top = (-tallest * percent) / 100;
        return (
          <At key={i} x={12 + pitch * (i + 0.5)} y={floor}>
            <rect
              x={-0.4 * pitch}
              y={top}
              width={0.8 * pitch}
              height={-top}
              rx={4}
              style={{ fill: tint("blue", 0.55) }}
            />
            <Person id={`n${1 + (i % 3)}`} mood="worried" y={top - 23 * scale} size={46 * scale} />
            <Text y={top - 46 * scale - 14} text={`${percent}%`} size={font} />
            <Chip y={18} text={String(i + 1)} size={font} width={0.7 * pitch} />
          </At>
        );
      })}
      <Text x={width / 2} y={height - 18} text="Rounds so far" size={font} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `Still stuck after each round: ${facts.percents.join("%, ")}%.`,
  Picture,
} satisfies Drawing<Stuck>;
