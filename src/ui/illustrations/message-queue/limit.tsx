/** A queue whose limit the learner can drag, and the fans whose goal that limit has to meet. */
import type { Pressure } from "../../../protocols/message-queue/pressure.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  FAINT,
  Handle,
  Head,
  Mark,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Robot } from "./parts/Staff.tsx";

/** The largest limit that the toy offers. */
const SLOTS = 13;
/** In the rush, an accepted job should finish within this many µs. */
const MAX_WAIT = 2e6;
/** Where the toy's three workers stand. */
const CREW = [
  [0, -42],
  [-17, 0],
  [17, 0],
] as const;

/** The number of friends in the burst. */
const FRIENDS = 6;

const waitOf = ({ longestWait }: Pressure): string =>
  `${(Math.ceil(longestWait / 1e5) / 10).toFixed(1)} s`;

const countRejected = ({ orders }: Pressure): number =>
  orders.filter(({ wasRejected }) => wasRejected).length;

interface StreetProps {
  readonly facts: Pressure;
  readonly width: number;
  readonly height: number;
  readonly size: number;
}

/** Draws the friends of the burst, and marks each one whose order was rejected. */
function Friends({ facts, width, height, size }: StreetProps) {
  const rejected = countRejected(facts);
  const isMet = rejected === 0 && facts.orders.length === FRIENDS;
  const hue = isMet ? "good" : rejected > 0 ? "warning" : "gray";
  const [left, bust] = width > 500 ? [240, 80] : [140, 46];
  const pitch = (width - left - 6) / FRIENDS;
  return (
    <>
      <Text x={14} y={0.26 * height} anchor="start" text="Goal: reject no one" size={size} />
      {/* A new key keeps the wider chip from gliding in from outside the picture. */}
      <Chip
        key={hue}
        x={14}
        y={0.68 * height}
        anchor="start"
        text={isMet ? `All ${FRIENDS} fit ✓` : `${rejected} of ${FRIENDS} must retry`}
        hue={hue}
        look="solid"
        size={size}
      />
      {Array.from({ length: FRIENDS }, (_, i) => {
        const order = facts.orders[i];
        return (
          <At key={i} x={left + pitch * (i + 0.5)} y={height - bust / 2 - (width > 500 ? 2 : 12)}>
            <Person
              look={i}
              size={bust}
              mood={order ? (order.wasRejected ? "sad" : "happy") : "neutral"}
            />
            {order && (
              <Mark
                kind={order.wasRejected ? "cross" : "check"}
                y={0.32 * bust}
                size={Math.max(17, 0.32 * bust)}
              />
            )}
          </At>
        );
      })}
    </>
  );
}

/** Draws the rush's longest wait as a bar, with the goal at its midpoint. */
function Wait({ facts, width, height, size }: StreetProps) {
  const isWide = width > 500;
  const isMet = facts.longestWait <= MAX_WAIT;
  const isEarly = facts.longestWait === 0;
  const hue = isMet ? "good" : "bad";
  const length = width - (isWide ? 250 : 84);
  const bar = { x: 14, y: 0.68 * height - 0.85 * size, height: 1.7 * size, rx: 6 };
  const middle = bar.x + length / 2;
  const goal = `${MAX_WAIT / 1e6} s`;
  const remark = isMet ? "Nice and\nquick!" : "What a\nlong line!";
  return (
    <>
      <Text
        x={14}
        y={0.24 * height}
        anchor="start"
        text={`Goal: finish each queued job within ${goal}`}
        size={size}
      />
      <rect {...bar} width={length} strokeWidth={1.5} style={{ fill: SURFACE, stroke: EDGE }} />
      <rect
        {...bar}
        width={length * Math.min(1, facts.longestWait / (2 * MAX_WAIT))}
        style={{ fill: tint(hue, 0.45) }}
      />
      <path
        d={`M${middle} ${bar.y - 5} v${bar.height + 10}`}
        strokeWidth={3}
        style={{ stroke: EDGE }}
      />
      <Text
        x={22}
        y={0.68 * height}
        anchor="start"
        text={isEarly ? "Measuring…" : `Longest: ${waitOf(facts)}${isMet ? " ✓" : ""}`}
        size={size}
        weight={800}
      />
      <Text x={middle + 7} y={0.68 * height} anchor="start" text={`${goal} goal`} size={size} />
      <Person
        look={1}
        x={width - (isWide ? 56 : 34)}
        y={height - (isWide ? 42 : 33)}
        size={isWide ? 80 : 62}
        mood={isEarly ? "neutral" : isMet ? "happy" : "sad"}
      />
      {isWide && !isEarly && (
        <Bubble x={width - 94} y={height / 2} side="left" text={remark} size={size} />
      )}
    </>
  );
}

