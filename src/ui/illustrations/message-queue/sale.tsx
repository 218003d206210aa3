/** One broker during the sale, and the theater whose seats fill up for as long as that broker keeps running. */
import type { Mailroom } from "../../../protocols/message-queue/mailroom.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Head,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Door } from "./parts/Backdrops.tsx";
import { lookOfFan } from "./parts/Theater.tsx";

/** The widths of the broker's side, of the door, and of a job. Then the seats in a row, and the size of the text. */
const WIDE = { side: 236, door: 64, box: 36, columns: 9, font: 16 };
const NARROW = { side: 138, door: 40, box: 28, columns: 6, font: 13 };

const SEATS = 36;
/** The pile is this many jobs wide. */
const ABREAST = 4;

/** Draws the broker's jobs as a pile that stands on y = 0, with a line at the queue's limit. */
function Pile({ facts, box }: { readonly facts: Mailroom; readonly box: number }) {
  const { isForChild } = useEnvironment();
  const tall = 0.75 * box;
  const half = (ABREAST * box) / 2;
  const limit = -tall * Math.ceil(facts.capacity / ABREAST) - 2;
  return (
    <>
      {facts.queue.map((_, i) => {
        const isExtra = i >= facts.capacity;
        const paper = isForChild ? SCENERY.paper : SCENERY.sand;
        return (
          <At
            key={i}
            x={box * ((i % ABREAST) + 0.5) - half}
            y={-tall * (Math.floor(i / ABREAST) + 0.5) - (isExtra ? 5 : 0)}
            rotate={isExtra ? 6 * ((i % 3) - 1) : 0}
          >
            <rect
              x={2 - box / 2}
              y={1 - tall / 2}
              width={box - 4}
              height={tall - 2}
              rx={3}
              strokeWidth={1.6}
              style={{ fill: isExtra ? tint("bad", 0.4) : paper, stroke: EDGE }}
            />
            <rect
              x={-0.1 * box}
              y={1 - tall / 2}
              width={0.2 * box}
              height={0.3 * tall}
              style={{ fill: color(isExtra ? "bad" : "orange") }}
            />
          </At>
        );
      })}
      <path
        d={`M${-half - 4} ${limit} H${half + 4}`}
        strokeWidth={2}
        strokeDasharray="5 5"
        style={{ stroke: EDGE }}
      />
      {box > 30 && <Text x={-half - 7} y={limit} text="limit" anchor="end" size={13} />}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Mailroom>) {
  const { isForChild } = useEnvironment();
  const { broker, queue, capacity, fans, admitted, isOutOfMemory } = facts;
  const { side, door, box, columns, font } = width > 500 ? WIDE : NARROW;
  const audience = fans.filter(({ state }) => state === "inside");
  const rejected = fans.filter(({ state }) => state === "rejected").length;
  const [across, down] = [(width - side - door - 10) / columns, ((height - 8) * columns) / SEATS];
  const seat = Math.min(across, down) - 3;
  const [middle, floor] = [side / 2, height - 2 * font];
  const fault = isForChild ? "Everything stops" : "Out of memory";
  const count = `${queue.length} ${queue.length === 1 ? "job" : isForChild ? "orders" : "jobs"}`;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <rect
        x={side}
        width={width - side}
        height={height}
        rx={10}
        style={{ fill: SCENERY.velvet }}
      />
      <path
        d={`M4 ${height - 3} V24 L${middle} 3 L${side - 4} 24 V${height - 3} Z`}
        strokeWidth={2}
        style={
          isOutOfMemory
            ? { fill: tint("bad", 0.14), stroke: color("bad") }
            : { fill: SCENERY.sky, stroke: EDGE }
        }
      />
      <At x={middle} y={floor}>
        <Pile facts={facts} box={box} />
      </At>
      <Text x={middle} y={height - font - 1} text={`${broker}: ${count}`} size={font} />
      {isOutOfMemory && (
        <>
          <Emblem
            name={isForChild ? "stop-sign" : "fire"}
            x={middle + box}
            y={floor - 2.85 * box}
            size={box}
          />
          <Chip x={middle} y={1.7 * font} text={fault} hue="bad" look="solid" size={font} />
        </>
      )}
      {rejected > 0 && queue.length <= capacity && (
        <Chip
          x={middle}
          y={3.4 * font}
          text={`${rejected} asked to wait`}
          hue="warning"
          size={font}
        />
      )}
      <At x={side + door / 2} y={height - 1.7 * door}>
        <Door width={door} height={1.7 * door} />
        <Text y={1.32 * door} text={String(admitted)} size={0.45 * door} weight={800} />
      </At>
      {Array.from({ length: SEATS }, (_, i) => {
        const fan = audience[i];
        return (
          <At
            key={i}
            x={side + door + 5 + across * ((i % columns) + 0.5)}
            y={height - 4 - down * (Math.floor(i / columns) + 0.5)}
          >
            <At scale={seat / 40}>
              <path
                d="M-14 6 V-7 q0 -8 8 -8 h12 q8 0 8 8 V6 M-19 19 V4 h6 v5 h26 v-5 h6 V19 Z"
                strokeWidth={1.4}
                opacity={0.55}
                style={{ fill: tint("purple", 0.55), stroke: EDGE }}
              />
            </At>
            {fan && (
              <Head id={fan.name} look={lookOfFan(fan.name)} mood="happy" size={0.82 * seat} />
            )}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 196],
    [360, 170],
  ],
  describe: ({ facts: { queue, admitted, isOutOfMemory } }) =>
    `Jobs in the queue: ${queue.length}. Fans with a ticket: ${admitted}.` +
    (isOutOfMemory ? " The broker is out of memory." : ""),
  Picture,
} satisfies Drawing<Mailroom>;
