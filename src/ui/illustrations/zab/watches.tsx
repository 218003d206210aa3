/** Four fans in line for the lock. The learner aims their watches, and then lets them through one at a time. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { lineUp, outcomeOf, release } from "./parts/line.ts";

const NAMES = ["Alice", "Bob", "Carol", "Dave"];
const SHIRTS = [undefined, "indigo", "orange", "blue"] as const;
const LOOKS = {
  left: { mood: "happy", text: "done", hue: "gray" },
  holding: { mood: "happy", text: "My turn!", hue: "good" },
  asleep: { mood: "asleep", text: "Zzz", hue: "gray" },
  woken: { mood: "sad", text: "Too soon!", hue: "warning" },
  stranded: { mood: "asleep", text: "Zzz", hue: "bad" },
} as const;

const nameOfZnode = (i: number) => `lock-${i + 1}`;

function Picture({ width, height }: PictureProps<null>) {
  const [plan, setPlan] = useState(NAMES.map(() => 0));
  const [played, setPlayed] = useState<ReturnType<typeof lineUp> | null>(null);
  const line = played ?? lineUp(plan);
  const outcome = outcomeOf(line);
  const [size, person] = width > 500 ? [19, 92] : [13, 52];
  const xOf = (i: number) => (width * (i + 0.5)) / NAMES.length;
  const [shelf, floor] = [0.21 * height, 0.7 * height];
  const tipOf = (fan: number, znode: number): Point => [xOf(znode) + size * (fan - 2), shelf + 4];
  const headOf = (fan: number): Point => [xOf(fan), floor - person - 4];
  const holder = line.fans.indexOf("holding");
  const verdict = {
    stuck: `The lock is free, but no one\nwakes ${NAMES[line.fans.indexOf("stranded")]}.`,
    noisy: `False alarms: ${line.falseAlarms}.\nCan you get to 0?`,
    quiet: "Yes! Watch the znode\njust ahead of yours.",
    playing: `False alarms: ${line.falseAlarms}`,
  }[outcome ?? "playing"];
  const action = outcome ? "Try again" : `${NAMES[holder]} leaves`;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.night} />
      <Scenery y={floor} width={width} height={height - floor} rx={12} fill={SCENERY.sand} />
      <rect
        x={6}
        y={6}
        width={width - 12}
        height={shelf - 6}
        rx={10}
        strokeWidth={2.5}
        style={{ fill: SCENERY.paper, stroke: color("blue") }}
      />
      <Text x={width / 2} y={size + 8} text="ZooKeeper" hue="blue" size={size} />
      <ExampleTag x={12} y={22} anchor="start" size={13} />
      <Cheer when={outcome === "quiet"} />
      {holder >= 0 && (
        <At x={xOf(holder)} y={floor}>
          <path
            d={`M${-0.7 * person} 0 v${-0.6 * person} a${0.7 * person} ${0.7 * person} 0 0 1 ${1.4 * person} 0 V0 Z`}
            strokeWidth={2.5}
            style={{ fill: SCENERY.sun, stroke: EDGE }}
          />
        </At>
      )}
      {line.fans.map((fan, i) => {
        const { mood, text, hue } = LOOKS[fan];
        return (
          <At key={i} x={xOf(i)}>
            <Chip
              y={shelf - size - 3}
              text={nameOfZnode(i)}
              hue={i === holder ? "good" : "gray"}
              look={fan === "left" ? "gone" : "solid"}
              size={size}
            />
            <At y={floor - 0.5 * person} opacity={fan === "left" ? 0.35 : 1}>
              <Person id={NAMES[i]!} look={i} shirt={SHIRTS[i]} size={person} mood={mood} />
            </At>
            {fan === "holding" && (
              <Emblem name="guitar" x={0.45 * person} y={floor - 0.25 * person} size={person / 2} />
            )}
            <Text y={floor + 0.8 * size} text={NAMES[i]!} size={size} />
            <Chip y={floor + 2.9 * size} text={text} hue={hue} size={width > 500 ? 15 : 13} />
          </At>
        );
      })}
      {line.fans.map(
        (fan, i) =>
          fan !== "left" &&
          fan !== "holding" && (
            <Arrow
              key={i}
              from={headOf(i)}
              to={tipOf(i, line.watches[i]!)}
              hue={SHIRTS[i]}
              width={4}
            />
          ),
      )}
      {!played &&
        [1, 2, 3].map((fan) => (
          <Thumb
            key={fan}
            setting={`watch ${fan}`}
            isBare
            at={(znode) => along(headOf(fan), tipOf(fan, znode), 0.55)}
            dial={createDial(
              `${NAMES[fan]}’s watch`,
              [...NAMES.keys()],
              [plan[fan]!, (znode) => setPlan((before) => before.with(fan, znode))],
              nameOfZnode,
            )}
          />
        ))}
      <At y={height - 26}>
        <Text
          x={12}
          anchor="start"
          text={width > 500 ? verdict.replace("\n", " ") : verdict}
          hue={outcome === "quiet" ? "good" : outcome ? "bad" : undefined}
          size={size}
          weight={800}
        />
        <At x={width - 4.5 * size - 10}>
          <Button
            label={action}
            width={9 * size}
            height={38}
            onPress={() => setPlayed(outcome ? null : release(line))}
          >
            <Text text={action} size={size} />
          </Button>
        </At>
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A puzzle: Alice, Bob, Carol, and Dave have lock-1 to lock-4. Choose the znode that each waiting fan watches.",
  Picture,
} satisfies Drawing<null>;
