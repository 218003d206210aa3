/** How many of 100 keys move, on average, when a server joins a cluster of any size. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  ExampleTag,
  FAINT,
  SURFACE,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Portrait } from "./parts/Portrait.tsx";
import { Moved, Wall } from "./parts/Props.tsx";

const CLUSTERS = [1, 3, 4, 9, 19, 49, 99];
const KEYS = Array.from({ length: 100 }, (_, i) => i);

/** Draws a key that moves with the ring's badge for that, and one that stays as a quiet dot. */
function Key({
  size,
  moves,
  isWasted,
}: {
  readonly size: number;
  readonly moves: boolean;
  readonly isWasted: boolean;
}) {
  if (!moves) return <circle r={0.25 * size} style={{ fill: SURFACE, stroke: FAINT }} />;
  // The badge is drawn at the corner of a larger plate.
  const plate = 1.75 * size;
  return (
    <At x={-0.32 * plate} y={-0.32 * plate}>
      <Moved size={plate} isWasted={isWasted} />
    </At>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [servers, setServers] = useState(9);
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const [font, pitch] = isWide ? [20, 24] : [13, 16];
  // Only the new server's fair share of the keys has to move.
  const needed = KEYS.length / (servers + 1);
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
        const isSwamped = moved >= 50;
        return (
          <At key={name} x={width * (0.26 + 0.48 * side) + (isWide ? 48 : 0)} y={0.16 * height}>
            <At x={(isWide ? -7.1 : -4) * pitch} y={isWide ? 9.6 * pitch : 0}>
              <Portrait server={1} size={isWide ? 68 : 26} mood={isSwamped ? "sad" : "happy"} />
              {isWide && (
                <Bubble
                  y={-84}
                  text={isSwamped ? "Move all\nof those?" : "Is that\nall?"}
                  size={16}
                />
              )}
            </At>
            <Text x={isWide ? 0 : pitch} text={name} size={1.2 * font} />
            {moved > needed && !isForChild && (
              <Text
                x={isWide ? 0 : pitch}
                y={-1.4 * font}
                text="Red: wasted moves"
                hue="bad"
                size={isWide ? 16 : 13}
              />
            )}
            {KEYS.map((i) => (
              <At key={i} x={pitch * ((i % 10) - 4.5)} y={pitch * (10.7 - Math.floor(i / 10))}>
                <Key size={pitch} moves={i < moved} isWasted={i >= needed} />
              </At>
            ))}
            <Chip
              y={12.2 * pitch}
              text={`${shares}/${servers + 1} of the keys move`}
              hue={isSwamped ? "bad" : "good"}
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
