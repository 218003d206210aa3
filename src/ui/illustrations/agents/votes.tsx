/** An example of two teams that vote on the cake's translation. */
import {
  At,
  Bubble,
  Chip,
  ExampleTag,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Robot } from "./parts/Agent.tsx";

const TEAMS = [
  {
    name: "Three copies of Bolt",
    hues: ["orange", "orange", "orange"],
    result: "Wrong,\n3 to 0",
    isRight: false,
  },
  {
    name: "Three unrelated agents",
    hues: ["orange", "purple", "cyan"],
    result: "Right,\n2 to 1",
    isRight: true,
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const font = width > 500 ? 20 : 13;
  return (
    <>
      {TEAMS.map(({ name, hues, result, isRight }, row) => (
        <At key={name} y={(row * height) / 2}>
          <rect width={width} height={height / 2 - 6} rx={12} style={{ fill: SCENERY.sky }} />
          <Text x={14} y={22} anchor="start" text={name} size={font} />
          {hues.map((hue, i) => (
            <At key={i} x={width * (0.13 + 0.23 * i)} y={0.36 * height}>
              <At scale={height / 370}>
                <Robot hue={hue} face="proud" />
              </At>
              <Bubble
                y={-0.125 * height}
                text={hue === "orange" ? "Nut-free!" : "With nuts!"}
                hue={hue === "orange" ? "bad" : "good"}
                size={font}
              />
            </At>
          ))}
          <Chip
            x={0.86 * width}
            y={0.19 * height}
            text={result}
            hue={isRight ? "good" : "bad"}
            look="solid"
            size={font}
          />
          <Person
            look={4}
            x={0.86 * width}
            y={0.38 * height}
            size={0.19 * height}
            mood={isRight ? "happy" : "sad"}
          />
        </At>
      ))}
      <ExampleTag x={width - 6} y={18} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example. Three copies of Bolt all call the cake nut-free. In a mixed team, two other agents outvote Bolt.",
  Picture,
} satisfies Drawing<null>;
