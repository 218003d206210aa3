/** Herding: three balancers read the same stale counts, and all of them pick the same server. */
import {
  Arrow,
  At,
  Bubble,
  ExampleTag,
  EDGE,
  FAINT,
  SCENERY,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Server, Usher } from "./parts/Checkout.tsx";
import { Customer } from "./parts/Customer.tsx";

const QUEUES = [
  { id: "s1", count: 2, line: ["Gus", "Jade"] },
  { id: "s2", count: 0, line: ["Hana", "Ivan", "Maya", "Kofi", "Liam", "Priya"] },
  { id: "s3", count: 1, line: ["Omar"] },
];

function Picture({ width, height }: PictureProps<null>) {
  const [size, text, step] = width > 500 ? [76, 17, 46] : [44, 13, 21];
  const row = (height - 66) / QUEUES.length;
  const [usherX, signX, serverX] = [0.12 * width, 0.37 * width, width - 1.2 * size];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <Text x={signX} y={47} text="Stale count" size={text} />
      <Text x={0.72 * width} y={47} text="The line right now" size={text} />
      {QUEUES.map(({ id, count, line }, i) => (
        <At key={id} y={60 + (i + 0.5) * row}>
          <rect
            x={signX}
            y={3 - row / 2}
            width={width - signX - 8}
            height={row - 6}
            rx={8}
            style={{ fill: count ? SCENERY.paper : tint("bad", 0.18), stroke: FAINT }}
          />
          <At x={usherX} y={14}>
            <Usher size={size} />
            <Bubble y={-0.62 * size} text="s2 is idle!" size={text} />
          </At>
          <Arrow
            from={[usherX + 0.6 * size, 0]}
            to={[signX - 0.4 * size, (1 - i) * (row - 0.26 * size)]}
            hue="blue"
            width={size / 16}
          />
          <circle
            cx={signX}
            r={0.3 * size}
            strokeWidth={2}
            style={{ fill: SURFACE, stroke: EDGE }}
          />
          <Text x={signX} text={String(count)} size={1.3 * text} />
          {line.map((name, place) => (
            <Customer
              key={name}
              name={name}
              x={serverX - 0.9 * size - place * step}
              size={0.85 * size}
              mood={place > 3 ? "sad" : place > 0 ? "worried" : "happy"}
            />
          ))}
          <At x={serverX}>
            <Server id={id} size={size} isHidden={false} isSwamped={count === 0} />
            <Text x={0.74 * size} text={id} size={1.2 * text} />
          </At>
        </At>
      ))}
      <ExampleTag x={width / 2} y={18} size={text} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "This is an example, not this run. Three balancers see a stale count of 0 for s2. They all pick it, so its line is the longest.",
  Picture,
} satisfies Drawing<null>;
