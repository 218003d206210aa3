/** Three ways to connect four leaders, and whether a write gets from L4 to L2 while L1 is down. */
import {
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  Mark,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";

/** Each link is two digits. A ring's links go one way. `route` is the first link that L4's write takes. */
const TOPOLOGIES = [
  { name: "Ring", links: ["12", "23", "34", "41"], route: "41" },
  { name: "Star", links: ["41", "12", "13"], route: "41" },
  { name: "All-to-all", links: ["12", "13", "41", "23", "34", "42"], route: "42" },
];
const PLACES: Readonly<Record<string, Point>> = {
  1: [0, -1.6],
  2: [1, 0],
  3: [0, 1.6],
  4: [-1, 0],
};

function Picture({ width, height }: PictureProps<object>) {
  const [reach, radius, size] = width > 500 ? [78, 27, 20] : [42, 16, 14];
  const placeOf = (digit: string): Point => [PLACES[digit]![0] * reach, PLACES[digit]![1] * reach];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.water }} />
      {TOPOLOGIES.map(({ name, links, route }, i) => {
        const isBlocked = route.endsWith("1");
        return (
          <At key={name} x={(width * (i + 0.5)) / 3} y={height / 2}>
            <Text y={-0.42 * height} text={name} size={size + 2} weight={800} />
            {links.map((link) => {
              const [from, to] = [placeOf(link[0]!), placeOf(link[1]!)];
              if (link === route)
                return (
                  <Arrow
                    key={link}
                    from={from}
                    to={to}
                    gap={radius + 2}
                    width={5}
                    hue={isBlocked ? "bad" : "good"}
                  />
                );
              if (name === "Ring") return <Arrow key={link} from={from} to={to} gap={radius + 2} />;
              return (
                <polyline
                  key={link}
                  points={[from, to].join(" ")}
                  strokeWidth={2.5}
                  style={{ stroke: color("gray") }}
                />
              );
            })}
            {Object.keys(PLACES).map((digit) => (
              <At key={digit} x={placeOf(digit)[0]} y={placeOf(digit)[1]}>
                <circle
                  r={radius}
                  strokeWidth={2}
                  style={{ fill: digit === "1" ? SCENERY.stone : SCENERY.grass, stroke: EDGE }}
                />
                <Text text={`L${digit}`} size={size} />
                {digit === "1" && <Mark kind="cross" x={0.9 * radius} y={-0.8 * radius} />}
              </At>
            ))}
            <Chip
              y={0.42 * height}
              text={isBlocked ? "Blocked" : "Gets through"}
              hue={isBlocked ? "bad" : "good"}
              look="solid"
              size={size}
            />
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "With L1 down, a write from L4 can’t reach L2 in a ring or a star. With all-to-all links, it goes directly.",
  Picture,
} satisfies Drawing<object>;
