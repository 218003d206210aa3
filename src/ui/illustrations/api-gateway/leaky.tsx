/**
 * This picture shows when Alice's first requests got through the token bucket. The simulation has no leaky bucket, so the
 * second row is marked as an example, and it's computed from the same arrivals and rate.
 */
import type { FirstRequests } from "../../../protocols/api-gateway/first-requests.ts";
import {
  At,
  Chip,
  ExampleTag,
  color,
  Emblem,
  Envelope,
  FAINT,
  hueOf,
  Mark,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
} from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Pail } from "./parts/Pail.tsx";

const TICKS = [0, 1, 2, 3];

const forwardedAt = ({ arrivals }: FirstRequests): number[] =>
  arrivals.filter(({ isForwarded }) => isForwarded).map(({ at }) => at);

/** Returns when a leaky bucket would release each request. */
function releasedAt({ arrivals, interval }: FirstRequests): number[] {
  const times: number[] = [];
  for (const { at } of arrivals) times.push(Math.max(at, (times.at(-1) ?? -Infinity) + interval));
  return times;
}

/** Draws a bucket just after the burst, when it has either no tokens left or three waiting requests. */
function Bucket({ isLeaky }: { readonly isLeaky: boolean }) {
  return (
    <>
      <At y={-2} scale={0.56}>
        <Pail />
      </At>
      {isLeaky &&
        [-10, 10, 0].map((x) => (
          <Envelope key={x} x={x} y={x === 0 ? -6 : 11} size={17} hue={hueOf("alice")} />
        ))}
      {isLeaky && <path d="M0 27 l4 8 a4.5 4.5 0 1 1 -8 0 Z" style={{ fill: color("blue") }} />}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<FirstRequests>) {
  const released = releasedAt(facts);
  const end = Math.max(TICKS.length, ...released);
  const step = Math.floor(end / (TICKS.length - 1));
  const xOf = (seconds: number): number => 104 + (seconds / end) * (width - 132);
  const lastOut = Math.round(released.at(-1) ?? 0);
  const rows = [
    {
      text: "Token bucket: a burst",
      price: `The last one\n${facts.arrivals.at(-1)?.isForwarded ? "gets in" : "gets a 429"}`,
      times: facts.arrivals.map(({ at }) => at),
      isLeaky: false,
    },
    {
      text: "Leaky bucket: a steady drip",
      price: `The last one\nwaits until ${lastOut} s`,
      times: released,
      isLeaky: true,
    },
  ];
  return (
    <>
      <Scenery width={width} height={height} rx={6} fill={SCENERY.wall} />
      {rows.map(({ text, price, times, isLeaky }, row) => (
        <At key={text} y={(row * height) / 2}>
          <Panel x={4} y={4} width={width - 8} height={height / 2 - 8} />
          <Text x={14} y={22} anchor="start" text={text} size={15} />
          {isLeaky && <ExampleTag x={width - 10} y={22} anchor="end" size={13} />}
          <At x={46} y={90} scale={1.2}>
            <Bucket isLeaky={isLeaky} />
          </At>
          <path d={`M90 116 H${width - 12}`} strokeWidth={2} style={{ stroke: FAINT }} />
          {TICKS.map((i) => (
            <Text key={i} x={xOf(i * step)} y={130} text={`${i * step} s`} hue="gray" size={13} />
          ))}
          {times.map((at, i) => (
            <At key={i} x={xOf(at)} y={isLeaky ? 103 : 105 - 20 * i}>
              <Envelope size={isLeaky ? 28 : 25} hue={hueOf("alice")} />
              {!isLeaky &&
                (facts.arrivals[i]?.isForwarded ? (
                  <Emblem name="coin" x={24} size={19} />
                ) : (
                  <Mark kind="cross" x={24} size={17} />
                ))}
            </At>
          ))}
          <Person
            id="alice"
            x={width - 36}
            y={62}
            size={48}
            mood={isLeaky ? "asleep" : "worried"}
          />
          <Chip x={width - 66} y={62} anchor="end" text={price} hue="warning" size={13} />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [480, 300],
    [360, 300],
  ],
  describe: ({ facts }) =>
    `The token bucket passed ${forwardedAt(facts).length} of Alice’s first ${facts.arrivals.length} requests. The leaky bucket is a made-up example. It would pass one every ${facts.interval} seconds.`,
  Picture,
} satisfies Drawing<FirstRequests>;
