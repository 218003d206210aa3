/** A queue whose limit the learner can drag, and the fan whose goal that limit has to meet. */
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
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Door } from "./parts/Backdrops.tsx";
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

function goalOf({ isRush, rejections, longestWait }: Pressure) {
  return isRush
    ? {
        goal: `Goal: finish each queued job within ${MAX_WAIT / 1e6} s`,
        result: `Longest wait: ${(Math.ceil(longestWait / 1e5) / 10).toFixed(1)} s`,
        isMet: longestWait <= MAX_WAIT,
      }
    : { goal: "Goal: reject no one", result: `Rejections: ${rejections}`, isMet: rejections === 0 };
}

/** There is no verdict until the first job finishes, unless the burst has already had a rejection. */
const isPending = ({ isRush, longestWait, rejections }: Pressure): boolean =>
  longestWait === 0 && (isRush || rejections === 0);

function remarkOf(facts: Pressure): string {
  if (isPending(facts)) return "How long\nis the wait?";
  if (goalOf(facts).isMet) return facts.isRush ? "Nice and\nquick!" : "Room for\nall of us!";
  return facts.isRush ? "What a\nlong line!" : "But we came\ntogether!";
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
  const [belt, row] = [0.5 * height, 0.78 * height];
  const { goal, result, isMet } = goalOf(facts);
  const street = belt + 6;
  const isEarly = isPending(facts);
  const hue = isEarly ? "gray" : isMet ? "good" : "warning";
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
          <Slot size={slot} isFull={i < facts.length} />
          {i >= facts.length && i < facts.peak && (
            <g opacity={0.4}>
              <Slot size={slot} isFull />
            </g>
          )}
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
      <Text x={14} y={row - size} anchor="start" text={goal} size={size} />
      {/* A new key keeps the wider chip from gliding in from outside the picture. */}
      <Chip
        key={hue}
        x={14}
        y={row + size - 2}
        anchor="start"
        text={isEarly ? "Measuring…" : `${result}${isMet ? " ✓" : ""}`}
        hue={hue}
        look="solid"
        size={size + 2}
      />
      <At x={width - 40 * zoom} y={street}>
        <Door width={64 * zoom} height={height - street} />
      </At>
      <Person
        look={facts.isRush ? 1 : 0}
        x={width - 118 * zoom}
        y={height - 40 * zoom}
        size={80 * zoom}
        mood={isEarly ? "neutral" : isMet ? "happy" : "sad"}
      />
      {width > 500 && (
        <Bubble x={width - 156} y={row - 4} side="left" text={remarkOf(facts)} size={size} />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 160],
  ],
  describe: ({ facts }) =>
    `The queue has room for ${facts.capacity} jobs. ${goalOf(facts).goal}. ${goalOf(facts).result}.`,
  Picture,
} satisfies Drawing<Pressure>;