/** Draws a place in the queue, with or without a job. */
function Slot({ size, isFull }: { readonly size: number; readonly isFull: boolean }) {
  return (
    <At scale={size / 46}>
      <rect
        x={-20}
        y={-16}
        width={40}
        height={32}
        rx={3}
        strokeWidth={1.8}
        strokeDasharray={isFull ? undefined : "4 4"}
        style={isFull ? { fill: SCENERY.sand, stroke: EDGE } : { fill: "none", stroke: FAINT }}
      />
      {isFull && <rect x={-5} y={-16} width={10} height={11} style={{ fill: color("orange") }} />}
    </At>
  );
}

/** Draws the number of rejections and a worried face, leftward from the origin. */
function TurnedAway({ count, size }: { readonly count: number; readonly size: number }) {
  if (count === 0) return null;
  return (
    <>
      <Text anchor="end" text={`“Try later” × ${count}`} hue="warning" size={size} />
      <Head look={2} x={-9 * size} size={1.3 * size} mood="worried" />
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Pressure>) {
  const [left, size, zoom] = width > 500 ? [84, 18, 1] : [46, 13, 0.66];
  const slot = (width - left - 28) / SLOTS;
  const belt = 0.5 * height;
  const street = belt + 6;
  const Street = facts.isRush ? Wait : Friends;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <Scenery y={street} width={width} height={height - street} rx={10} fill={SCENERY.night} />
      {CREW.map(([x, y]) => (
        <At key={x} x={left / 2 + x * zoom} y={belt + y * zoom} scale={0.56 * zoom}>
          <Robot face="up" />
        </At>
      ))}
      <Text x={left} y={16} anchor="start" text={`Limit: ${facts.capacity} jobs`} size={size} />
      {facts.isRush && (
        <At x={width - 12} y={16}>
          <TurnedAway count={facts.rejections} size={size} />
        </At>
      )}
      <rect
        x={left - 3}
        y={32}
        width={slot * facts.capacity + 6}
        height={belt - 32}
        rx={6}
        strokeWidth={2}
        style={{ fill: SCENERY.sky, stroke: EDGE }}
      />
      {Array.from({ length: facts.capacity }, (_, i) => (
        <At key={i} x={left + slot * (i + 0.5)} y={belt / 2 + 16}>
          <Slot size={slot} isFull={i < facts.peak} />
        </At>
      ))}
      <path
        d={`M${left + slot * facts.capacity + 3} ${belt / 2 + 16} H${width - 16}`}
        strokeWidth={3}
        strokeDasharray="1 8"
        style={{ stroke: EDGE }}
      />
      <Handle
        setting="set capacity"
        at={(count) => [left + slot * count + 12, belt / 2 + 16]}
        isBare
      />
      <At y={street}>
        <Street {...{ facts, width, size }} height={height - street} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 160],
  ],
  describe: ({ facts }) =>
    `The queue has room for ${facts.capacity} jobs. ` +
    (facts.isRush
      ? `The longest wait is ${waitOf(facts)}.`
      : `Friends rejected: ${countRejected(facts)} of ${FRIENDS}.`),
  Picture,
} satisfies Drawing<Pressure>;
