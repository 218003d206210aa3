/** A timeline of two leases, on which the learner places a freeze that makes A write after its lease has expired. */
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Chip,
  color,
  Crown,
  Emblem,
  ExampleTag,
  Explained,
  Mark,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { StampedPhoto } from "./parts/Epoch.tsx";
import { EXPIRY, freeze } from "./parts/freezing.ts";
import { fenceLine, Lawn } from "./parts/Lawn.tsx";

/** The length of the timeline, in seconds. */
const SPAN = 8.2;
const PUPPY = { photo: "Puppy", epoch: 1, client: "c1" };
const WEDDING = { photo: "Wedding", epoch: 1, client: "c1" };
const BEACH = { photo: "Beach", epoch: 2, client: "c2" };

const ENDINGS = {
  "in time": {
    text: "A writes before its lease expires. No harm done.",
    blocks: [PUPPY, WEDDING, BEACH],
  },
  stopped: {
    text: "A sees that it’s out of time, so it doesn’t write.",
    blocks: [PUPPY, BEACH, null],
  },
  overwrote: {
    text: "The check passed, but the write came too late!",
    blocks: [PUPPY, WEDDING, null],
  },
};

const inSeconds = (value: number) => `${value} s`;

function Picture({ width, height }: PictureProps<null>) {
  const start = useDial("Start of the freeze", [0.5, 1, 2, 2.5, 3.5, 4], 3.5, inSeconds);
  const length = useDial("Length of the freeze", [1, 2, 3, 4], 1, inSeconds);
  const { checksAt, sendsAt, outcome } = freeze(start.value, length.value);
  const isWon = outcome === "overwrote";
  const isWide = width > 500;
  const [font, fence, photo] = [isWide ? 18 : 13, fenceLine(width), isWide ? 58 : 32];
  const xOf = (time: number) => 12 + ((width - 24) * time) / SPAN;
  const [leaseY, workY, half] = [0.21 * fence, 0.52 * fence, 0.07 * fence];
  const iceY = workY + 1.9 * half;
  const rivalY = 0.765 * fence;
  const leases = [
    { name: "A’s lease", from: 0, to: EXPIRY, hue: "blue" },
    { name: "B’s lease", from: EXPIRY, to: SPAN, hue: "orange" },
  ] as const;
  return (
    <>
      <Lawn
        {...{ width, height }}
        isHidden={false}
        facts={{
          blocks: ENDINGS[outcome].blocks,
          first: 0,
          fence: null,
          erased: isWon ? BEACH : null,
          rejected: null,
          isLab: false,
        }}
      />
      <ExampleTag x={width - 8} y={16} anchor="end" size={13} />
      <Text x={14} y={17} anchor="start" text="Time →" hue="gray" size={font} />
      {leases.map(({ name, from, to, hue }) => (
        <At key={name} x={xOf(from)} y={leaseY}>
          <rect
            y={-half}
            width={xOf(to) - xOf(from)}
            height={rivalY - leaseY + 2 * half}
            style={{ fill: tint(hue, 0.12) }}
          />
          <rect
            y={-half}
            width={xOf(to) - xOf(from)}
            height={2 * half}
            style={{ fill: tint(hue, 0.4) }}
          />
          <Crown x={1.3 * font} size={1.7 * font} />
          <Text x={2.6 * font} anchor="start" text={name} size={font} />
        </At>
      ))}
      <path
        d={`M${xOf(0)} ${workY} H${xOf(SPAN)}`}
        strokeWidth={3}
        style={{ stroke: color("gray") }}
      />
      <rect
        x={xOf(start.value)}
        y={workY - 1.4 * half}
        width={xOf(length.value) - xOf(0)}
        height={iceY - workY + 1.4 * half}
        rx={6}
        strokeWidth={3}
        style={{ fill: SCENERY.water, stroke: color("cyan") }}
      />
      <Explained as="Freeze: A does nothing, and doesn’t notice that time is passing">
        <Emblem
          name="snowflake"
          x={xOf(start.value + length.value / 2)}
          y={workY}
          size={2 * font}
        />
      </Explained>
      <At x={xOf(checksAt)} y={workY}>
        <Text y={-2.2 * half} text="A checks" size={font} />
        <Mark kind={sendsAt === null ? "waiting" : "check"} size={0.7 * photo} />
      </At>
      {sendsAt !== null && (
        <At x={xOf(sendsAt)} y={workY}>
          <Text y={-2.2 * half} text="A writes" hue={isWon ? "bad" : undefined} size={font} />
          <StampedPhoto photo="Wedding" size={photo} />
        </At>
      )}
      <At x={xOf(EXPIRY) + 0.36 * photo} y={rivalY}>
        <StampedPhoto photo="Beach" size={0.68 * photo} />
        <Text x={0.5 * photo} anchor="start" text="B writes" size={font} />
      </At>
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={fence - (isWide ? 31 : 23)}
          text={ENDINGS[outcome].text}
          hue={isWon ? "bad" : "gray"}
          look="solid"
          size={font}
        />
      </g>
      {isWide && (
        <Person id="c2" x={100} y={fence + 84} size={110} mood={isWon ? "sad" : "happy"} />
      )}
      <Thumb dial={start} at={(time) => [xOf(time), iceY]} isBare />
      <Thumb dial={length} at={(time) => [xOf(start.value + time), iceY]} isBare />
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example. A checks its lease at 1.5 s and writes at 3 s, unless a freeze delays it. At 5.5 s, the lease expires, and B saves Bob’s photo.",
  Picture,
} satisfies Drawing<null>;
