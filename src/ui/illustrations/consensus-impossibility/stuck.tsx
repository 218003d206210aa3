/** The trips that are still undecided after each round, as shrinking piles of worried hikers. */
import type { Stuck } from "../../../protocols/consensus-impossibility/metrics.ts";
import {
  At,
  Chip,
  Emblem,
  Explained,
  Head,
  Panel,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { Coin } from "./parts/Places.tsx";

/** The percentage that one face stands for. */
const FACE = 5;

function Picture({ facts: { percents }, width, height }: PictureProps<Stuck>) {
  const [scale, font] = width > 500 ? [1, 17] : [0.6, 13];
  const shown = width > 500 ? percents : percents.slice(0, 8);
  const [pitch, floor, row] = [(width - 24) / shown.length, height - 62, 0.071 * height];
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
        <Chip y={48 * scale + 14} text="1 flip in 4 is a match" hue="warning" size={font} />
      </At>
      {shown.map((percent, i) => {
        const faces = Math.round(percent / FACE);
        return (
          <At key={i} x={12 + pitch * (i + 0.5)} y={floor}>
            <Panel
              x={-0.45 * pitch}
              y={-row * Math.ceil(faces / 2) - 2}
              width={0.9 * pitch}
              height={row * Math.ceil(faces / 2) + 4}
              hue="blue"
            />
            {Array.from({ length: faces }, (_, k) => (
              <Explained key={k} as="Worried face: 5% of the trips, still undecided">
                <Head
                  id={`n${1 + ((i + k) % 3)}`}
                  mood="worried"
                  x={0.38 * pitch * ((k % 2) - 0.5)}
                  y={-row * (Math.floor(k / 2) + 0.5)}
                  size={0.32 * pitch}
                />
              </Explained>
            ))}
            <Text y={-row * Math.ceil(faces / 2) - 14} text={`${percent}%`} size={font} />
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
