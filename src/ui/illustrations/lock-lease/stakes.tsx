/** Two holders share a seat in one job, and only waste a sheet of paper in another. */
import {
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Ticket } from "./parts/Props.tsx";

const JOBS = [
  {
    name: "Correctness",
    prop: "seat",
    words: "That’s my seat!",
    verdict: "Needs fencing",
    mood: "sad",
    hue: "bad",
  },
  {
    name: "Efficiency",
    prop: "printer",
    words: "Oh well. A spare!",
    verdict: "A lease is enough",
    mood: "happy",
    hue: "good",
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const [size, font] = width > 500 ? [124, 23] : [66, 15];
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.night} />
      <Scenery y={0.66 * height} width={width} height={height} fill={SCENERY.stone} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />

      <path d={`M${width / 2} 0 V${height}`} strokeWidth={6} style={{ stroke: SURFACE }} />
      {JOBS.map(({ name, prop, words, verdict, mood, hue }, i) => (
        <At key={name} x={width * (0.25 + 0.5 * i)} y={0.66 * height}>
          <Text y={-0.5 * height} text={name} size={1.4 * font} />
          <Emblem name={prop} y={-size / 2} size={size} />
          {["alice", "bob"].map((id, side) => (
            <At key={id} x={(side - 0.5) * 1.8 * size}>
              <Person id={id} y={-size / 2} size={size} mood={mood} />
              {prop === "seat" ? (
                <Ticket y={0.1 * size} seat={6} isDouble size={0.6 * size} />
              ) : (
                <Emblem name="page-facing-up" y={0.1 * size} size={0.6 * size} />
              )}
            </At>
          ))}
          <Bubble x={-0.7 * size} shift={0.55 * size} y={-size - 4} text={words} size={font} />
          <Chip y={0.22 * height} text={verdict} hue={hue} look="solid" size={font} />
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
  describe: () =>
    "In this example, two holders who book a seat get the same one. Two holders who print a schedule only make a spare copy.",
  Picture,
} satisfies Drawing<null>;
