/** Orchestration next to choreography: who can answer a traveler's question, and what each style costs. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  ExampleTag,
  Mark,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";

const STYLES = [
  {
    name: "Orchestration",
    hasAgent: true,
    good: "One log shows the whole trip",
    bad: "An extra server to run",
  },
  {
    name: "Choreography",
    hasAgent: false,
    good: "No central server",
    bad: "No one sees the whole trip",
  },
];
const STEPS = [0, 1, 2];

type SideProps = Pick<PictureProps<null>, "width" | "height"> & {
  readonly side: (typeof STYLES)[number];
};

/** Draws one style in a column of this width. The origin is the middle of the column's top. */
function Side({ side: { name, hasAgent, good, bad }, width, height }: SideProps) {
  const isLarge = width > 250;
  const [size, person] = isLarge ? [18, 70] : [13, 40];
  const [gap, ground, desk] = [0.31 * width, 0.76 * height, 0.44 * height];
  const scale = gap / 175;
  const roof = ground - 100 * scale;
  return (
    <>
      <Panel x={4 - width / 2} y={0.24 * height} width={width - 8} height={0.76 * height - 5} />
      <Chip y={0.24 * height} text={name} hue="ink" look="solid" size={size + 2} />
      {STEPS.map((i) => (
        <g key={i}>
          {hasAgent && (
            <path
              d={`M${-0.22 * width} ${desk + 0.4 * person} L${(i - 1) * gap} ${ground - 68 * scale}`}
              strokeWidth={2.5}
              style={{ stroke: EDGE }}
            />
          )}
          {!hasAgent && i > 0 && (
            <Arrow
              from={[(i - 2) * gap + 6, roof]}
              to={[(i - 1) * gap - 6, roof]}
              bend={0.16 * gap}
              hue="good"
              width={4}
            />
          )}
          <At x={(i - 1) * gap} y={ground}>
            <Booking index={i} guests={i < 2 ? ["c1"] : []} scale={scale} />
          </At>
        </g>
      ))}
      {hasAgent ? (
        <At x={-0.22 * width} y={desk}>
          <Person id="o1" look={3} size={person} mood="happy" />
          <Bubble
            x={0.5 * person}
            y={-8}
            side="right"
            text={"Two done,\none to go!"}
            hue="good"
            size={size}
          />
        </At>
      ) : (
        ["Ask\nHotel!", "Ask\nCar!", "Who?"].map((text, i) => (
          <Bubble
            key={text}
            x={(i - 1) * gap}
            y={roof - 0.22 * gap}
            text={text}
            hue="warning"
            size={size}
          />
        ))
      )}
      {[good, bad].map((text, i) => (
        <At key={text} x={size + 4 - width / 2} y={height * (0.83 + 0.1 * i)}>
          <Mark kind={i === 0 ? "check" : "cross"} size={size + 4} />
          <Text x={size} anchor="start" text={text} max={width - 3 * size - 8} size={size} />
        </At>
      ))}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const size = width > 500 ? 20 : 13;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <At x={(width > 500 ? 0.3 : 0.1) * width} y={0.1 * height}>
        <Person id="c1" size={0.17 * height} mood="worried" />
        <Bubble x={0.09 * height} side="right" text="How’s my trip coming?" size={size} />
      </At>
      <ExampleTag x={width - 8} y={16} anchor="end" size={13} />
      {STYLES.map((side, i) => (
        <At key={side.name} x={(width * (2 * i + 1)) / 4}>
          <Side side={side} width={width / 2} height={height} />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => STYLES.map(({ name, good, bad }) => `${name}: ${good}. ${bad}.`).join(" "),
  Picture,
} satisfies Drawing<null>;
