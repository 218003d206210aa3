/** An example of how the guarantees carry a cause from one session to the next. */
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Head,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cake, Page } from "./parts/Props.tsx";

const SUN = <Page value="Sun" />;
const CAKE = <Cake value="Sun" />;
const SESSIONS = [
  {
    id: "c1",
    rule: "Monotonic\nwrites",
    steps: [
      { verb: "writes", prop: <Page value="Fri" /> },
      { verb: "writes", prop: SUN },
    ],
  },
  {
    id: "c2",
    rule: "Writes\nfollow reads",
    steps: [
      { verb: "sees", prop: SUN },
      { verb: "orders", prop: CAKE },
    ],
  },
  {
    id: "c3",
    rule: "Monotonic\nreads",
    steps: [
      { verb: "sees", prop: CAKE },
      { verb: "must see", prop: SUN },
    ],
  },
];

function Picture({ width, height }: PictureProps<object>) {
  const size = width > 500 ? 20 : 13;
  const [top, bottom] = [0.4 * height, 0.87 * height];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />

      {SESSIONS.map(({ id, rule, steps }, i) => {
        // The chain snakes down and up, so that each read is next to the write that it sees.
        const [first, last] = i % 2 ? [bottom, top] : [top, bottom];
        return (
          <At key={id} x={(width * (i + 0.5)) / SESSIONS.length}>
            <Head id={id} mood="happy" y={0.17 * height} size={3 * size} />
            <Arrow
              from={[0, first - 0.6 * size]}
              to={[0, last - 0.6 * size]}
              gap={2.6 * size}
              hue="blue"
              width={3}
            />
            <Chip
              y={(top + bottom) / 2 - 0.6 * size}
              text={rule}
              hue="blue"
              size={Math.min(16, size)}
            />
            {id !== "c3" && (
              <Arrow
                from={[0, last]}
                to={[width / SESSIONS.length, last]}
                gap={2.4 * size}
                width={3}
              />
            )}
            {steps.map(({ verb, prop }, step) => (
              <At key={step} y={step === 0 ? first : last} scale={size / 13}>
                <Text y={-34} text={verb} size={13} />
                {prop}
              </At>
            ))}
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
    "An example: Alice writes Fri and then Sun. Bob sees Sun and orders a cake. Carol sees the cake, so she must see Sun too.",
  Picture,
} satisfies Drawing<object>;
