/** An example of strict consistency, which would need news to travel faster than light. */
import {
  Arrow,
  At,
  EDGE,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Page } from "./parts/Props.tsx";

/** Both globes have a radius of 90. */
const EARTH = (
  <>
    <circle r={90} style={{ fill: SCENERY.water }} />
    <path
      d="M-62 -48 Q-35 -78 -8 -62 Q0 -42 -22 -30 Q-36 -14 -20 0 Q12 8 -2 36 Q-14 50 -22 74 Q-38 56 -38 34 Q-52 18 -40 0 Q-76 -18 -62 -48 Z M28 -56 Q58 -64 74 -30 Q86 0 70 20 Q62 52 48 48 Q38 30 40 10 Q12 4 20 -18 Q40 -32 28 -56 Z"
      style={{ fill: SCENERY.grass }}
    />
  </>
);
const MOON = (
  <>
    <circle r={90} style={{ fill: SCENERY.stone }} />
    <g style={{ fill: SCENERY.metal }}>
      <circle cx={-38} cy={-28} r={20} />
      <circle cx={42} cy={-12} r={12} />
      <circle cx={18} cy={46} r={17} />
      <circle cx={-42} cy={36} r={8} />
    </g>
  </>
);

const PLACES = [
  { id: "c1", globe: EARTH, x: 0.2, words: "Writes on Earth" },
  { id: "c3", globe: MOON, x: 0.8, words: "Must see it on the\nmoon, instantly" },
];

function Picture({ width, height }: PictureProps<null>) {
  const size = width > 500 ? 20 : 13;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.night} />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />

      {PLACES.map(({ id, globe, x, words }) => (
        <At key={id} x={x * width} y={0.72 * height}>
          <g transform={`scale(${size / 20})`} strokeWidth={2} style={{ stroke: EDGE }}>
            {globe}
          </g>
          <Person
            id={id}
            mood={id === "c1" ? "happy" : "worried"}
            y={-6.3 * size}
            size={5 * size}
          />
          <Text y={-10.6 * size} text={words} size={size} />
        </At>
      ))}
      <Arrow
        from={[0.3 * width, 0.47 * height]}
        to={[0.7 * width, 0.47 * height]}
        isDashed
        width={3}
      />
      <At x={0.38 * width} y={0.47 * height} scale={size / 13}>
        <Page day="Fri" />
      </At>
      <Text x={width / 2} y={0.64 * height} text={"Even light\nneeds 1.3 s"} size={size} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: Alice writes Fri on Earth. Strict consistency requires Carol to get it on the moon an instant later, but even light needs 1.3 seconds.",
  Picture,
} satisfies Drawing<null>;
