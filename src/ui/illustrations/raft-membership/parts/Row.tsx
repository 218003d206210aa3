/** The servers stand in a row, with a brick wall wherever the network is partitioned. */
import type { Assembly } from "../../../../lessons/raft-membership/illustrations.ts";
import { At, EDGE, Explained, tint, useEnvironment } from "../../kit/index.ts";
import { Holdings, type Detail } from "./Holdings.tsx";
import { Robot } from "./Robot.tsx";

const BRICK = 14;

function Wall({ width, top, bottom }: { width: number; top: number; bottom: number }) {
  return Array.from({ length: Math.floor((bottom - top) / BRICK) }, (_, i) => (
    <Explained key={i} as="Brick wall: a partition, which blocks messages">
      <rect
        x={width * (i % 2 ? -0.6 : -0.4)}
        y={bottom - (i + 1) * BRICK}
        width={width}
        height={BRICK}
        rx={2}
        strokeWidth={1.4}
        style={{ fill: tint("bad", 0.7), stroke: EDGE }}
      />
    </Explained>
  ));
}

interface RowProps {
  readonly facts: Assembly;
  readonly width: number;
  readonly top: number;
  readonly size: number;
  /** If this is null, even the lists are left out. */
  readonly detail: Detail | null;
  readonly deciding?: string | null;
}

export function Row({ facts, width, top, size, detail, deciding = null }: RowProps) {
  const { isCut, isLab } = useEnvironment();
  const ids = facts.members.map(({ id }) => id);
  const [pitch, isWide] = [width / ids.length, width > 500];
  // In the lab, one cut link isn't a wall, because another server may still reach both ends.
  const hasWall = (a: string, b: string) =>
    isLab ? ids.every((id) => isCut(a, id) || isCut(id, b)) : isCut(a, b);
  return (
    <>
      {ids.slice(1).map(
        (id, i) =>
          hasWall(ids[i]!, id) && (
            <At key={id} x={(i + 1) * pitch}>
              <Wall
                width={isWide ? 20 : 8}
                top={top - 0.35 * size}
                bottom={top + (detail ? 1.7 : 1) * size}
              />
            </At>
          ),
      )}
      {facts.members.map((member, i) => {
        const isUnknown = deciding !== null && deciding !== member.id;
        // Terms matter only once there's a second leader, and two runs have no room for them.
        const hasTerm =
          isLab || (detail !== null && member.role === "leader" && facts.leaders.length > 1);
        return (
          <At key={member.id} x={(i + 0.5) * pitch} y={top}>
            <Robot
              member={member}
              facts={facts}
              size={size}
              isUnknown={isUnknown}
              hasTerm={hasTerm}
            />
            {detail && !isUnknown && (
              <At y={size + (isWide ? 19 : 14)}>
                <Holdings member={member} facts={facts} detail={detail} isWide={isWide} />
              </At>
            )}
          </At>
        );
      })}
    </>
  );
}
