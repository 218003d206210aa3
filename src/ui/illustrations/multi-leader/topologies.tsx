/** Three ways to connect four leaders, and whether a write gets from L4 to L2 while L1 is down. */
import {
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  Envelope,
  Explained,
  Mark,
  SCENERY,
  shade,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";

/** Each link is two digits. A ring's links go one way. L4 sends its write on each link that starts with 4. */
const TOPOLOGIES = [
  { name: "Ring", links: ["12", "23", "34", "41"] },
  { name: "Star", links: ["41", "12", "13"] },
  { name: "All-to-all", links: ["12", "13", "41", "23", "43", "42"] },
];
const PLACES: Readonly<Record<string, Point>> = {
  1: [0, -1.6],
  2: [1, 0],
  3: [0, 1.6],
  4: [-1, 0],
};

/** A star has L1, its hub, in the middle. */
const STAR: typeof PLACES = { 1: [0, 0.3], 2: [0.95, 1.6], 3: [0, -1.6], 4: [-0.95, 1.6] };

function Picture({ width, height }: PictureProps<object>) {
  const [reach, radius, size] = width > 500 ? [74, 27, 20] : [39, 16, 14];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.water }} />
      {TOPOLOGIES.map(({ name, links }, i) => {
        const places = name === "Star" ? STAR : PLACES;
        const placeOf = (digit: string): Point => [
          places[digit]![0] * reach,
          places[digit]![1] * reach,
        ];
        const isBlocked = !links.includes("42");
        return (
          <At key={name} x={(width * (i + 0.5)) / 3} y={height / 2}>
            <rect
              x={0.35 * size - width / 6 - 2}
              y={8 - height / 2}
              width={width / 3 + 4 - 0.7 * size}
              height={height - 16}
              rx={2 * size}
              strokeWidth={size / 4}
              style={{ fill: SCENERY.grass, stroke: SCENERY.sand }}
            />
            <Text
              y={38 - height / 2}
              text={`${name}${width > 500 ? ": " : "\n"}${links.length} links`}
              size={size + 2}
              weight={800}
            />
            {links.map((link) => {
              const [from, to] = [placeOf(link[0]!), placeOf(link[1]!)];
              if (link.startsWith("4"))
                return (
                  <Arrow
                    key={link}
                    from={from}
                    to={to}
                    gap={1.3 * radius}
                    width={5}
                    hue={link.endsWith("1") ? "bad" : "good"}
                  />
                );
              if (name === "Ring")
                return <Arrow key={link} from={from} to={to} gap={1.3 * radius} />;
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
                <g strokeWidth={2} style={{ stroke: EDGE }}>
                  <rect
                    x={-radius}
                    y={-radius}
                    width={2 * radius}
                    height={2 * radius}
                    rx={3}
                    style={{ fill: digit === "1" ? SCENERY.stone : SCENERY.wall }}
                  />
                  <rect
                    x={-radius}
                    y={-radius}
                    width={2 * radius}
                    height={1.1 * radius}
                    rx={3}
                    style={{ fill: shade(digit === "1" ? "gray" : "indigo") }}
                  />
                  <path
                    d={`M${-0.25 * radius} ${radius} v${-0.6 * radius} h${0.5 * radius} v${0.6 * radius}`}
                    style={{ fill: SCENERY.wood }}
                  />
                </g>
                <Text y={-0.45 * radius} text={`L${digit}`} size={size} fill={SURFACE} />
                {width > 500 && (digit === "4" || (digit !== "1" && !isBlocked)) && (
                  <Explained as="The write: this leader has it">
                    <Envelope y={0.55 * radius} size={27} hue="green" />
                  </Explained>
                )}
                {digit === "1" && <Mark kind="cross" x={1.1 * radius} y={-1.1 * radius} />}
              </At>
            ))}
            <Chip
              y={height / 2 - 38}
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
