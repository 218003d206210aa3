/** A what-if: when each request of one burst gets through a token bucket, and through a leaky bucket. */
import { At, Envelope, FAINT, hueOf, Mark, SCENERY, Text } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";

/** The burst is one request more than the bucket holds. */
const [SIZE, BURST, INTERVAL] = [3, [0, 1, 2, 3], 20];

function Picture({ width, height }: PictureProps<null>) {
  const xOf = (i: number): number => 28 + (i * (width - 56)) / SIZE;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      {["Token bucket: a burst, then a 429", "Leaky bucket: a steady drip"].map((text, row) => (
        <At key={row} y={(0.1 + 0.4 * row) * height}>
          <Text x={12} anchor="start" text={text} />
          <At y={0.19 * height}>
            <path d={`M12 0 H${width - 12}`} strokeWidth={2} style={{ stroke: FAINT }} />
            {BURST.map((i) => (
              <At key={i} x={row === 0 ? xOf(0) + 20 * i : xOf(i)}>
                <Envelope size={28} hue={hueOf("alice")} />
                {row === 0 && i === SIZE && <Mark kind="cross" x={8} />}
              </At>
            ))}
          </At>
        </At>
      ))}
      {BURST.map((i) => (
        <Text key={i} x={xOf(i)} y={0.9 * height} text={`${i * INTERVAL} s`} hue="gray" />
      ))}
    </>
  );
}

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: () =>
    `A token bucket passes ${SIZE} requests immediately and rejects the next. A leaky bucket passes one every ${INTERVAL} seconds.`,
  Picture,
} satisfies Drawing<null>;
