/** Three lots of 100 bikes, in which the stolen ones are red. The learner sets the attacker's hash power. */
import { useState } from "react";
import type { Risks } from "../../../protocols/nakamoto/close-ups.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";

/** Returns the outlines of the bikes from `first` up to `end`, in a lot that's `columns` bikes wide. A bike takes 18 by 13 units. */
const bikesOf = (first: number, end: number, columns: number): string =>
  Array.from({ length: end - first }, (_, k) => {
    const x = 18 * ((first + k) % columns) + 1.5;
    const y = 13 * Math.floor((first + k) / columns) + 8.5;
    return `M${x} ${y} a3 3 0 1 0 0 -0.1 m9 0 a3 3 0 1 0 0 -0.1 m-6 0 l3 -5 h4.5 l1.5 5 m-1.5 -5 v-1.5 h2`;
  }).join(" ");

const COLUMNS = 20;

function remarkAt(share: number): string {
  if (share >= 50) return "Wait all you like!";
  return share > 20 ? "I like these odds." : "Please don’t wait.";
}

const wordsOf = (percent: number): string =>
  `${percent < 0.5 ? percent.toFixed(2) : Math.round(percent)}% stolen`;

function Picture({ facts: { rows }, width, height }: PictureProps<Risks>) {
  const [share, setShare] = useState(30);
  const { risks } = rows.find((row) => row.share === share)!;
  const shares = rows.map((row) => row.share);
  const isWide = width > 500;
  const [scale, font, body] = isWide ? [1.4, 19, 80] : [0.64, 13, 56];
  const street = 0.75 * height;
  const pitch = (street - 12) / risks.length;
  const lot = width - 18 * COLUMNS * scale - (isWide ? 22 : 14);
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sand} />
      {risks.map(({ confirmations, percent }, i) => (
        <At key={confirmations} y={8 + pitch * (i + 0.5)}>
          <Panel x={6} y={3 - pitch / 2} width={width - 12} height={pitch - 6} />
          <Text
            x={lot / 2 + 3}
            y={-font}
            text={`${confirmations} confirmation${confirmations > 1 ? "s" : ""}`}
            size={font}
          />
          <Chip
            x={lot / 2 + 3}
            y={0.8 * font}
            text={wordsOf(percent)}
            hue={percent < 0.5 ? "good" : "bad"}
            size={font}
          />
          <g transform={`translate(${lot} ${-33 * scale}) scale(${scale})`} fill="none">
            <path
              d={bikesOf(0, Math.round(percent), COLUMNS)}
              strokeWidth={1.8}
              style={{ stroke: color("bad") }}
            />
            <path
              d={bikesOf(Math.round(percent), 100, COLUMNS)}
              strokeWidth={1}
              style={{ stroke: tint("gray", 0.55) }}
            />
          </g>
        </At>
      ))}
      <Person
        id="mallory"
        x={14 + body / 2}
        y={0.87 * height}
        size={body}
        mood={share > 20 ? "happy" : "worried"}
      />
      {isWide && (
        <Bubble x={16 + body} y={0.85 * height} side="right" text={remarkAt(share)} size={17} />
      )}
      <Text
        x={(isWide ? 0.64 : 0.5) * width}
        y={0.82 * height}
        text={`Mallory’s hash power: ${share}%`}
        size={font}
      />
      <Thumb
        dial={createDial("Mallory’s hash power", shares, [share, setShare], (one) => `${one}%`)}
        at={(one) => [width * ((isWide ? 0.64 : 0.5) + (one - 30) / 100), 0.92 * height]}
      />
      <ExampleTag x={width - 8} y={height - 20} anchor="end" size={13} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.rows
      .map(
        ({ share, risks }) =>
          `With ${share}% of the hash power: ${risks.map(({ confirmations, percent }) => `${wordsOf(percent)} at ${confirmations}`).join(", ")}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Risks>;
