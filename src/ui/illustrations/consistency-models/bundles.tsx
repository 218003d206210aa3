/** An example of two transactions whose writes either interleave or stay together. */
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Head,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Dish, Page } from "./parts/Props.tsx";

/** Who makes each write, and what it writes. */
const WRITES = {
  Sun: { by: "c1", prop: <Page day="Sun" /> },
  Cake: { by: "c1", prop: <Dish food="Cake" /> },
  Fri: { by: "c2", prop: <Page day="Fri" /> },
  Pie: { by: "c2", prop: <Dish food="Pie" /> },
};
const ORDERS = [
  {
    title: "Only linearizable",
    writes: ["Sun", "Fri", "Pie", "Cake"],
    result: "Fri, Cake:\nno one’s plan",
    hue: "bad",
  },
  {
    title: "Serializable",
    writes: ["Sun", "Cake", "Fri", "Pie"],
    result: "Fri, Pie:\nc2’s plan",
    hue: "good",
  },
] as const;

function Picture({ width, height }: PictureProps<object>) {
  const size = width > 500 ? 20 : 13;
  const step = 0.162 * width;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.paper }} />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />

      {ORDERS.map(({ title, writes, result, hue }, row) => (
        <At key={title} x={10} y={(0.3 + 0.47 * row) * height}>
          <Text y={-4.8 * size} anchor="start" text={title} size={1.1 * size} />
          {writes.map((name, i) => (
            <At key={name} x={step * (i + 0.5)}>
              <rect
                x={-step / 2}
                y={-3.7 * size}
                width={step}
                height={7.8 * size}
                style={{ fill: tint(WRITES[name].by === "c1" ? "cyan" : "indigo", 0.25) }}
              />
              <Head id={WRITES[name].by} mood="happy" y={-2.1 * size} size={2.2 * size} />
              <At y={1.6 * size} scale={size / 13}>
                {WRITES[name].prop}
              </At>
            </At>
          ))}
          <Arrow from={[4 * step + 3, 0]} to={[4.3 * step, 0]} />
          <Chip x={5.1 * step} text={result} hue={hue} size={size} />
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
    "An example: Alice writes Sun and Cake, and Bob writes Fri and Pie. Linearizable writes can interleave and leave Fri and Cake. Serializable transactions leave one person’s whole plan.",
  Picture,
} satisfies Drawing<object>;
