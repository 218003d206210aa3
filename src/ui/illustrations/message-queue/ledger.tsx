/** A what-if: the learner picks when a worker records a job's ID, moves its crash, and sees what Ann pays. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import {
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { DESIGNS, outcomeOf, PRICE, STEPS, type Design } from "./parts/charges.ts";
import { Robot } from "./parts/Staff.tsx";

/** Where the first worker's steps start, the two floors, and the sizes of things. */
const WIDE = { left: 130, upper: 150, lower: 372, font: 18, zoom: 1.15, button: 48 };
const NARROW = { left: 68, upper: 110, lower: 272, font: 13, zoom: 0.7, button: 40 };

const LABELS: Readonly<Record<Design, readonly string[]>> = {
  "Record first": ["Record\nthe ID", `Charge\n$${PRICE}`, "Send\nthe ack"],
  "Charge first": [`Charge\n$${PRICE}`, "Record\nthe ID", "Send\nthe ack"],
  "Both together": ["Draft ID\nand charge", "Save both\nin one step", "Send\nthe ack"],
};
const CRASHES = ["At the start", "After step 1", "After step 2", "After the ack"];

function Picture({ width, height }: PictureProps<null>) {
  const [design, setDesign] = useState<Design>("Record first");
  // The crash starts just before the ack, which is the case that the lesson just showed going wrong.
  const [finished, setFinished] = useState(STEPS - 1);
  const { left, upper, lower, font, zoom, button } = width > 500 ? WIDE : NARROW;
  const { isRecorded, isCharged, isRedelivered, isRepeated, paid } = outcomeOf(design, finished);
  const pitch = (width - left - 1.6 * font) / STEPS;
  const xOf = (steps: number): number => left + steps * pitch;
  const [row, feet, person] = [0.5 * upper, lower - 2.2 * font, 76 * zoom];
  const hue = paid === PRICE ? "good" : "bad";
  const reaction = isRepeated ? "A new ID.\nCharge her!" : "I know this\nID. Skip it!";
  const dial = createDial(
    "Worker 1’s crash",
    [...CRASHES.keys()],
    [finished, setFinished],
    (steps) => CRASHES[steps]!,
  );
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      {[upper, lower].map((y) => (
        <rect key={y} y={y - 3} width={width} height={6} style={{ fill: SCENERY.wood }} />
      ))}
      <ExampleTag x={4} y={14} anchor="start" size={13} />
      <At x={0.46 * left} y={upper - 2.2 * font} scale={zoom}>
        <Robot face="crashed" />
      </At>
      <Text x={0.46 * left} y={upper - 1.2 * font} text="Worker 1" size={font} />
      {LABELS[design].map((text, i) => (
        <At key={i} x={xOf(i + 0.5)} y={row} opacity={i < finished ? 1 : 0.4}>
          <Panel
            x={0.6 * font - pitch / 2}
            y={-1.8 * font}
            width={pitch - 1.2 * font}
            height={3.6 * font}
            hue={i < finished ? "good" : undefined}
          />
          <Text text={text} size={font} />
        </At>
      ))}
      <At x={xOf(finished)} y={row}>
        <path
          d={`M0 ${-2 * font} V${2.8 * font}`}
          strokeWidth={4}
          style={{ stroke: color("bad") }}
        />
        <Emblem name="collision" y={-2.7 * font} size={2.2 * font} />
      </At>
      <Thumb dial={dial} at={(steps) => [xOf(steps), row + 2.8 * font]} />
      <g aria-live="polite">
        <At x={0.19 * width} y={(upper + lower) / 2}>
          <Panel x={-0.17 * width} y={-4.4 * font} width={0.34 * width} height={8.8 * font} />
          <Text y={-2.7 * font} text={"The database\nafter the crash"} size={font} weight={800} />
          <Chip
            y={0.2 * font}
            text={isRecorded ? "ID: Ann #1" : "No ID"}
            hue={isRecorded ? "blue" : "gray"}
            size={font}
          />
          <Chip
            y={2.6 * font}
            text={isCharged ? `Charged $${PRICE}` : "No charge"}
            hue={isCharged ? "orange" : "gray"}
            size={font}
          />
        </At>
        <At x={0.53 * width} y={feet}>
          <At scale={zoom}>
            <Robot face={isRedelivered ? "up" : "idle"} />
          </At>
          <Bubble
            y={-person - 6}
            text={isRedelivered ? reaction : "Nothing was\nredelivered."}
            size={font}
          />
          <Text y={font} text="Worker 2" size={font} />
        </At>
        <At x={0.84 * width} y={feet}>
          <Person
            look={0}
            y={-person / 2}
            size={person}
            mood={paid > PRICE ? "sad" : paid === 0 ? "worried" : "happy"}
          />
          <Bubble
            y={-person - 6}
            text={paid === 0 ? "I never\npaid!" : paid > PRICE ? "I paid\ntwice!" : "Just\nright."}
            hue={hue}
            size={font}
          />
          <Chip y={0.9 * font} text={`Ann pays $${paid}`} hue={hue} look="solid" size={font} />
        </At>
      </g>
      {(Object.keys(DESIGNS) as Design[]).map((label, i, all) => (
        <At key={label} x={(width * (i + 0.5)) / all.length} y={(lower + height) / 2}>
          <Button
            label={label}
            width={width / all.length - 10}
            height={button}
            onPress={() => setDesign(label)}
          >
            {label === design ? (
              <Chip text={label} hue="blue" look="solid" size={font} />
            ) : (
              <Text text={label} size={font} />
            )}
          </Button>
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
    "In this example, Worker 1 records a job’s ID, charges Ann, and sends an ack. Choose the order and the moment that it crashes. Without an ack, Worker 2 gets the job, and skips it if the ID is recorded.",
  Picture,
} satisfies Drawing<null>;
