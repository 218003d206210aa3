/** An example of how the guarantees carry a cause from one session to the next. */
import {
  Arrow,
  At,
  ExampleTag,
  Head,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cake, Page } from "./parts/Props.tsx";

const SUN = <Page value="Sun" />;
const CAKE = <Cake value="Sun" />;
const ROW_HUES = ["cyan", "indigo", "orange"] as const;
/** Each session's `rules` link its neighboring steps. */
const SESSIONS = [
  {
    id: "c1",
    rules: ["Monotonic\nwrites", "Read your\nwrites"],
    steps: [
      { verb: "writes", prop: <Page value="Fri" /> },
      { verb: "writes", prop: SUN },
      { verb: "must see", prop: SUN },
    ],
  },
  {
    id: "c2",
    rules: ["Writes\nfollow reads"],
    steps: [
      { verb: "sees", prop: SUN },
      { verb: "orders", prop: CAKE },
    ],
  },
  {
    id: "c3",
    rules: ["Monotonic\nreads"],
    steps: [
      { verb: "sees", prop: CAKE },
      { verb: "must see", prop: SUN },
    ],
  },
];

function Picture({ width, height }: PictureProps<object>) {
  const isWide = width > 500;
  const [left, across, top, down, scale] = isWide
    ? [126, 174, 76, 147, 1.35]
    : [68, 90, 66, 108, 1];
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      {/* Each session has its own row, so the arrows between sessions stand out. */}
      {SESSIONS.map(({ id }, i) => (
        <rect
          key={id}
          x={3}
          y={top + down * i - (isWide ? 62 : 61)}
          width={width - 6}
          height={isWide ? 130 : 104}
          rx={12}
          style={{ fill: tint(ROW_HUES[i]!, 0.14) }}
        />
      ))}
      <ExampleTag x={12} y={height - (isWide ? 48 : 22)} anchor="start" size={13} />

      {SESSIONS.map(({ id, rules, steps }, i) => (
        // The sessions form a staircase, so that each first read is below the write that it sees.
        <At key={id} x={left + across * i} y={top + down * i}>
          <Head id={id} mood="happy" x={isWide ? -76 : -45} size={isWide ? 60 : 34} />
          <Text x={isWide ? -76 : -45} y={34 * scale} text={id} size={13 * scale} weight={800} />
          {i > 0 && <Arrow from={[0, 45 * scale - down]} to={[0, -28 * scale]} width={3} />}
          {rules.map((rule, step) => (
            <At key={rule} x={across * step}>
              <Arrow from={[0, 0]} to={[across, 0]} gap={28 * scale} hue="blue" width={3} />
              <Text
                x={across / 2}
                y={isWide ? -28 : -43}
                text={rule}
                hue="blue"
                size={isWide ? 17 : 13}
              />
            </At>
          ))}
          {steps.map(({ verb, prop }, step) => (
            <At key={step} x={across * step} scale={scale}>
              <Text y={34} text={verb} size={13} />
              {prop}
            </At>
          ))}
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
    "An example: Alice writes Fri and then Sun, so she must see Sun. Bob sees Sun and orders a cake. Carol sees the cake, so she must see Sun too.",
  Picture,
} satisfies Drawing<object>;
