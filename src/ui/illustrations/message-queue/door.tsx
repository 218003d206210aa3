/** A puzzle: the learner picks what a ticket's code is made of, so that a repeated job admits no one extra. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type Mood,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Door } from "./parts/Backdrops.tsx";
import { arrivalsOf, FIELDS, isFair, type Arrival, type Field } from "./parts/codes.ts";

/** The floors of the hall and of the street, and the sizes of things. */
const WIDE = { hall: 190, street: 368, font: 18, person: 104, zoom: 1, button: 48 };
const NARROW = { hall: 132, street: 262, font: 13, person: 66, zoom: 0.66, button: 42 };

const SEATS = [0.215, 0.58, 0.85];
/** Each person's look, and their place and remark if the door turns them away. */
const PEOPLE = {
  Ann: { look: 0, outside: 0, says: "" },
  Friend: { look: 6, outside: 0.3, says: "Worth a try!" },
  Dad: { look: 7, outside: 0.58, says: "Ann paid!" },
  Ben: { look: 1, outside: 0.85, says: "But I paid!" },
};
const STUB = "M-44 -22 H44 v15 a7 7 0 0 0 0 14 v15 H-44 v-15 a7 7 0 0 0 0 -14 Z";

interface HolderProps {
  readonly arrival: Arrival;
  readonly mood: Mood;
  /** How far the person leans, in degrees. */
  readonly lean: number;
  readonly isWide: boolean;
}

/** Draws someone who stands on y = 0 and holds up a ticket. */
function Holder({ arrival: { name, code, isInside }, mood, lean, isWide }: HolderProps) {
  const { person, font } = isWide ? WIDE : NARROW;
  const hue = isInside ? "orange" : "bad";
  const lines = [code.slice(0, 2), code.slice(2)].map((line) => line.join(" ")).filter(Boolean);
  return (
    <>
      <At y={isWide ? -36 : -38} rotate={lean}>
        <Person id={name} look={PEOPLE[name].look} y={-person / 2} size={person} mood={mood} />
      </At>
      <Text
        y={-9}
        text={isInside || !isWide ? name : `${name}: code used`}
        size={isWide ? 16 : 13}
      />
      <At y={isWide ? -42 : -35}>
        <path
          d={STUB}
          transform={isWide ? undefined : "scale(0.76 0.75)"}
          strokeWidth={2}
          style={{ fill: tint(hue, 0.3), stroke: color(hue) }}
        />
        <Text text={lines.join("\n") || "blank"} size={Math.min(font, 17)} weight={800} />
      </At>
    </>
  );
}

/** Draws a theater seat that stands on y = 0. */
function Seat() {
  return (
    <g strokeWidth={2.5} style={{ fill: color("purple"), stroke: EDGE }}>
      <rect x={-58} y={-116} width={116} height={116} rx={26} />
      <rect x={-72} y={-48} width={22} height={48} rx={10} />
      <rect x={50} y={-48} width={22} height={48} rx={10} />
    </g>
  );
}

function Checkbox({ isOn, size }: { readonly isOn: boolean; readonly size: number }) {
  return (
    <At scale={size / 24}>
      <path
        d="M-12 -12 h24 v24 h-24 Z"
        strokeWidth={2}
        style={{ fill: isOn ? color("blue") : SURFACE, stroke: EDGE }}
      />
      {isOn && (
        <path d="M-6 0 l4 5 l8 -10" strokeWidth={3} style={{ fill: "none", stroke: SURFACE }} />
      )}
    </At>
  );
}

function verdictOf(arrivals: readonly Arrival[]): string {
  if (isFair(arrivals)) return "Idempotent! One per seat.";
  return arrivals[1]!.isInside ? "Two people, one seat!" : "A paid seat is empty!";
}

function Picture({ width, height }: PictureProps<null>) {
  const [chosen, setChosen] = useState<readonly Field[]>(["Time sent"]);
  const isWide = width > 500;
  const { hall, street, font, person, zoom, button } = isWide ? WIDE : NARROW;
  const arrivals = arrivalsOf(chosen);
  const [isSolved, isShared] = [isFair(arrivals), arrivals[1]!.isInside];
  const pitch = width / FIELDS.length;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <rect width={width} height={hall} rx={10} style={{ fill: SCENERY.velvet }} />
      <Scenery y={hall} width={width} height={street - hall} fill={SCENERY.night} />
      {[hall, street].map((y) => (
        <rect key={y} y={y - 20} width={width} height={20} style={{ fill: SCENERY.stone }} />
      ))}
      <At x={0.09 * width} y={hall}>
        <Door width={0.12 * width} height={street - hall - 20} />
      </At>
      <Cheer when={isSolved} />
      <ExampleTag x={width - 8} y={font} anchor="end" size={13} />
      <g aria-live="polite">
        <Chip
          x={8}
          y={font + 2}
          anchor="start"
          text={verdictOf(arrivals)}
          hue={isSolved ? "good" : "bad"}
          look="solid"
          size={font}
        />
      </g>
      {isShared && (
        <Chip
          x={0.57 * width}
          y={(hall + street - 20) / 2}
          text={
            "The duplicate got a new code, so it got in.\nFind a code that stops only the duplicate."
          }
          hue="warning"
          size={font}
        />
      )}
      {SEATS.map((share) => (
        <At key={share} x={share * width} y={hall - 20} scale={zoom}>
          <Seat />
        </At>
      ))}
      {arrivals.map((arrival) => {
        const { name, seat, isInside } = arrival;
        const side = isShared && seat === 0 ? (name === "Ann" ? 1 : -1) : 0;
        const x = isInside
          ? SEATS[seat]! * width + side * (isWide ? 52 : 38)
          : PEOPLE[name].outside * width;
        const mood = !isInside ? "sad" : side > 0 ? "worried" : "happy";
        return (
          <At key={name} x={x} y={isInside ? hall : street}>
            <Holder arrival={arrival} mood={mood} lean={side ? 14 : 0} isWide={isWide} />
            {!isInside && isWide && <Bubble y={-person - 36} text={PEOPLE[name].says} size={16} />}
            {!isInside && !isWide && <Chip y={-person - 49} text="Code used" hue="bad" size={13} />}
          </At>
        );
      })}
      <Text
        x={width / 2}
        y={street + 0.8 * font}
        text="Print in each code (check any):"
        size={font}
      />
      {FIELDS.map((field, i) => {
        const isOn = chosen.includes(field);
        const next = isOn ? chosen.filter((one) => one !== field) : [...chosen, field];
        return (
          <At key={field} x={pitch * (i + 0.5)} y={height - button / 2 - 4}>
            <Button
              label={`${isOn ? "Remove" : "Add"} ${field}`}
              width={pitch - 10}
              height={button}
              onPress={() => setChosen(next)}
            >
              <At x={1.5 * font - pitch / 2}>
                <Checkbox isOn={isOn} size={1.3 * font} />
              </At>
              <Text x={0.8 * font} text={field} size={font + 1} />
            </Button>
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "The door accepts each ticket code once. Ann has a ticket, and her friend has its duplicate. Ann’s second order is for Dad, and Ben’s first order is for himself. Buttons choose what the code includes.",
  Picture,
} satisfies Drawing<null>;
