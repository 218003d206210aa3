/** A what-if with a lost update, as a comic: two travelers book, and then there are two ways to undo Alice's booking. */
import { At, Bubble, Chip, color, EDGE, Emblem, Person } from "../kit/index.ts";
import { SCENERY, SURFACE, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Window } from "./parts/Bookings.tsx";

const SEATS = [0, 1, 2];
const PANELS = [
  { title: "1. Alice books\none of 3 seats", guests: ["c1"], hue: "gray" },
  { title: "2. Bob books\nanother", guests: ["c1", "c2"], hue: "gray" },
  { title: "3. Undo her trip with\n“set free seats to 3”", guests: [], hue: "bad" },
  { title: "Or undo it with\n“add 1 free seat”", guests: [undefined, "c2"], hue: "good" },
] as const;

function Airliner({ guests }: { readonly guests: readonly (string | undefined)[] }) {
  return (
    <g strokeWidth={2} style={{ stroke: EDGE }}>
      <path d="M-112 -12 L-118 -54 H-102 L-76 -22 Z" style={{ fill: color("blue") }} />
      <path
        d="M-116 -18 L-80 -28 H78 Q108 -24 118 10 Q116 30 86 30 H-74 Q-102 20 -116 -18 Z"
        style={{ fill: SURFACE }}
      />
      <path d="M86 -16 Q98 -14 104 -3 H86 Z" style={{ fill: SCENERY.water }} />
      <path d="M-20 23 H20 L-28 44 H-46 Z" style={{ fill: color("blue") }} />
      {SEATS.map((seat) => (
        <Window key={seat} guest={guests[seat]} x={48 * seat - 46} y={-2} />
      ))}
    </g>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [scale, size] = width > 500 ? [1.05, 18] : [0.62, 13];
  const [column, row] = [width / 2, height / 2];
  const person = 62 * scale;
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <path
        d={`M0 ${row} H${width} M${column} 0 V${height}`}
        strokeWidth={6}
        style={{ stroke: SURFACE }}
      />
      {PANELS.map(({ title, guests, hue }, i) => (
        <At key={title} x={(i % 2) * column} y={Math.floor(i / 2) * row}>
          <Text x={column / 2} y={1.8 * size} text={title} size={size} />
          <At x={column / 2} y={0.5 * row} scale={scale}>
            <Airliner guests={guests} />
          </At>
          <Chip
            x={0.7 * size}
            y={row - 1.6 * size}
            anchor="start"
            text={`${SEATS.filter((seat) => !guests[seat]).length} free`}
            hue={hue}
            size={size}
          />
          <At x={column - 0.6 * person} y={row - 0.6 * person}>
            {hue === "gray" && <Emblem name="cloud" size={0.9 * person} />}
            {hue !== "gray" && (
              <Person id="c2" size={person} mood={hue === "bad" ? "sad" : "happy"} />
            )}
            {hue !== "gray" && (
              <Bubble
                x={-0.45 * person}
                y={0.1 * person}
                side="left"
                text={hue === "bad" ? "My seat!" : "Phew."}
                hue={hue}
                size={size}
              />
            )}
          </At>
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Alice and Bob each book one of 3 seats. Undoing her booking with “set free seats to 3” frees his seat too, but “add 1 free seat” doesn’t.",
  Picture,
} satisfies Drawing<null>;
