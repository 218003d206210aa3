/** How many of 100 keys move, on average, when a server joins a cluster of any size. */
import { useState } from "react";
import {
  At,
  Chip,
  color,
  ExampleTag,
  FAINT,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Portrait } from "./parts/Portrait.tsx";
import { Wall } from "./parts/Props.tsx";

const CLUSTERS = [1, 3, 4, 9, 19, 49, 99];
const KEYS = Array.from({ length: 100 }, (_, i) => i);

function Picture({ width, height }: PictureProps<null>) {
  const [servers, setServers] = useState(9);
  const [font, pitch] = width > 500 ? [20, 25] : [13, 16];
  const ways = [
    { name: "Hash mod N", shares: servers },
    { name: "Hash ring", shares: 1 },
  ];
  return (
    <>
      <Wall width={width} height={height} />
      <ExampleTag x={width / 2} y={16} size={13} />
      {ways.map(({ name, shares }, side) => {
        const moved = (KEYS.length * shares) / (servers + 1);
        return (
          <At key={name} x={width * (0.26 + 0.48 * side)} y={0.16 * height}>
            <At x={-4 * pitch}>
              <Portrait server={1} size={2 * font} mood={moved > 50 ? "sad" : "happy"} />
            </At>
            <Text x={pitch} text={name} size={1.2 * font} />
            {KEYS.map((i) => (
              <circle
                key={i}
                cx={pitch * ((i % 10) - 4.5)}
                cy={pitch * (10.7 - Math.floor(i / 10))}
                r={0.42 * pitch}
                style={{ fill: i < moved ? color("orange") : SURFACE, stroke: FAINT }}
              />
            ))}
            <Chip
              y={12.2 * pitch}
              text={`${shares}/${servers + 1} of the keys move`}
              hue="orange"
              size={font}
            />
          </At>
        );
      })}
      <Text
        x={20}
        y={height - 26}
        anchor="start"
        text={`${servers} → ${servers + 1} servers`}
        size={font}
      />
      <Thumb
        at={(value) => [width * (0.44 + 0.08 * CLUSTERS.indexOf(value)), height - 26]}
        dial={createDial("Servers", CLUSTERS, [servers, setServers])}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Going from 99 servers to 100, hash mod N moves about 99% of the keys, and the ring moves about 1%.",
  Picture,
} satisfies Drawing<null>;
