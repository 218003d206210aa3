/** The three ways that a night can end, above a calendar in which each square is 1% of the nights. */
import type { Probabilities } from "../../../protocols/two-generals/probabilities.ts";
import { At, Chip, color, SCENERY, tint, type Drawing, type PictureProps } from "../kit/index.ts";
import { Army, City, Tent } from "./parts/Armies.tsx";

const ENDS = [
  { end: "both", name: "Both attack", hue: "good", prop: <City flags={["cyan", "indigo"]} /> },
  { end: "alone", name: "One alone", hue: "bad", prop: <Army hue="indigo" hasFallen /> },
  { end: "nobody", name: "Neither", hue: "gray", prop: <Tent hue="cyan" /> },
] as const;

function Picture({ facts, width, height }: PictureProps<Probabilities>) {
  const [isTall, isNarrow] = [height > 250, width < 500];
  const rows = isTall ? 5 : isNarrow ? 4 : 2;
  const cell = ((width - 16) * rows) / 100;
  const top = height - rows * cell - 8;
  const size = isNarrow ? 13 : isTall ? 22 : 16;
  const ground = top - 3 * size - 4;
  const scale = Math.min(ground / 150, width / 620);
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.dawn }} />
      <rect
        y={ground - 14}
        width={width}
        height={height - ground + 14}
        style={{ fill: SCENERY.grass }}
      />
      {ENDS.map(({ end, name, hue, prop }, i) => (
        <At key={end} x={(width * (i + 0.5)) / ENDS.length} y={ground}>
          <At y={-4} scale={scale}>
            {prop}
          </At>
          <Chip
            y={1.5 * size}
            text={`${name}\n${facts[end]}%`}
            hue={hue}
            look="solid"
            size={size}
          />
        </At>
      ))}
      {Array.from({ length: 100 }, (_, i) => {
        const { hue } = ENDS[i + 0.5 < facts.both ? 0 : i + 0.5 < facts.both + facts.alone ? 1 : 2];
        return (
          <rect
            key={i}
            x={9 + cell * Math.floor(i / rows)}
            y={top + 3 + cell * (i % rows)}
            width={cell - 2}
            height={cell - 2}
            rx={cell / 6}
            style={{ fill: hue === "gray" ? tint(hue, 0.3) : color(hue) }}
          />
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [720, 190],
    [370, 330],
    [360, 170],
  ],
  describe: ({ facts }) => ENDS.map(({ end, name }) => `${name}: ${facts[end]}%.`).join(" "),
  Picture,
} satisfies Drawing<Probabilities>;
