/** Three merge rules side by side. The learner decides how many times the same copy arrives. */
import { useState } from "react";
import {
  At,
  Chip,
  Emblem,
  Envelope,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Room } from "./parts/Props.tsx";

/** Alice has added two likes at her replica, and Bob has added one at his. */
const [HERS, HIS] = [2, 1];
const RULES = [
  { name: "Keep the\nlarger total", likesAfter: () => Math.max(HERS, HIS) },
  { name: "Add the\ntotals", likesAfter: (copies: number) => HERS + copies * HIS },
  { name: "Larger in\neach entry", likesAfter: () => HERS + HIS },
];
const STOPS = [0, 1, 2, 3, 4];

interface TallyProps {
  readonly name: string;
  readonly likes: number;
  readonly isMerged: boolean;
}

function Tally({ name, likes, isMerged }: TallyProps) {
  const extra = likes - HERS - HIS;
  const hue = extra === 0 ? "good" : "bad";
  return (
    <>
      <Panel x={-57} y={0} width={114} height={168} hue={isMerged ? hue : undefined} />
      <Text y={24} text={name} size={15} />
      {Array.from({ length: likes }, (_, i) => (
        <Emblem
          key={i}
          name={i < HERS + HIS ? "red-heart" : "ghost"}
          x={34 * ((i % 3) - 1)}
          y={i < 3 ? 64 : 97}
          size={31}
        />
      ))}
      {isMerged && extra < 0 && <Emblem name="broken-heart" x={34} y={97} size={28} />}
      <Text y={126} text={`${likes} likes`} size={18} />
      {isMerged && (
        <Chip
          y={151}
          text={extra === 0 ? "correct" : extra < 0 ? "Bob’s is lost" : `${extra} too many`}
          hue={hue}
          look="solid"
          size={13}
        />
      )}
    </>
  );
}

function Picture({ width, height }: PictureProps<object>) {
  const [copies, setCopies] = useState(0);
  const scale = width > 500 ? 1.45 : 1;
  const xOf = (count: number) => width * (0.26 + 0.16 * count);
  const dial = createDial("Deliveries", STOPS, [copies, setCopies]);
  return (
    <>
      <Room width={width} height={height} floor={0.66 * height} />
      <g aria-live="polite">
        {RULES.map(({ name, likesAfter }, i) => (
          <At key={name} x={(width * (i + 0.5)) / 3} y={38} scale={scale}>
            <Tally
              name={name}
              likes={copies > 0 ? likesAfter(copies) : HERS}
              isMerged={copies > 0}
            />
          </At>
        ))}
      </g>
      <Text
        x={12}
        y={0.71 * height}
        anchor="start"
        text={`n2’s copy arrives ${copies === 1 ? "once" : `${copies} times`}`}
        size={14 * scale}
      />
      <ExampleTag x={width - 8} y={0.71 * height} anchor="end" size={13} />
      <Person id="c2" x={0.11 * width} y={0.87 * height} size={60 * scale} mood="happy" />
      {STOPS.slice(1).map((count) => (
        <At
          key={count}
          x={xOf(count)}
          y={0.83 * height}
          scale={scale}
          opacity={count <= copies ? 1 : 0.25}
        >
          <Envelope size={40} hue="orange" />
          <Emblem name="red-heart" size={18} />
        </At>
      ))}
      <Cheer when={copies > 1} />
      <Thumb dial={dial} at={(count) => [xOf(count), 0.94 * height]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "n1 has 2 likes, and n2’s copy has 1 more. Keeping the larger total loses it, and adding totals counts it on every delivery. Merging each entry gives 3.",
  Picture,
} satisfies Drawing<object>;
