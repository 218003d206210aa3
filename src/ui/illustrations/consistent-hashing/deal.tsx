/** An example in which hash mod N deals twelve hashes to the chefs like cards. */
import { useState } from "react";
import {
  At,
  Chip,
  ExampleTag,
  hueOf,
  Panel,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Portrait } from "./parts/Portrait.tsx";
import { Moved, Wall } from "./parts/Props.tsx";

const HASHES = Array.from({ length: 12 }, (_, i) => i);
const BEFORE = 3;

function Picture({ width, height }: PictureProps<null>) {
  const [servers, setServers] = useState(BEFORE);
  const font = width > 500 ? 20 : 13;
  const xOf = (remainder: number) => width * (0.14 + 0.24 * remainder);
  return (
    <>
      <Wall width={width} height={height} />
      <ExampleTag x={8} y={height - 26} anchor="start" size={13} />
      {[0, 1, 2, 3].map((i) => (
        <At key={i} x={xOf(i)} y={0.15 * height} opacity={i < servers ? 1 : 0.25}>
          <Panel
            x={-0.115 * width}
            y={0.07 * height}
            width={0.23 * width}
            height={(servers > BEFORE ? 0.51 : 0.62) * height}
            hue={hueOf(i + 1)}
          />
          <Portrait
            server={i + 1}
            size={2.7 * font}
            mood={servers === BEFORE ? "happy" : "worried"}
          />
          <Text y={0.115 * height} text={`remainder ${i}`} size={font} weight={500} />
          <Chip x={-2.5 * font} text={`s${i + 1}`} hue={hueOf(i + 1)} look="solid" size={font} />
        </At>
      ))}
      {HASHES.map((hash) => (
        <At
          key={hash}
          x={xOf(hash % servers)}
          y={height * (0.38 + 0.128 * Math.floor(hash / servers))}
        >
          <Chip
            text={`${hash}`}
            width={4 * font}
            hue={hueOf((hash % BEFORE) + 1)}
            look="solid"
            size={1.5 * font}
          />
          {hash % servers !== hash % BEFORE && (
            <At x={1.3 * font}>
              <Moved size={2.6 * font} isWasted={hash % servers < BEFORE} />
            </At>
          )}
        </At>
      ))}
      <Text x={0.44 * width} y={height - 26} text={`hash mod ${servers}`} size={1.15 * font} />
      {servers > BEFORE && (
        <Text
          x={width / 2}
          y={0.795 * height - 4}
          text={`Only ${HASHES.filter((hash) => hash % servers === hash % BEFORE).length} of ${HASHES.length} stay put.`}
          size={1.15 * font}
          hue="bad"
        />
      )}
      <Thumb
        at={(value) => [xOf(value - 1), height - 26]}
        dial={createDial("Servers", [BEFORE, BEFORE + 1], [servers, setServers])}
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
    "An example. Of the hashes 0 to 11, only 0, 1, and 2 have the same remainder mod 3 and mod 4.",
  Picture,
} satisfies Drawing<null>;
