/** Three views of the same three writes. Only the one with a gap is not a prefix. */
import {
  Arrow,
  At,
  Chip,
  Panel,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cake, Page } from "./parts/Props.tsx";

const WRITES = [
  { name: "Fri", prop: <Page value="Fri" /> },
  { name: "Sun", prop: <Page value="Sun" /> },
  { name: "Cake", prop: <Cake value="Sun" /> },
];
const VIEWS = [
  { id: "n2", clerk: 5, has: ["Fri"], verdict: "Stale,\nbut no gap", hue: "good" },
  { id: "n1", clerk: 6, has: ["Fri", "Sun"], verdict: "Newer,\nand no gap", hue: "good" },
  { id: "n3", clerk: 4, has: ["Fri", "Cake"], verdict: "Skipped\na write!", hue: "bad" },
] as const;

function Picture({ width, height }: PictureProps<object>) {
  const size = width > 500 ? 20 : 13;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sand }} />

      {VIEWS.map(({ id, clerk, has, verdict, hue }, row) => (
        <At key={id} y={(0.18 + 0.32 * row) * height}>
          <Panel
            x={8}
            y={-0.145 * height}
            width={width - 16}
            height={0.29 * height}
            hue={hue === "bad" ? hue : undefined}
          />
          <Person
            look={clerk}
            shirt="gray"
            mood={hue === "bad" ? "worried" : "happy"}
            x={0.1 * width}
            y={-0.6 * size}
            size={4.2 * size}
          />
          <Chip x={0.1 * width} y={2 * size} text={`At ${id}`} hue="brown" size={size} />
          {WRITES.map(({ name, prop }, i) => (
            <At key={name} x={(0.26 + 0.19 * i) * width} scale={width > 500 ? 1.8 : 1}>
              {i > 0 && <Arrow from={[-44, 0]} to={[-27, 0]} width={1.5} />}
              {has.some((one) => one === name) ? (
                prop
              ) : (
                <>
                  <Panel
                    x={-23}
                    y={-23}
                    width={46}
                    height={46}
                    hue={hue === "bad" ? hue : "gray"}
                    isDashed
                  />
                  <Text
                    text={hue === "bad" ? `no\n${name}` : "not\nyet"}
                    hue={hue === "bad" ? hue : "gray"}
                    size={13}
                    weight={500}
                  />
                </>
              )}
            </At>
          ))}
          <Text x={0.85 * width} text={verdict} hue={hue} size={1.1 * size} />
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
    "The writes were Fri, Sun, and the cake. B has seen the first, and A has seen the first two. C has Fri and the cake, with a gap where Sun belongs.",
  Picture,
} satisfies Drawing<object>;
