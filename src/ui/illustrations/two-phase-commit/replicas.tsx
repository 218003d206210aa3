/** A what-if: the coordinator's log is on three machines, so a standby can announce the decision. */
import {
  Arrow,
  At,
  color,
  Crown,
  EDGE,
  Emblem,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { DESK_HEIGHT, layoutOf } from "./parts/layout.ts";
import { LogSlip, Storefront } from "./parts/Storefront.tsx";

const REPLICAS = ["Coordinator", "Standby 1", "Standby 2"];
/** The first two machines logged the decision, and the last two are read during the takeover. */
const MAJORITIES = [
  { text: "These two\nlogged it", short: "2 logged it", hue: "good" },
  { text: "Standby 1\nreads these", short: "2 logs read", hue: "purple" },
] as const;
const COMMITTED = {
  state: "committed",
  tx: 1,
  lock: null,
  locks: 0,
  record: "commit",
  isDown: false,
  isMissing: false,
} as const;

const PREPARED = {
  ...COMMITTED,
  state: "prepared",
  lock: "Mon",
  locks: 1,
  record: "voted yes",
} as const;

function Picture({ facts: hasCrashed, width, height, time }: PictureProps<boolean>) {
  const { columns, top, shopWidth, shopHeight, person, desk, isNarrow } = layoutOf(width, height);
  const [level, drop] = [desk[1] + 12, isNarrow ? 34 : 40];
  const down = hasCrashed ? 0 : -1;
  const pad = isNarrow ? 3 : 10;
  const deskWidth = shopWidth - (isNarrow ? 0 : 30);
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <rect
        y={top + drop + shopHeight}
        width={width}
        height={height}
        style={{ fill: SCENERY.sand }}
      />
      {MAJORITIES.slice(0, hasCrashed ? 2 : 1).map(({ text, short, hue }, i) => (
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
      {REPLICAS.map((role, i) => (
        <At key={role} x={columns[i]!} y={level}>
          <At y={-0.44 * person} rotate={i === down ? 16 : 0}>
            <Person look={3 + i} size={person} mood={i === down ? "asleep" : "neutral"} />
          </At>
          {i === down && (
            <Emblem name="collision" x={-0.7 * person} y={-0.3 * person} size={0.55 * person} />
          )}
          {i === down + 1 && <Crown x={0.7 * person} y={-0.2 * person} size={0.55 * person} />}
          <rect
            x={-deskWidth / 2}
            width={deskWidth}
            height={DESK_HEIGHT}
            rx={5}
            strokeWidth={2}
            style={{ fill: i === down ? SCENERY.stone : SCENERY.wood, stroke: EDGE }}
          />
          <Text y={13} text={role} hue={i === down ? "bad" : undefined} size={isNarrow ? 13 : 15} />
          <At y={37}>
            <LogSlip text={i < 2 ? "commit" : "started"} isBold width={deskWidth - 8} />
          </At>
        </At>
      ))}
      {columns.map((x, i) => (
        <g key={x}>
          {hasCrashed && (
            <Arrow
              from={[columns[1]! + 30 * (i - 1), level + DESK_HEIGHT]}
              to={[x, top + drop - 8]}
              gap={4}
              hue="good"
              width={3.5}
              label="commit"
              labelAt={0.55}
            />
          )}
          <At x={x} y={top + drop}>
            <Storefront
              shop={{ id: `p${i + 1}`, ...(hasCrashed ? COMMITTED : PREPARED) }}
              index={i}
              width={shopWidth}
              height={shopHeight}
              time={time}
              isHidden={false}
              isLab={false}
            />
          </At>
        </g>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: hasCrashed }) =>
    "Two of three machines have “commit” in their logs." +
    (hasCrashed ? " The first has crashed, so the second tells the participants." : ""),
  Picture,
} satisfies Drawing<boolean>;
