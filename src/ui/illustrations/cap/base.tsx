/** Three moments of the conflict between Park and Lake, one for each part of BASE. */
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  hueOf,
  Machine,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Crack, Note } from "./parts/Things.tsx";

const MOMENTS = [
  { letters: "BA", name: "Basically available", meaning: "Both sides answer.", hers: "Park" },
  {
    letters: "S",
    name: "Soft state",
    meaning: "A copy can change\nwith no new write.",
    hers: "Park",
  },
  { letters: "E", name: "Eventually consistent", meaning: "The copies converge.", hers: "Lake" },
];

function Picture(frame: PictureProps<null>) {
  const isWide = frame.width > 500;
  const margin = isWide ? 10 : 4;
  const [width, height] = [frame.width - 2 * margin, frame.height - 2 * margin];
  const [half, size] = [height / 6 - 4, isWide ? 19 : 13];
  const body = isWide ? { width: 110, height: 84 } : { width: 78, height: 60 };
  const [near, far] = [0.54 * width, 0.875 * width];
  const middle = (near + far) / 2;
  return (
    <At x={margin} y={margin}>
      {MOMENTS.map(({ letters, name, meaning, hers }, i) => (
        <At key={letters} y={(height * (i + 0.5)) / 3}>
          <Panel
            x={1}
            y={-half}
            width={width - 2}
            height={2 * half}
            hue={i === 2 ? "good" : undefined}
          />
          <Chip
            x={12}
            y={-0.6 * half}
            anchor="start"
            text={letters}
            hue="blue"
            look="solid"
            size={size + 2}
          />
          <Text x={12} y={-0.06 * half} anchor="start" text={name} size={isWide ? 22 : 13} />
          <Text x={12} y={0.5 * half} anchor="start" text={meaning} size={size} weight={500} />
          <Machine kind="database" id="n1" x={near} {...body}>
            {i === 1 ? (
              <Chip text={hers} look="gone" size={size} />
            ) : (
              <Note value={hers} size={size} />
            )}
          </Machine>
          <Machine kind="database" id="n5" x={far} {...body}>
            <Note value="Lake" size={size} />
          </Machine>
          {i === 0 && <Crack from={[middle, 4 - half]} to={[middle, half - 4]} />}
          {i === 1 && (
            <Arrow
              from={[far, 0]}
              to={[near, 0]}
              gap={body.width / 2 + 4}
              hue={hueOf("Lake")}
              width={5}
            />
          )}
          {i === 2 && <Text x={middle} text="=" size={2.5 * size} hue="good" />}
          {isWide && (
            <Person id="c1" x={near - 98} y={8} size={76} mood={i === 0 ? "happy" : "waiting"} />
          )}
        </At>
      ))}
      <ExampleTag x={isWide ? 70 : 58} y={height / 6 - 0.6 * half} anchor="start" size={13} />
    </At>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Basically available: both sides accepted a write. Soft state: Lake replaced Park with no new write. Eventually consistent: both sides have Lake.",
  Picture,
} satisfies Drawing<null>;
