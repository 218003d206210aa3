/**
 * This picture shows when Alice's first requests got through the token bucket. The simulation has no leaky bucket, so the
 * second row is marked as an example, and it's computed from the same arrivals and rate.
 */
import { useState } from "react";
import type { FirstRequests } from "../../../protocols/api-gateway/first-requests.ts";
import {
  At,
  Bubble,
  ExampleTag,
  color,
  EDGE,
  Emblem,
  Envelope,
  FAINT,
  hueOf,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
} from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Pail } from "./parts/Pail.tsx";

const TICKS = [0, 1, 2, 3];
/** The height of each row, and the heights of its bucket and its timeline. */
const [ROW, BUCKET_Y, FLOOR] = [138, 82, 124];
const BUCKET_X = 54;
/** The places in a bucket, from the bottom up. */
const SLOTS = [
  [-14, 19],
  [14, 19],
  [0, -4],
] as const;

const forwardedAt = ({ arrivals }: FirstRequests): number[] =>
  arrivals.filter(({ isForwarded }) => isForwarded).map(({ at }) => at);

/** Returns when a leaky bucket would release each request. */
function releasedAt({ arrivals, interval }: FirstRequests): number[] {
  const times: number[] = [];
  for (const { at } of arrivals) times.push(Math.max(at, (times.at(-1) ?? -Infinity) + interval));
  return times.map(Math.round);
}

interface RowProps {
  readonly facts: FirstRequests;
  /** The time that the learner has chosen, in seconds. */
  readonly now: number;
  readonly width: number;
  xOf(this: void, seconds: number): number;
}

/** Draws what both rows have: a title, a bucket, and a timeline that is blue up to the present. */
function Backdrop({ title, now, width, xOf }: RowProps & { readonly title: string }) {
  return (
    <>
      <Scenery width={width} height={ROW - 4} rx={8} fill={SCENERY.wall} />
      <Text x={12} y={16} anchor="start" text={title} size={15} />
      <At x={BUCKET_X} y={BUCKET_Y} scale={0.8}>
        <Pail />
      </At>
      <path d={`M${xOf(0)} ${FLOOR} H${width - 12}`} strokeWidth={2} style={{ stroke: FAINT }} />
      <path
        d={`M${xOf(0)} ${FLOOR} H${xOf(now)}`}
        strokeWidth={5}
        style={{ stroke: color("blue") }}
      />
    </>
  );
}

/** Draws the burst that got through, and the tokens that collect in the bucket afterward. */
function TokenRow(props: RowProps) {
  const { facts, now, width, xOf } = props;
  const start = Math.round(facts.arrivals[0]?.at ?? 0);
  const tokens = Math.floor((now - start) / facts.interval);
  return (
    <>
      <Backdrop {...props} title="Token bucket: it holds tokens" />
      {SLOTS.map(([x, y], i) => (
        <At
          key={i}
          x={BUCKET_X + x}
          y={BUCKET_Y + (i < tokens ? y : -36)}
          opacity={i < tokens ? 1 : 0}
        >
          <Emblem name="coin" size={28} />
        </At>
      ))}
      {facts.arrivals.map(({ isForwarded }, i) => (
        <At key={i} x={xOf(start)} y={FLOOR - 15 - 22 * i}>
          <Envelope size={28} hue={isForwarded ? hueOf("alice") : "gray"} />
          <Mark kind={isForwarded ? "check" : "cross"} x={25} size={17} />
        </At>
      ))}
      <Person id="alice" x={width - 34} y={62} size={52} mood="worried" />
      <Bubble
        x={width - 62}
        y={62}
        side="left"
        text={`${forwardedAt(facts).length} in right away,\nbut then a 429!`}
        hue="warning"
        size={13}
      />
    </>
  );
}

/** Draws each request in the bucket until its release, and then on the timeline. */
function LeakyRow(props: RowProps) {
  const { facts, now, width, xOf } = props;
  const released = releasedAt(facts);
  const waiting = released.filter((at) => at > now);
  const isDone = waiting.length === 0;
  return (
    <>
      <Backdrop {...props} title="Leaky bucket: it holds requests" />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
      <At x={BUCKET_X + 31} y={BUCKET_Y + 22}>
        <path
          d="M0 0 h20 v13 h-8 v-5 H-1 Z"
          strokeWidth={1.5}
          style={{ fill: SCENERY.metal, stroke: EDGE }}
        />
        {!isDone && <path d="M16 15 l3 6 a3.4 3.4 0 1 1 -6 0 Z" style={{ fill: color("blue") }} />}
      </At>
      {released.map((at, i) => {
        const slot = SLOTS[waiting.indexOf(at)];
        return (
          <g key={i}>
            <rect
              x={xOf(at) - 14}
              y={FLOOR - 25}
              width={28}
              height={20}
              rx={3}
              strokeDasharray="4 3"
              strokeWidth={1.5}
              style={{ fill: "none", stroke: slot ? EDGE : "none" }}
            />
            <At x={slot ? BUCKET_X + slot[0] : xOf(at)} y={slot ? BUCKET_Y + slot[1] : FLOOR - 15}>
              <Envelope size={slot ? 25 : 28} hue={hueOf("alice")} />
              {!slot && <Mark kind="check" x={13} y={-9} size={17} />}
            </At>
          </g>
        );
      })}
      <Person id="alice" x={width - 34} y={60} size={52} mood={isDone ? "happy" : "asleep"} />
      <Bubble
        x={width - 62}
        y={60}
        side="left"
        text={
          isDone
            ? `All ${released.length} got in,\nbut not until ${released.at(-1) ?? 0} s.`
            : `${released.length - waiting.length} in, and\n${waiting.length} still waiting…`
        }
        hue={isDone ? "good" : "warning"}
        size={13}
      />
    </>
  );
}

function Picture({ facts, width }: PictureProps<FirstRequests>) {
  const [chosen, choose] = useState(0);
  const first = Math.ceil(facts.arrivals.at(-1)?.at ?? 0);
  const end = Math.max(first + TICKS.length, ...releasedAt(facts));
  const now = Math.max(first, Math.min(end, chosen));
  const stops = Array.from({ length: end - first + 1 }, (_, i) => first + i);
  const step = Math.floor(end / (TICKS.length - 1));
  const xOf = (seconds: number): number => 124 + (seconds / end) * (width - 154);
  const row = { facts, now, width, xOf };
  return (
    <>
      <TokenRow {...row} />
      <At y={ROW}>
        <LeakyRow {...row} />
      </At>
      <At y={2 * ROW + 16}>
        <Text x={12} anchor="start" text={`Clock: ${now} s`} hue="blue" size={15} />
        {TICKS.map((i) => (
          <Text key={i} x={xOf(i * step)} y={26} text={`${i * step} s`} hue="gray" size={13} />
        ))}
        <Thumb
          at={(at) => [xOf(at), 0]}
          dial={createDial("The clock", stops, [now, choose], (at) => `${at} s`)}
        />
      </At>
    </>
  );
}

export default {
  sizes: [
    [520, 330],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `The token bucket passed ${forwardedAt(facts).length} of Alice’s first ${facts.arrivals.length} requests. The leaky bucket is a made-up example. It would pass one every ${facts.interval} seconds.`,
  Picture,
} satisfies Drawing<FirstRequests>;
