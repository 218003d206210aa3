/** Three ways to connect four leaders. The learner moves a storm, and sees how far West’s write gets. */
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { Island } from "./parts/Island.tsx";
import { useNamedDial } from "../kit/use-dial.ts";

const LEADERS = [
  { name: "West", hue: "indigo", x: 0.13, y: 0.52 },
  { name: "North", hue: "purple", x: 0.8, y: 0.29 },
  { name: "East", hue: "orange", x: 0.53, y: 0.52 },
  { name: "South", hue: "cyan", x: 0.8, y: 0.78 },
] as const;

/** West's write follows the `route`, in order. The `spare` links carry only the other leaders' writes. */
const TOPOLOGIES = [
  {
    name: "Ring",
    route: [
      [0, 1],
      [1, 2],
      [2, 3],
    ],
    spare: [[3, 0]],
  },
  {
    name: "Star",
    route: [
      [0, 2],
      [2, 1],
      [2, 3],
    ],
    spare: [],
  },
  {
    name: "All-to-all",
    route: [
      [0, 1],
      [0, 2],
      [0, 3],
    ],
    spare: [
      [1, 2],
      [2, 3],
      [1, 3],
    ],
  },
] as const;

/** A ring has no center, so its leaders move to these places. */
const RING = [
  { x: 0.13, y: 0.52 },
  { x: 0.47, y: 0.3 },
  { x: 0.8, y: 0.52 },
  { x: 0.47, y: 0.76 },
];

function verdictOf(stranded: readonly string[], links: number): string {
  return stranded.length > 0
    ? `${stranded.join(" and ")} can’t get Oslo!`
    : `${links} links: every live leader gets Oslo`;
}

function Picture({ width, height }: PictureProps<object>) {
  const shape = useNamedDial(
    "Topology",
    TOPOLOGIES.map(({ name }) => name),
    0,
  );
  const storm = useNamedDial("Storm", ["At sea", ...LEADERS.slice(1).map(({ name }) => name)], 0);
  const { name: topology, route, spare } = TOPOLOGIES[shape.value]!;
  const scale = width > 500 ? 1.45 : 1;
  const places = shape.value === 0 ? RING : LEADERS;
  const placeOf = (i: number): Point => [places[i]!.x * width, places[i]!.y * height];
  const stormAt = (i: number): Point =>
    i === 0 ? [0.1 * width, 0.33 * height] : [placeOf(i)[0] + 48 * scale, placeOf(i)[1] + 10];
  const shapeAt = (i: number): Point => [width * (0.2 + 0.3 * i), 36 * scale];
  const reached = new Set([0]);
  for (const [from, to] of route) if (reached.has(from) && to !== storm.value) reached.add(to);
  const stranded = LEADERS.filter((_, i) => !reached.has(i) && i !== storm.value).map(
    ({ name }) => name,
  );
  const [stormX, stormY] = stormAt(storm.value);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.water }} />
      <Panel x={0.06 * width} y={3} width={0.88 * width} height={48 * scale} />
      {TOPOLOGIES.map(({ name }, i) => (
        <Text
          key={name}
          x={shapeAt(i)[0]}
          y={14 * scale}
          text={name}
          size={14 * scale}
          hue={i === shape.value ? "blue" : "gray"}
        />
      ))}
      {spare.map((link) =>
        places === RING ? (
          <Arrow
            key={link.join()}
            from={placeOf(link[0])}
            to={placeOf(link[1])}
            gap={44 * scale}
            width={2}
          />
        ) : (
          <polyline
            key={link.join()}
            points={link.map(placeOf).join(" ")}
            strokeWidth={2}
            style={{ stroke: color("gray") }}
          />
        ),
      )}
      {route.map(([from, to]) => (
        <Arrow
          key={to}
          from={placeOf(from)}
          to={placeOf(to)}
          gap={38 * scale}
          width={reached.has(to) ? 5 : 2}
          hue={reached.has(to) ? "green" : "gray"}
          isLost={to === storm.value}
          progress={to === storm.value ? 0.8 : 1}
        />
      ))}
      {LEADERS.map(({ name, hue }, i) => {
        const isDown = i > 0 && i === storm.value;
        return (
          <At key={name} x={placeOf(i)[0]} y={placeOf(i)[1]} scale={scale}>
            <Island name={name} hue={isDown ? "gray" : hue} />
            <Text
              y={9}
              size={16}
              text={reached.has(i) ? "Oslo" : isDown ? "down" : "?"}
              hue={reached.has(i) ? "green" : "bad"}
            />
          </At>
        );
      })}
      <Emblem name="cloud-with-lightning" x={stormX} y={stormY - 22 * scale} size={44 * scale} />
      <ExampleTag x={10} y={0.79 * height} anchor="start" size={13} isStacked />
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={height - 16 * scale}
          text={verdictOf(stranded, route.length + spare.length)}
          hue={stranded.length > 0 ? "bad" : "good"}
          look="solid"
          size={13 * scale}
        />
      </g>
      <Cheer when={topology === "All-to-all" && storm.value > 0} />
      <Thumb dial={shape} at={shapeAt} />
      <Thumb dial={storm} at={stormAt} isBare />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Four leaders need four links in a ring, three in a star, and six for all-to-all. A crash blocks the rest of a ring, and a crashed hub blocks a whole star.",
  Picture,
} satisfies Drawing<object>;
