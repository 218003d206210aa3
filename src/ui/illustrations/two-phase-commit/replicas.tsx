/** A what-if: the coordinator's log is on three machines, so a standby can announce the decision. */
import {
  Arrow,
  Chip,
  color,
  ExampleTag,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { DESK_HEIGHT, layoutOf } from "./parts/layout.ts";
import { Replica, replicaDeskOf } from "./parts/Replica.tsx";
import { Backdrop, PosedShop } from "./parts/Vignette.tsx";

/** The first two machines logged the decision, and the last two are read during the takeover. */
const MAJORITIES = [
  { text: "These two\nlogged it first", short: "2 logged it first", hue: "good" },
  { text: "Standby 2\nreads these", short: "2 logs read", hue: "purple" },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const layout = layoutOf(width, height);
  const { columns, top, shopWidth, shopHeight, isNarrow } = layout;
  const { level, deskWidth } = replicaDeskOf(layout);
  const [roof, pad] = isNarrow ? [top + 34, 3] : [top + 40, 10];
  return (
    <>
      <Backdrop width={width} height={height} ground={roof + shopHeight} />
      {MAJORITIES.map(({ text, short, hue }, i) => (
        <g key={hue}>
          <rect
            x={columns[i]! - deskWidth / 2 - pad}
            y={3 + 4 * i}
            width={columns[1]! - columns[0]! + deskWidth + 2 * pad}
            height={level + DESK_HEIGHT + 2}
            rx={12}
            strokeWidth={2.5}
            fillOpacity={0.13}
            style={{ fill: color(hue), stroke: color(hue) }}
          />
          <Text
            x={
              isNarrow
                ? i === 0
                  ? 6
                  : width - 6
                : (columns[i]! + columns[i + 1]!) / 2 + 32 * (2 * i - 1)
            }
            y={isNarrow ? level + DESK_HEIGHT + 20 : 30}
            anchor={isNarrow ? (i === 0 ? "start" : "end") : "middle"}
            text={isNarrow ? short : text}
            hue={hue}
            size={isNarrow ? 13 : 15}
          />
        </g>
      ))}
      {columns.map((x, i) => (
        <g key={x}>
          <Replica index={i} layout={layout} record="commit" isDown={i === 0} isLeader={i === 2} />
          <Arrow
            from={[columns[2]! + (0.08 * i - 0.48) * deskWidth, level + DESK_HEIGHT]}
            to={[x, roof - 8]}
            gap={4}
            hue="good"
            width={3.5}
            label="commit"
            labelAt={i === 0 ? 0.8 : 0.6}
          />
          <PosedShop
            index={i}
            x={x}
            ground={roof + shopHeight}
            width={shopWidth}
            height={shopHeight}
            state="committed"
            record="commit"
          />
        </g>
      ))}
      <Arrow
        from={[columns[1]! + deskWidth / 2 - (isNarrow ? 14 : 2), level + 37]}
        to={[columns[2]! - deskWidth / 2 + (isNarrow ? 6 : 2), level + 37]}
        hue="purple"
        width={3.5}
      />
      <Chip
        x={(columns[1]! + columns[2]!) / 2}
        y={level + (isNarrow ? -12 : 12)}
        text="copy"
        hue="purple"
        look="solid"
        size={13}
      />
      <ExampleTag x={4} y={0.49 * height} anchor="start" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Two of three machines logged “commit.” The first has crashed, so a standby copies “commit” to its own log and then tells the participants.",
  Picture,
} satisfies Drawing<null>;
