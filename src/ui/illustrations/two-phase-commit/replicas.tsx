/** A what-if: the coordinator's log is on three machines, so a standby can announce the decision. */
import {
  Arrow,
  At,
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

const REPLICAS = ["Crashed", "Takes over", "Standby"];
const COMMITTED = {
  state: "committed",
  tx: 1,
  lock: null,
  locks: 0,
  record: "commit",
  isDown: false,
  isMissing: false,
} as const;

function Picture({ width, height, time }: PictureProps<null>) {
  const { columns, top, shopWidth, shopHeight, person, desk, isNarrow } = layoutOf(width, height);
  const [level, drop] = [desk[1] + 12, isNarrow ? 34 : 40];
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
      {REPLICAS.map((role, i) => (
        <At key={role} x={columns[i]!} y={level}>
          <At y={-0.44 * person} rotate={i === 0 ? 16 : 0}>
            <Person look={3 + i} size={person} mood={i === 0 ? "asleep" : "neutral"} />
          </At>
          {i === 0 && (
            <Emblem name="collision" x={0.75 * person} y={-0.3 * person} size={0.55 * person} />
          )}
          {i === 1 && <Crown x={0.7 * person} y={-0.2 * person} size={0.55 * person} />}
          <rect
            x={-deskWidth / 2}
            width={deskWidth}
            height={DESK_HEIGHT}
            rx={5}
            strokeWidth={2}
            style={{ fill: i === 0 ? SCENERY.stone : SCENERY.wood, stroke: EDGE }}
          />
          <Text y={13} text={role} hue={i === 0 ? "bad" : undefined} size={isNarrow ? 13 : 15} />
          <At y={37}>
            <LogSlip text="commit" width={deskWidth - 8} />
          </At>
        </At>
      ))}
      {columns.map((x, i) => (
        <g key={x}>
          {i < 2 && !isNarrow && (
            <Arrow
              from={[x + deskWidth / 2, level + 37]}
              to={[columns[i + 1]! - deskWidth / 2, level + 37]}
              gap={3}
              isDashed
              label="copy"
              labelAt={0.45}
            />
          )}
          <Arrow
            from={[columns[1]! + 30 * (i - 1), level + DESK_HEIGHT]}
            to={[x, top + drop - 8]}
            gap={4}
            hue="good"
            width={3.5}
            label="commit"
            labelAt={0.55}
          />
          <At x={x} y={top + drop}>
            <Storefront
              shop={{ id: `p${i + 1}`, ...COMMITTED }}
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
  describe: () =>
    "Three machines have “commit” in their logs. The first has crashed, so the second tells the participants.",
  Picture,
} satisfies Drawing<null>;
