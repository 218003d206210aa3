/** The work that clusters of several sizes can do, as racks of servers under the hot key's ceiling. */
import type { Ceiling } from "../../../protocols/sharding/crowds.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Room } from "./parts/Booth.tsx";

const MAX_SERVERS = 20;

function Picture({ facts: { sizes, limit }, width, height }: PictureProps<Ceiling>) {
  const size = width > 500 ? 18 : 13;
  const [top, floor, track] = [3.4 * size, height - 4 * size, width / sizes.length];
  const each = Math.ceil(limit / MAX_SERVERS);
  const unit = (floor - top) / limit;
  return (
    <>
      <Room width={width} height={height} floor={floor} />
      <path
        d={`M8 ${top} H${width - 8}`}
        strokeWidth={3}
        strokeDasharray="8 6"
        style={{ stroke: color("orange") }}
      />
      <Emblem name="panda" x={2 * size} y={top - 1.5 * size} size={2.6 * size} />
      <Text
        x={3.8 * size}
        y={top - 1.3 * size}
        anchor="start"
        text={`The hot key’s limit: ${Math.round(limit)} machines`}
        hue="orange"
        size={size}
      />
      <Person id="Alice" x={2.8 * size} y={top + 3.6 * size} size={4.6 * size} mood="sad" />
      <Bubble
        x={5 * size}
        y={top + 3 * size}
        side="right"
        text={`We bought ${sizes.at(-1)!.shards.toLocaleString("en-US")}\nmachines for this?`}
        size={size}
      />
      {sizes.map(({ shards, worth }, i) => (
        <At key={shards} x={track * (i + 0.5)} y={floor}>
          {Array.from({ length: Math.ceil(worth / each - 0.01) }, (_, n) => {
            const tall = unit * Math.min(each, worth - n * each);
            return (
              <At key={n} y={-n * each * unit - tall / 2}>
                <rect
                  x={-0.35 * track}
                  y={-tall / 2}
                  width={0.7 * track}
                  height={tall}
                  rx={4}
                  strokeWidth={1.6}
                  style={{ fill: SCENERY.metal, stroke: EDGE }}
                />
                {tall > 12 && (
                  <>
                    <circle cx={-0.26 * track} r={size / 5} style={{ fill: color("good") }} />
                    <path
                      d={`M0 -3 H${0.27 * track} M0 3 H${0.27 * track}`}
                      style={{ stroke: EDGE }}
                    />
                  </>
                )}
              </At>
            );
          })}
          <Chip
            // A rack that nearly touches the limit carries its label, which then stays below the line.
            y={((limit - worth) * unit > 2 * size ? -size : size) - unit * worth}
            text={worth.toFixed(1)}
            hue="orange"
            look="solid"
            size={size}
          />
          <Text y={1.2 * size} text={shards.toLocaleString("en-US")} size={size} />
        </At>
      ))}
      <Text x={width / 2} y={height - 1.2 * size} text="Number of shards" size={size} />
      <ExampleTag x={width - 6} y={height - 16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.sizes
      .map(({ shards, worth }) => `With ${shards}, the capacity is ${worth.toFixed(1)}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Ceiling>;
