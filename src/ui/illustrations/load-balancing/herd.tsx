/** This what-if shows herding: three balancers read the same stale counts, and send the run's first customers to one server. */
import {
  along,
  Arrow,
  At,
  Bubble,
  ExampleTag,
  EDGE,
  FAINT,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Server, Usher } from "./parts/Checkout.tsx";
import { Customer, Walker } from "./parts/Customer.tsx";

/** The most customers that fit in a line. */
const MAX_LINE = 6;

function Picture({ width, height, messages }: PictureProps<null>) {
  const herd = messages
    .filter(({ from, label }) => from === "lb" && label.startsWith("From"))
    .toSorted((a, b) => a.id - b.id)
    .slice(0, MAX_LINE)
    .map(({ label, progress }) => ({ name: label.split(" ")[1]!, progress }));
  const queues = [
    { id: "s1", count: 2, line: ["Sam", "Tara"] },
    {
      id: "s2",
      count: 0,
      line: herd.filter(({ progress }) => progress === 1).map(({ name }) => name),
    },
    { id: "s3", count: 1, line: ["Omar"] },
  ];
  const [size, text, step] = width > 500 ? [76, 17, 46] : [44, 13, 21];
  const row = (height - 66) / queues.length;
  const [usherX, signX, serverX] = [0.12 * width, 0.37 * width, width - 1.2 * size];
  const yOf = (i: number) => 60 + (i + 0.5) * row;
  const xOf = (place: number) => serverX - 0.9 * size - place * step;
  const sign: Point = [signX, yOf(1)];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Text x={signX} y={47} text="Stale count" size={text} />
      <Text x={0.72 * width} y={47} text="The line right now" size={text} />
      {queues.map(({ id, line }, i) => (
        <At key={id} y={yOf(i)}>
          <rect
            x={signX}
            y={3 - row / 2}
            width={width - signX - 8}
            height={row - 6}
            rx={8}
            style={{ fill: line.length > 3 ? tint("bad", 0.18) : SCENERY.paper, stroke: FAINT }}
          />
          <At x={usherX} y={14}>
            <Usher
              size={size}
              mood={queues.some((queue) => queue.line.length > 3) ? "waiting" : "happy"}
            />
            <Bubble y={-0.62 * size} text="s2 is idle!" size={text} />
          </At>
          <Arrow
            from={[usherX + 0.6 * size, 0]}
            to={[signX - 0.4 * size, (1 - i) * (row - 0.26 * size)]}
            hue="blue"
            width={size / 16}
          />

          {line.map((name, place) => (
            <Customer
              key={name}
              name={name}
              x={xOf(place)}
              size={0.85 * size}
              mood={place > 3 ? "sad" : place > 0 ? "worried" : "happy"}
            />
          ))}
          <At x={serverX}>
            <Server id={id} size={size} isHidden={false} isSwamped={line.length > 3} />
            <Text x={0.74 * size} text={id} size={1.2 * text} />
          </At>
        </At>
      ))}
      {herd.map(({ name, progress }, place) => {
        const [x, y] =
          progress < 0.5
            ? along([usherX + 0.7 * size, yOf(place % queues.length)], sign, 2 * progress)
            : along(sign, [xOf(place), sign[1]], 2 * progress - 1);
        return (
          progress < 1 && (
            <At key={name} x={x} y={y}>
              <Walker name={name} size={0.42 * size} mood="neutral" />
            </At>
          )
        );
      })}
      {queues.map(({ id, count }, i) => (
        <At key={id} x={signX} y={yOf(i)}>
          <circle r={0.3 * size} strokeWidth={2} style={{ fill: SURFACE, stroke: EDGE }} />
          <Text text={String(count)} size={1.3 * text} />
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
    "This is a made-up example. Three balancers see a stale count of 0 for s2. They all pick it, so its line is the longest.",
  Picture,
} satisfies Drawing<null>;
