/** The four guarantees in a grid, each with the problem that it prevents. */
import {
  Arrow,
  At,
  Emblem,
  ExampleTag,
  Mark,
  Panel,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cake, GROUND, ICONS, Page, Ticket } from "./parts/Props.tsx";

/** The guarantees, row by row. Each problem is a first step, and a second one that goes wrong. */
const CELLS = [
  {
    name: "Read your writes",
    before: "Sun",
    after: <Page value="Fri" />,
    story: "My change vanished",
  },
  {
    name: "Monotonic writes",
    before: "Sat",
    after: <Page value="Sun" />,
    story: "My older write won",
    result: { label: "kept", value: "Sat" },
  },
  {
    name: "Monotonic reads",
    before: "Sun",
    after: <Page value="Fri" />,
    story: "Time ran backward",
  },
  {
    name: "Writes follow reads",
    before: "Sun",
    after: <Cake value="Sun" />,
    story: "Sun cake, Fri party",
    result: { label: "party", value: "Fri" },
  },
];

function Picture({ width, height }: PictureProps<object>) {
  const isWide = width > 500;
  const [left, top, size, scale] = isWide ? [90, 44, 20, 1.45] : [48, 30, 14, 1];
  const [across, down] = [(width - left) / 2, (height - top) / 2];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: GROUND }} />
      {["Check before a read", "Check before a write"].map((text, i) => (
        <Text key={text} x={left + across * (i + 0.5)} y={top / 2} text={text} size={size} />
      ))}
      {(["write", "read"] as const).map((past, i) => (
        <At key={past} x={left / 2} y={top + down * (i + 0.5)}>
          <g transform={`translate(0 ${-1.6 * size}) scale(${left / 140} ${size / 11})`}>
            <Ticket isRead={past === "read"} />
          </g>
          <Emblem name={ICONS[past]} y={-1.6 * size} size={1.6 * size} />
          <Text y={size} text={`What\nI ${i === 0 ? "wrote" : "saw"}`} size={size - 1} />
        </At>
      ))}
      {CELLS.map(({ name, before, after, story, result }, i) => (
        <At
          key={name}
          x={left + across * ((i % 2) + 0.5) - 3}
          y={top + down * (Math.floor(i / 2) + 0.5) - 3}
        >
          <Panel x={3 - across / 2} y={3 - down / 2} width={across - 6} height={down - 6} />
          <Text y={-0.38 * down} text={name} hue="blue" size={size} weight={800} />
          <At y={-0.04 * down} scale={scale}>
            <At x={result ? (isWide ? -74 : -50) : -42}>
              <Page value={before} />
              <Text y={34} text={i < 2 ? "wrote" : "saw"} size={13} />
            </At>
            <At x={result ? -42 : 0}>
              {!result && <Arrow from={[-14, 0]} to={[14, 0]} />}
              {result &&
                isWide &&
                [5, 79].map((x) => <Arrow key={x} from={[x - 10, 0]} to={[x + 10, 0]} />)}
              <At x={42}>
                {after}
                <Text y={34} text={i % 2 ? "wrote" : "saw"} size={13} />
              </At>
              {result && (
                <At x={isWide ? 116 : 92}>
                  <Text y={34} text={result.label} size={13} />
                  <Page value={result.value} />
                </At>
              )}
              <Mark kind="cross" x={result ? (isWide ? 136 : 110) : 65} y={-22} size={16} />
            </At>
          </At>
          <Text
            y={0.39 * down}
            text={`${isWide ? "Prevents " : ""}“${story}”`}
            size={isWide ? 17 : 13}
          />
        </At>
      ))}
      <ExampleTag x={3} y={16} anchor="start" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => CELLS.map(({ name, story }) => `${name} prevents “${story}.”`).join(" "),
  Picture,
} satisfies Drawing<object>;
