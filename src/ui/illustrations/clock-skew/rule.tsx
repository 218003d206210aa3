/** A puzzle: the learner sets B's wall clock and a message's time, so that the hybrid clock lands on each target. */
import { useState } from "react";
import {
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Mark,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { describeStamp, receive } from "./parts/receive.ts";

const MEMORY = { seconds: 4, count: 2 };
const MESSAGE_COUNT = 7;
const TARGETS = ["5 s #0", "6 s #8", "4 s #8"];
const SECONDS = [1, 2, 3, 4, 5, 6];
const format = (seconds: number) => `${seconds} s`;

function Picture({ width, height }: PictureProps<null>) {
  const wall = useDial("B’s wall clock", SECONDS, 6, format);
  const sent = useDial("The message’s time", SECONDS, 3, format);
  const [hits, setHits] = useState<readonly string[]>([]);
  const [attempt, setAttempt] = useState<string | null>(null);
  const message = { seconds: sent.value, count: MESSAGE_COUNT };
  const result = receive(wall.value, MEMORY, message);
  const setup = `${wall.value} ${sent.value}`;
  // The result stays hidden until the learner commits to it.
  const isDelivered = attempt === setup;
  const outcome = describeStamp(result);
  const isSolved = hits.length === TARGETS.length;
  const isMiss = !isSolved && !TARGETS.includes(outcome);
  const isWide = width > 500;
  const [size, left, right] = isWide ? [20, 190, width - 130] : [13, 84, width - 86];
  const [bar, board] = [0.11 * height, 0.68 * height];
  const xOf = (seconds: number) => left + ((right - left) * seconds) / SECONDS.at(-1)!;
  const rows = [
    { name: "Wall clock", emblem: "alarm-clock", hue: "orange", dial: wall, stamp: null },
    { name: "Memory", emblem: "brain", hue: "blue", dial: null, stamp: MEMORY },
    { name: "Message", emblem: "envelope", hue: "purple", dial: sent, stamp: message },
  ] as const;

  function deliver(): void {
    setAttempt(setup);
    if (TARGETS.includes(outcome) && !hits.includes(outcome)) setHits([...hits, outcome]);
  }

  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <rect y={board} width={width} height={height - board} style={{ fill: SCENERY.paper }} />
      <Text
        x={left - 12}
        y={0.09 * height}
        anchor="end"
        text={isWide ? "Make B get" : "Targets"}
        size={size}
      />
      {TARGETS.map((text, i) => (
        <At key={text} x={left + ((width - left) * (i + 0.4)) / 3} y={0.09 * height}>
          <Chip
            text={text}
            size={1.25 * size}
            hue={hits.includes(text) ? "good" : "ink"}
            look={hits.includes(text) ? "soft" : "solid"}
          />
          {hits.includes(text) && <Mark kind="check" x={3.3 * size} y={-size} size={1.2 * size} />}
        </At>
      ))}
      {rows.map(({ name, emblem, hue, dial, stamp }, i) => {
        const seconds = stamp?.seconds ?? wall.value;
        const y = (0.27 + 0.155 * i) * height;
        const isFaded = isDelivered && seconds < result.seconds;
        return (
          <g key={name}>
            {isWide && <Emblem name={emblem} x={40} y={y} size={46} />}
            <Text x={left - 12} y={y} anchor="end" text={name} size={size} />
            <rect
              x={left}
              y={y - bar / 2}
              width={xOf(seconds) - left}
              height={bar}
              rx={8}
              strokeWidth={2}
              style={{ fill: tint(hue, isFaded ? 0.12 : 0.6), stroke: color(hue) }}
            />
            <Text
              x={xOf(seconds) + 20}
              y={y}
              anchor="start"
              text={stamp ? describeStamp(stamp) : format(seconds)}
              size={1.2 * size}
              hue={hue}
              weight={800}
            />
            {dial && <Thumb dial={dial} at={(value) => [xOf(value), y]} isBare />}
          </g>
        );
      })}
      <At x={0.22 * width} y={0.77 * height}>
        <Button label="Deliver it" width={8.5 * size} height={isWide ? 52 : 42} onPress={deliver}>
          <Text text="Deliver it" size={1.2 * size} hue="blue" weight={800} />
        </Button>
      </At>
      <Chip
        x={0.67 * width}
        y={0.77 * height}
        text={isDelivered ? (isMiss ? `${outcome} is a miss` : `B gets ${outcome}`) : "B gets…"}
        size={1.4 * size}
        hue={isDelivered ? (isMiss ? "bad" : "good") : "gray"}
        look={isDelivered ? "solid" : "open"}
      />
      <Text
        x={width / 2}
        y={0.88 * height}
        text={isDelivered ? result.reason : promptOf(isSolved)}
        size={isWide ? 19 : 13}
      />
      <Text
        x={10}
        y={height - 16}
        anchor="start"
        text={`“${describeStamp(MEMORY)}” is a time and a tiebreaking counter.`}
        size={isWide ? 16 : 13}
        weight={500}
      />
      <ExampleTag x={width - 8} y={height - 16} anchor="end" size={13} />
      <Cheer when={isSolved} />
    </>
  );
}

const promptOf = (isSolved: boolean): string =>
  isSolved ? "You hit all three targets!" : "Drag the bars, and then deliver the message.";

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `B remembers ${describeStamp(MEMORY)}, and a message has the counter #${MESSAGE_COUNT}. Set B’s wall clock and the message’s time so that B gets these timestamps, in any order: ${TARGETS.join(", ")}.`,
  Picture,
} satisfies Drawing<null>;
