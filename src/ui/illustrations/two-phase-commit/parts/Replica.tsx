/** One of the three machines that keep the coordinator's log. */
import {
  At,
  Crown,
  EDGE,
  Emblem,
  Explained,
  Mark,
  Person,
  SCENERY,
  Text,
} from "../../kit/index.ts";
import { DESK_HEIGHT, type Layout } from "./layout.ts";
import { LogSlip } from "./Storefront.tsx";

const ROLES = ["Coordinator", "Standby 1", "Standby 2"];

/** Returns the top and the width of the replicas' desks. */
export const replicaDeskOf = ({ desk, shopWidth, isNarrow }: Layout) => ({
  level: desk[1] + 12,
  deskWidth: shopWidth - (isNarrow ? 0 : 30),
});

interface ReplicaProps {
  readonly index: number;
  readonly layout: Layout;
  readonly record: string;
  readonly isDown: boolean;
  readonly isLeader: boolean;
}

export function Replica({ index, layout, record, isDown, isLeader }: ReplicaProps) {
  const { columns, person, isNarrow } = layout;
  const { level, deskWidth } = replicaDeskOf(layout);
  return (
    <At x={columns[index]!} y={level}>
      <At y={-0.44 * person} rotate={isDown ? 16 : 0} opacity={isDown ? 0.35 : 1}>
        <Person look={3 + index} size={person} mood={isDown ? "asleep" : "neutral"} />
      </At>
      {isDown && <Mark kind="cross" x={0.06 * person} y={-0.63 * person} size={0.42 * person} />}
      {isDown && (
        <Emblem name="collision" x={-0.7 * person} y={-0.3 * person} size={0.55 * person} />
      )}
      {isLeader && (
        <Explained as="In charge: the machine that tells the shops">
          <Crown x={0.7 * person} y={-0.2 * person} size={0.55 * person} />
        </Explained>
      )}
      <rect
        x={-deskWidth / 2}
        width={deskWidth}
        height={DESK_HEIGHT}
        rx={5}
        strokeWidth={2}
        style={{ fill: isDown ? SCENERY.stone : SCENERY.wood, stroke: EDGE }}
      />
      <Text
        y={13}
        text={ROLES[index]!}
        hue={isDown ? "bad" : undefined}
        size={isNarrow ? 13 : 15}
      />
      <At y={37}>
        <LogSlip text={record} isBold width={deskWidth - 8} />
      </At>
    </At>
  );
}
