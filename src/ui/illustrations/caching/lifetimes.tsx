/** The two costs of a TTL, above a timeline on which each query starts a copy that lasts for one TTL. */
import type { Lifetimes } from "../../../protocols/caching/metrics.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  Handle,
  Panel,
  Person,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Dish, Hall, Kitchen, Slip } from "./parts/Props.tsx";

const SECOND = 1e6;
/** The seconds that the timeline covers, from the first query on. */
const SPAN = 20;
const PANEL = 140;
const BAR = { y: 60, height: 36, rx: 5 };
/** Each sad student stands for this many wrong answers. */
const PER_STUDENT = 10;
const GOAL = { wrong: 40, queries: 5 };

/** Draws the students who were told the wrong lunch, and the queries that the kitchen got. */
function Costs({ facts: { asked, wrong }, width, height, time }: PictureProps<Lifetimes>) {
  const isWon = time >= SPAN * SECOND && wrong <= GOAL.wrong && asked.length <= GOAL.queries;
  const box = { y: 12, width: 0.43 * width, height: height - 56 };
  const size = Math.min(box.width / 5, box.height / 3.2);
  const students = Math.min(21, Math.ceil(wrong / PER_STUDENT));
  const rows = Math.ceil(students / 7);
  const label = { y: height - 24, size: width > 500 ? 20 : 13, look: "solid" } as const;
  return (
    <>
      {Array.from({ length: students }, (_, i) => (
        <Person
          key={i}
          x={14 + 0.82 * size * ((i % 7) + 0.5)}
          y={box.y + box.height - size * (1.04 * Math.floor(i / 7) + 0.5)}
          size={size}
          look={i}
          mood="sad"
        />
      ))}
      {isWon && (
        <At x={0.27 * width} y={0.22 * height}>
          <Emblem name="trophy" size={1.3 * size} />
          <Chip y={size} text="Within both limits!" hue="good" size={label.size} />
        </At>
      )}
      {!isWon && wrong > 0 && rows < 3 && (
        <Bubble
          x={14 + 0.41 * size}
          y={box.y + box.height - 1.04 * size * rows - 4}
          shift={2.6 * label.size}
          text="It said soup!"
          size={label.size}
        />
      )}
      <Kitchen
        x={width - 14 - box.width}
        {...box}
        isDown={false}
        mood={asked.length > GOAL.queries ? "worried" : "happy"}
      >
        {asked.map((at, i) => (
          <Slip
            key={at}
            x={box.width * (0.13 * (i % 4) - 0.38)}
            y={box.height / 2 - 12 - 0.7 * size * (Math.floor(i / 4) + 0.5)}
            size={0.7 * size}
          />
        ))}
      </Kitchen>
      <Chip
        x={0.25 * width}
        {...label}
        text={`${wrong} stale ${wrong === 1 ? "read" : "reads"} (limit ${GOAL.wrong})`}
        hue={wrong > GOAL.wrong ? "bad" : "good"}
      />
      <Chip
        x={width - 14 - box.width / 2}
        {...label}
        text={`${asked.length} ${asked.length === 1 ? "query" : "queries"} (limit ${GOAL.queries})`}
        hue={asked.length > GOAL.queries ? "bad" : "good"}
      />
    </>
  );
}

function Picture(props: PictureProps<Lifetimes>) {
  const { facts, width, height, time } = props;
  const { ttl, asked, change } = facts;
  const top = height - PANEL - 12;
  const xOf = (seconds: number) => 34 + ((width - 68) * Math.min(SPAN, seconds)) / SPAN;
  const since = (at: number) => (at - (asked[0] ?? at)) / SECOND;
  const changed = change ? since(change.at) : Infinity;
  const span = (from: number, to: number) => ({
    ...BAR,
    x: xOf(from),
    width: Math.max(0, xOf(to) - xOf(from)),
  });
  return (
    <>
      <Hall width={width} height={height} floor={top - 40} />
      <Costs {...props} height={top} />
      <At y={top}>
        <Panel x={12} y={0} width={width - 24} height={PANEL} />
        {asked.map(since).map((start, i) => {
          const now = Math.min(start + ttl, since(time));
          return (
            <g key={i}>
              <rect
                {...span(start, start + ttl)}
                strokeWidth={2}
                style={{ fill: tint("good"), stroke: color("good") }}
              />
              <Explained as="Copy: stays in the cache for one TTL">
                <rect {...span(start, now)} style={{ fill: tint("good", 0.6) }} />
              </Explained>
              {start < changed && (
                <Explained as={now > changed && "Stale: the copy no longer matches the database"}>
                  <rect {...span(changed, now)} style={{ fill: tint("bad", 0.65) }} />
                </Explained>
              )}
              {span(start, start + ttl).width > 50 && (
                <Dish
                  dish={start < changed ? "soup" : "spaghetti"}
                  x={(xOf(start) + xOf(start + ttl)) / 2}
                  y={BAR.y + 18}
                  size={34}
                />
              )}
              <Slip x={xOf(start)} y={BAR.y - 12} size={22} />
            </g>
          );
        })}
        {change && (
          <At x={xOf(changed)}>
            <path d="M0 30 V104" strokeWidth={2} style={{ stroke: EDGE }} />
            <Dish dish="spaghetti" y={20} size={32} />
            <Text
              x={22}
              y={20}
              anchor="start"
              text="The menu changes here"
              size={width > 500 ? 16 : 13}
            />
          </At>
        )}
        <path d={`M${xOf(0)} 106 H${xOf(SPAN)}`} strokeWidth={2} style={{ stroke: EDGE }} />
        {[0, 5, 10, 15, SPAN].map((seconds) => (
          <Text key={seconds} x={xOf(seconds)} y={122} text={`${seconds} s`} hue="gray" />
        ))}
        <Handle setting="set ttl" at={(seconds) => [xOf(seconds), BAR.y + BAR.height / 2]} isBare />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `Each copy lasts ${facts.ttl} s, which causes ${facts.asked.length} queries and ${facts.wrong} stale reads.`,
  Picture,
} satisfies Drawing<Lifetimes>;
