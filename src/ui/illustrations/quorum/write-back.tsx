/** A timeline of two reads. The learner chooses how many repairs the first one waits for. */
import { useState } from "react";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  hueOf,
  Panel,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Landmark, Postcard } from "./parts/City.tsx";

/** When each replica gets Oslo, as a fraction of the width. Only the order is to scale. */
const REPLICAS = [
  { id: "n1", from: 0.09 },
  { id: "n2", from: 0.44 },
  { id: "n3", from: 0.72 },
];
/** When Bob gets his answer and where the city fits, by the number of repairs that he waits for. */
const ANSWERS = [
  { at: 0.18, cityAt: 0.6, text: "1 copy: the address goes backward", hue: "bad" },
  { at: 0.47, cityAt: 0.82, text: "2 copies: every quorum finds Oslo!", hue: "good" },
  { at: 0.75, cityAt: 0.42, text: "3 copies: safe, but needlessly slow", hue: "warning" },
] as const;
/** How long after Bob's answer Carol reads. */
const LAG = 0.15;

interface BarProps {
  readonly city: string;
  readonly from: number;
  readonly to: number;
  readonly size: number;
}

function Bar({ city, from, to, size }: BarProps) {
  return (
    <>
      <rect
        x={from}
        y={-1.2 * size}
        width={to - from}
        height={2.4 * size}
        rx={8}
        style={{ fill: tint(hueOf(city), 0.3) }}
      />
      <Text x={from + 6} anchor="start" text={city} size={size} hue={hueOf(city)} />
    </>
  );
}

/** Draws the city where Carol's parcel ends up, and whoever gets it. */
function Delivery({ city }: { readonly city: string }) {
  const isHome = city === "Oslo";
  return (
    <>
      <Landmark city={city} y={8} size={96} />
      <Emblem name="package" x={-54} y={22} size={46} />
      {isHome ? (
        <Person id="c1" mood="happy" x={62} y={14} size={58} />
      ) : (
        <Emblem name="smiling-cat-with-heart-eyes" x={62} y={18} size={52} />
      )}
      <Bubble x={62} y={-16} text={isHome ? "It’s here!" : "For me?"} />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [repairs, setRepairs] = useState(0);
  const { at, cityAt, text, hue } = ANSWERS[repairs]!;
  const size = width > 500 ? 19 : 13;
  const rowY = (i: number) => height * (0.18 + 0.14 * i);
  const [feet, city] = [0.65 * height, repairs > 0 ? "Oslo" : "Rome"];
  const dial = createDial("Bob’s wait", [0, 1, 2], [repairs, setRepairs], (n) => `${n + 1} of 3`);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.paper }} />
      <rect y={0.53 * height} width={width} height={0.3 * height} style={{ fill: SCENERY.sky }} />
      <rect
        y={0.73 * height}
        width={width}
        height={0.27 * height}
        rx={12}
        style={{ fill: SCENERY.grass }}
      />
      {width > 500 && (
        <At key={repairs} x={cityAt * width} y={feet}>
          <Delivery city={city} />
        </At>
      )}
      <ExampleTag x={10} y={20} anchor="start" size={13} />
      <Arrow from={[0.6 * width, 20]} to={[width - 14, 20]} label="time" />
      {REPLICAS.map(({ id, from }, i) => (
        <At key={id} y={rowY(i)}>
          <Text x={0.045 * width} text={id} size={size + 4} />
          {i > 0 && <Bar city="Rome" from={0.09 * width} to={from * width} size={size} />}
          <Bar city="Oslo" from={from * width} to={width - 10} size={size} />
        </At>
      ))}
      {REPLICAS.slice(1).map(({ id, from }, i) => (
        <g key={id}>
          <Text x={from * width} y={rowY(0)} text="repair" size={size} weight={500} />
          <Arrow
            from={[from * width, rowY(0) + 0.7 * size]}
            to={[from * width, rowY(i + 1) - size]}
            hue="green"
            width={3}
          />
        </g>
      ))}
      <At x={(at + LAG) * width}>
        <Panel
          x={-1.7 * size}
          y={0.25 * height}
          width={3.4 * size}
          height={0.29 * height}
          hue="blue"
        />
        {[1, 2].map((i) => (
          <Postcard key={i} y={rowY(i)} size={2.7 * size} city={i <= repairs ? "Oslo" : "Rome"} />
        ))}
        <Person id="c3" y={feet} size={4 * size} mood={repairs > 0 ? "happy" : "sad"} />
        <Chip
          y={feet + 2.6 * size}
          text={width > 500 ? `c3: ${city}` : city}
          hue={hueOf(city)}
          size={14}
        />
      </At>
      <At x={at * width} y={feet}>
        <Person id="c2" size={4 * size} mood={repairs === 2 ? "asleep" : "happy"} />
        <Chip
          y={2.6 * size}
          text={width > 500 ? "c2: Oslo" : "Oslo"}
          hue={hueOf("Oslo")}
          size={14}
        />
      </At>
      <g aria-live="polite">
        <Chip x={width / 2} y={0.94 * height} text={text} hue={hue} look="solid" size={size + 1} />
      </g>
      <Cheer when={hue === "good"} />
      <Thumb dial={dial} at={(n) => [ANSWERS[n]!.at * width, 0.84 * height]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Only n1 has Oslo. Its repairs reach n2 and then n3. Carol reads those two right after Bob gets his answer.",
  Picture,
} satisfies Drawing<null>;
