/** The two choices of PACELC: one during a partition, and one for the rest of the time. */
import {
  At,
  Chip,
  Emblem,
  ExampleTag,
  Mark,
  Panel,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Crack, Thing } from "./parts/Things.tsx";

const ROWS = [
  [
    {
      name: "Partition",
      meaning: "messages\nare lost",
      icon: <Crack from={[-8, -30]} to={[8, 30]} zigzags={5} />,
    },
    {
      name: "Availability",
      meaning: "an answer,\nmaybe stale",
      icon: <Thing value="Zoo" size={58} />,
    },
    {
      name: "Consistency",
      meaning: "never stale,\nmaybe an error",
      icon: <Mark kind="alert" size={52} />,
    },
  ],
  [
    { name: "Else", meaning: "messages\njust take time", icon: <Emblem name="snail" size={58} /> },
    {
      name: "Low latency",
      meaning: "fast, but\nmaybe stale",
      icon: <Emblem name="high-voltage" size={58} />,
    },
    {
      name: "Consistency",
      meaning: "never stale,\nbut slower",
      icon: <Mark kind="waiting" size={52} />,
    },
  ],
];

function Picture({ width, height }: PictureProps<null>) {
  const isWide = width > 500;
  const [margin, large, small] = isWide ? [12, 22, 17] : [6, 15, 13];
  const [pitch, row] = [(width - 2 * margin) / 3, (height - 3 * margin - 24) / 2];
  return (
    <>
      {ROWS.map((cells, i) => (
        <At key={i} x={margin} y={margin + i * (row + margin)}>
          <Panel x={0} y={0} width={pitch - margin} height={row} isDashed />
          <Panel
            x={pitch}
            y={0}
            width={2 * pitch}
            height={row}
            hue={i === 0 ? "orange" : "green"}
          />
          <Text x={2 * pitch} y={0.27 * row} text="or" size={large} />
          {cells.map(({ name, meaning, icon }, j) => (
            <At key={name} x={(j + 0.5) * pitch - (j === 0 ? margin / 2 : 0)}>
              <Chip
                x={-1.6 * large}
                y={0.27 * row}
                text={name[0]!}
                hue="ink"
                look="solid"
                size={1.5 * large}
              />
              <At x={1.4 * large} y={0.27 * row} scale={isWide ? 1.1 : 0.7}>
                {icon}
              </At>
              <Text y={0.58 * row} text={name} size={large} weight={800} />
              <Text y={0.8 * row} text={meaning} size={small} weight={500} />
            </At>
          ))}
        </At>
      ))}
      <ExampleTag x={width - margin} y={height - 17} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "During a partition, choose availability or consistency. Else, choose low latency or consistency.",
  Picture,
} satisfies Drawing<null>;
