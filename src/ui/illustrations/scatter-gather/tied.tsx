/** An example in which the learner queues a query at one leaf, or at both as a tied request. */
import { useState } from "react";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  Envelope,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { SEARCHES, startOf } from "./parts/lines.ts";
import { Room, shardHue, SmallBookcase } from "./parts/props.tsx";

const CHOICES = [
  { label: "Leaf 2", lines: [0] },
  { label: "Leaf 3", lines: [1] },
  { label: "Both", lines: [0, 1] },
];
/** The height of each leaf's line, as a fraction of the picture's. */
const LEVELS = [0.26, 0.63];
/** A wait of more than this many milliseconds is slow. */
const SLOW = 200;

function Picture({ width, height }: PictureProps<null>) {
  const [search, setSearch] = useState(0);
  const [joined, setJoined] = useState<readonly number[]>([]);
  const lines = SEARCHES[search]!;
  const start = joined.length > 0 ? startOf(lines, joined) : null;
  const isSlow = start !== null && start.wait > SLOW;
  const size = width > 500 ? 20 : 13;
  const leaf = 0.89 * width;
  const xOf = (place: number) => (0.74 - 0.135 * place) * width;
  const yOf = (line: number) => LEVELS[line]! * height;
  const middle = (yOf(0) + yOf(1)) / 2;
  const next = () => {
    setSearch((search + 1) % SEARCHES.length);
    setJoined([]);
  };
  const buttons = [
    ...CHOICES.map((choice) => ({ label: choice.label, onPress: () => setJoined(choice.lines) })),
    ...(start ? [{ label: "New lines", onPress: next }] : []),
  ];
  const slot = width / buttons.length;
  return (
    <>
      <Room width={width} height={height} />
      <Cheer when={joined.length > 1} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      <Chip
        x={0.6 * width}
        y={size + 5}
        text={start ? `Alice’s query waits ${start.wait} ms` : "Which line is faster?"}
        hue={start ? (isSlow ? "bad" : "good") : "gray"}
        size={size}
      />
      <Person
        id="root"
        look={5}
        mood={start ? (isSlow ? "worried" : "happy") : "neutral"}
        x={0.09 * width}
        y={middle}
        size={5 * size}
      />
      <Text x={0.09 * width} y={middle + 3.3 * size} text="root" size={size} />
      {!start && (
        <At x={0.29 * width} y={middle - size}>
          <Envelope size={3.2 * size} hue={shardHue(2)} />
          <Emblem name="cat-face" size={1.9 * size} />
          <Text y={-2.1 * size} text="Alice’s query" hue={shardHue(2)} size={size} />
        </At>
      )}
      {lines.map((times, line) => (
        <At key={line} y={yOf(line)}>
          <rect
            x={xOf(times.length) - 1.8 * size}
            y={1.3 * size}
            width={xOf(0) - xOf(times.length) + 3.6 * size}
            height={6}
            rx={3}
            style={{ fill: SCENERY.wood }}
          />
          {times.map((time, i) => (
            <At key={i} x={xOf(i)}>
              <Envelope size={2.6 * size} hue={start && time > SLOW ? "bad" : "gray"} />
              <Text
                y={2.5 * size}
                text={start ? `${time} ms` : "? ms"}
                hue={start && time > SLOW ? "bad" : "gray"}
                size={Math.min(17, size)}
              />
            </At>
          ))}
          {joined.includes(line) && (
            <>
              <Arrow
                from={[0.16 * width, middle - yOf(line) + (line - 0.5) * size]}
                to={[xOf(times.length) - 1.7 * size, 0]}
                hue={shardHue(2)}
                width={3}
                gap={6}
              />
              <At x={xOf(times.length)}>
                <Envelope size={3.2 * size} hue={shardHue(2)} />
                <Emblem name="cat-face" size={1.9 * size} />
                {joined.length > 1 && (
                  <Mark
                    kind={line === start?.line ? "check" : "cross"}
                    x={1.4 * size}
                    y={-1.2 * size}
                    size={1.5 * size}
                  />
                )}
              </At>
            </>
          )}
          <At x={leaf}>
            <SmallBookcase size={3.4 * size} hue={shardHue(2)} />
            <Text y={(line === 0 ? -2.6 : 2.6) * size} text={`s${line + 2}`} size={size} />
          </At>
        </At>
      ))}
      {start && joined.length > 1 && (
        <>
          <Arrow
            from={[leaf, yOf(start.line)]}
            to={[leaf, yOf(1 - start.line)]}
            gap={2.2 * size}
            hue="blue"
            width={4}
          />
          <Chip
            x={leaf - 14}
            y={middle + 0.3 * size}
            anchor="end"
            text="I’m starting. Cancel yours!"
            hue="blue"
            size={size}
          />
        </>
      )}
      {buttons.map(({ label, onPress }, i) => (
        <At key={label} x={(i + 0.5) * slot} y={0.89 * height}>
          <Button label={label} onPress={onPress} width={slot - 10} height={0.13 * height}>
            <Text text={label} size={size} />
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
    "In this example, you queue a query at Leaf 2, Leaf 3, or both. If it’s in both lines, the leaf that starts first tells the other to cancel its copy.",
  Picture,
} satisfies Drawing<null>;
