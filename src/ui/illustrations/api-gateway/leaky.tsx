/** A what-if: when each request of one burst gets through a token bucket, and through a leaky bucket. */
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Envelope,
  FAINT,
  hueOf,
  SCENERY,
  Text,
} from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";

/** The burst is one request more than the bucket holds. */
const [SIZE, BURST, INTERVAL] = [3, [0, 1, 2, 3], 20];

/** Draws a bucket that holds either tokens or waiting requests. */
function Bucket({ isLeaky }: { readonly isLeaky: boolean }) {
  return (
    <>
      <g strokeWidth={1.5} style={{ stroke: EDGE }}>
        <path d="M-27 -20 Q0 -52 27 -20" fill="none" />
        <path d="M-28 -20 H28 L22 22 H-22 Z" style={{ fill: SCENERY.paper }} />
      </g>
      {[-10, 10, 0].map((x) => (
        <At key={x} x={x} y={x === 0 ? -6 : 11}>
          {isLeaky ? <Envelope size={17} hue={hueOf("alice")} /> : <Emblem name="coin" size={19} />}
        </At>
      ))}
      {isLeaky && <path d="M0 25 l4 8 a4.5 4.5 0 1 1 -8 0 Z" style={{ fill: color("blue") }} />}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const xOf = (i: number): number => 104 + (i * (width - 132)) / SIZE;
  return (
    <>
      <rect width={width} height={height} rx={6} style={{ fill: SCENERY.wall }} />
      {["Token bucket: a burst", "Leaky bucket: a steady drip"].map((text, row) => (
        <At key={row} y={height / 2 + (row === 0 ? -16 : 78)}>
          <At x={42} y={-26}>
            <Bucket isLeaky={row === 1} />
          </At>
          <Text x={90} y={row === 0 ? -74 : -44} anchor="start" text={text} size={14} />
          <path d={`M90 0 H${width - 12}`} strokeWidth={2} style={{ stroke: FAINT }} />
          {BURST.map((i) => (
            <g key={i}>
              <Text x={xOf(i)} y={12} text={`${i * INTERVAL} s`} hue="gray" size={13} />
              {(row === 1 || i < SIZE) && (
                <At x={xOf(row * i)} y={row === 0 ? -12 - 19 * i : -12}>
                  <Envelope size={24} hue={hueOf("alice")} />
                </At>
              )}
            </g>
          ))}
          {row === 0 && (
            <Chip x={124} y={-48} anchor="start" text="The fourth gets a 429" hue="bad" size={13} />
          )}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [[360, 225]],
  describe: () =>
    `A token bucket passes ${SIZE} requests immediately and rejects the next. A leaky bucket passes one every ${INTERVAL} seconds.`,
  Picture,
} satisfies Drawing<null>;
