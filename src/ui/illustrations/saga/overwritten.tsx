/**
 * This comic shows the flight's bookings and its compensation in this run. The simulation has no compensation that restores
 * an old value, so the last panel is marked as an example.
 */
import type { SeatChange } from "../../../protocols/saga/lost-update.ts";
import { At, Bubble, Chip, ExampleTag, color, EDGE, Person } from "../kit/index.ts";
import { SCENERY, Scenery, SURFACE, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Window } from "./parts/Bookings.tsx";

const SEATS = [0, 1, 2];

type Changes = readonly SeatChange[];

interface ComicPanel {
  readonly title: string;
  readonly guests: readonly (string | undefined)[];
  readonly hue: "gray" | "good" | "bad";
  /** This traveler's booking is at stake when the other one is undone. */
  readonly bystander: string | undefined;
}

/** Returns a panel for each change. If the first booking was undone after a second one, it adds the lost update. */
function panelsOf(changes: Changes): ComicPanel[] {
  const panels = changes.map(({ traveler, isUndo, seats }, i): ComicPanel => ({
    title: `${i + 1}. ${isUndo ? `Undo ${traveler}’s seat\nwith “subtract 1”` : `${traveler} books a seat`}`,
    guests: seats.map((seat) => seat?.guest),
    hue: isUndo ? "good" : "gray",
    bystander: isUndo ? seats[1]?.guest : undefined,
  }));
  const bystander = panels.at(-1)?.bystander;
  if (!bystander) return panels;
  return [...panels, { title: "Or “set it back to 0”", guests: [], hue: "bad", bystander }];
}

const countIn = (guests: ComicPanel["guests"]): string => `${guests.filter(Boolean).length} booked`;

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

function Picture({ facts, width, height }: PictureProps<Changes>) {
  const [scale, size] = width > 500 ? [1.05, 18] : [0.62, 13];
  const [column, row] = [width / 2, height / 2];
  const person = 62 * scale;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <path
        d={`M0 ${row} H${width} M${column} 0 V${height}`}
        strokeWidth={6}
        style={{ stroke: SURFACE }}
      />
      {panelsOf(facts).map(({ title, guests, hue, bystander }, i) => (
        <At key={title} x={(i % 2) * column} y={Math.floor(i / 2) * row}>
          {hue === "bad" && (
            <>
              <rect
                x={3}
                y={3}
                width={column - 6}
                height={row - 6}
                rx={8}
                strokeWidth={2}
                strokeDasharray="6 5"
                style={{ fill: SCENERY.paper, stroke: EDGE }}
              />
              <ExampleTag x={column / 2} y={2 * size + 15} size={13} />
            </>
          )}
          <Text x={column / 2} y={hue === "bad" ? size + 6 : 1.8 * size} text={title} size={size} />
          <At x={column / 2} y={0.53 * row} scale={scale}>
            <Airliner guests={guests} />
          </At>
          <Chip
            x={0.7 * size}
            y={row - 1.6 * size}
            anchor="start"
            text={countIn(guests)}
            hue={hue}
            size={size}
          />
          <At x={column - 0.6 * person} y={row - 0.6 * person}>
            {bystander && (
              <Person id={bystander} size={person} mood={hue === "bad" ? "sad" : "happy"} />
            )}
            {bystander && (
              <Bubble
                x={-0.45 * person}
                y={0.1 * person}
                side="left"
                text={hue === "bad" ? "Hey!" : "Phew."}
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
  describe: ({ facts }) =>
    panelsOf(facts)
      .map(
        ({ title, guests, hue }) =>
          `${hue === "bad" ? "The last panel is a made-up example. " : ""}${title}: ${countIn(guests)}.`,
      )
      .join(" ") || "No one has booked a seat yet.",
  Picture,
} satisfies Drawing<Changes>;
