/** Two requests that each run twice. Only one of them is harmless to repeat. */
import {
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const REQUESTS = [
  {
    title: "“Show the guitar” × 2",
    emblem: "guitar",
    results: [0],
    says: "Same page!",
    verdict: "Idempotent",
    hue: "good",
    mood: "happy",
  },
  {
    title: "“Charge $100” × 2",
    emblem: "money-bag",
    results: [-1, 1],
    says: "I paid $200?!",
    verdict: "Not idempotent",
    hue: "bad",
    mood: "sad",
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const [size, text] = [0.28 * height, width > 500 ? 22 : 15];
  return (
    <>
      <ExampleTag x={width / 2} y={14} size={13} />
      {REQUESTS.map(({ title, emblem, results, says, verdict, hue, mood }, i) => (
        <At key={title} x={width * (0.25 + 0.5 * i)}>
          <Panel x={4 - width / 4} y={32} width={width / 2 - 8} height={height - 34} hue={hue} />
          <Text y={0.15 * height} text={title} size={text} />
          {results.map((side) => (
            <Emblem
              key={side}
              name={emblem}
              x={0.42 * side * size}
              y={0.33 * height}
              size={0.85 * size}
            />
          ))}
          <Person look={3} y={0.74 * height} size={size} mood={mood} />
          <Bubble y={0.59 * height} text={says} size={text} />
          <Chip y={0.93 * height} text={verdict} hue={hue} look="solid" size={text} />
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
    "In this example, loading a page twice is harmless, but charging $100 twice costs $200.",
  Picture,
} satisfies Drawing<null>;
