/** A puzzle about timestamp ordering, in which each doctor takes a number before signing off. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  Mark,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { HUES } from "./parts/Schedule.tsx";
import { ticketsAfter, type Turns } from "./parts/turns.ts";

const DOCTORS = ["Ann", "Bob"];
const STATES = {
  new: { action: "Read rows", mood: "neutral", hue: undefined, verdict: "" },
  ready: { action: "Sign off", mood: "neutral", hue: undefined, verdict: "Sees two on call." },
  stays: { action: null, mood: "neutral", hue: undefined, verdict: "Sees one on call, and stays." },
  off: { action: null, mood: "happy", hue: "good", verdict: "No higher number read it. Go home!" },
  aborted: {
    action: null,
    mood: "sad",
    hue: "bad",
    verdict: "#1 can’t write after #2 read. Abort!",
  },
} as const;

function Picture({ width, height }: PictureProps<null>) {
  const [turns, setTurns] = useState<Turns>([]);
  const size = width > 500 ? 21 : 14;
  const tickets = ticketsAfter(turns);
  const latest = Math.max(...tickets.map(({ number }) => number));
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Cheer when={tickets[1]!.state === "aborted"} />
      {tickets.map(({ number, state }, side) => {
        const id = DOCTORS[side]!;
        const { action, mood, hue, verdict } = STATES[state];
        return (
          <At key={id} y={(0.27 + 0.47 * side) * height}>
            <Scenery
              y={2.8 * size}
              width={width}
              height={0.26 * height - 2.8 * size}
              fill={SCENERY.wood}
            />
            <Person
              id={id.toLowerCase()}
              x={0.11 * width}
              shirt={HUES[side]}
              mood={mood}
              size={6 * size}
            />
            {number > 0 && (
              <At x={0.27 * width}>
                <Emblem name="admission-tickets" y={-1.6 * size} size={2.6 * size} />
                <Chip
                  y={0.6 * size}
                  text={`#${number}`}
                  hue={HUES[side]}
                  look="solid"
                  size={1.4 * size}
                />
              </At>
            )}
            {action && (
              <At x={0.46 * width}>
                <Button
                  label={`${id}: ${action}`}
                  width={0.22 * width}
                  height={3 * size}
                  onPress={() => setTurns([...turns, side])}
                >
                  <Text text={action} size={size} />
                </Button>
              </At>
            )}
            {hue && (
              <Text x={0.45 * width} y={-1.2 * size} text="sign off" hue={HUES[side]} size={size} />
            )}
            {hue && (
              <Arrow from={[0.36 * width, 0]} to={[0.55 * width, 0]} hue={HUES[side]} width={5} />
            )}
            <Panel x={0.6 * width} y={-2.6 * size} width={0.38 * width} height={5.2 * size} />
            {hue && (
              <Mark kind={hue === "bad" ? "cross" : "check"} x={0.59 * width} size={1.6 * size} />
            )}
            <Text
              x={0.79 * width}
              y={-size}
              text={`${id}: ${state === "off" ? "off" : "on"} call`}
              size={1.1 * size}
            />
            <Chip
              x={0.8 * width}
              y={size}
              text={latest ? `last read by #${latest}` : "not read yet"}
              hue={latest ? HUES[tickets.findIndex((one) => one.number === latest)] : "gray"}
              size={size - 1}
            />
            {verdict && (
              <Text
                x={0.97 * width}
                y={4.2 * size}
                anchor="end"
                text={verdict}
                hue={hue}
                size={size}
              />
            )}
          </At>
        );
      })}
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />
      {turns.length > 0 && (
        <At x={0.46 * width} y={23}>
          <Button label="Start over" width={6.5 * size} height={34} onPress={() => setTurns([])}>
            <Text text="Start over" size={size} />
          </Button>
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A puzzle: each doctor takes the next number and reads both rows, and then signs off. A write aborts if a higher number already read its row. You pick who goes next.",
  Picture,
} satisfies Drawing<null>;
