/** Two groups of servers, each with a loop around it. */
import type { ReactNode } from "react";
import type { Groups } from "../../../../protocols/raft/tour.ts";
import { At, Chip, color, type Hue, type PictureProps } from "../../kit/index.ts";

const HUES = ["blue", "orange"] as const;

interface LoopsProps extends PictureProps<Groups> {
  /** Draws a server around the origin. Its hue is `good` if it's in both groups. */
  readonly drawServer: (id: string, hue: Hue, room: number) => ReactNode;
}

/** Lines up the servers so that each group is contiguous, and marks those that are in both. */
export function Loops({ facts: { servers, groups }, width, height, drawServer }: LoopsProps) {
  const [inFirst, inSecond] = [0, 1].map((i) => (id: string) => groups[i]!.members.includes(id));
  const rank = (id: string) => (inFirst!(id) ? Number(inSecond!(id)) : inSecond!(id) ? 2 : 3);
  const order = servers.toSorted((a, b) => rank(a) - rank(b));
  const pitch = Math.min(110, (width - 10) / order.length);
  const xOf = (i: number) => width / 2 + (i - (order.length - 1) / 2) * pitch;
  const [middle, reach] = [height / 2, 0.27 * height];
  return (
    <>
      {groups.map(({ label, members }, i) => {
        const start = order.findIndex((id) => members.includes(id));
        const [x, span] = [xOf(start) - pitch / 2 + 2, Math.max(1, members.length) * pitch - 4];
        return (
          <g key={i}>
            <rect
              x={x}
              y={middle - reach - (i === 0 ? 10 : -6)}
              width={span}
              height={2 * reach + 4}
              rx={26}
              strokeWidth={3}
              fillOpacity={0.14}
              style={{ fill: color(HUES[i]!), stroke: color(HUES[i]!) }}
            />
            <Chip
              x={x + span / 2}
              y={middle + (i === 0 ? -1 : 1) * (reach + 15)}
              text={label}
              hue={HUES[i]}
              look="solid"
            />
          </g>
        );
      })}
      {order.map((id, i) => (
        <At key={id} x={xOf(i)} y={middle}>
          {drawServer(id, (["blue", "good", "orange", "gray"] as const)[rank(id)]!, pitch)}
        </At>
      ))}
    </>
  );
}

export function describeGroups({ facts: { groups } }: PictureProps<Groups>): string {
  return groups.map(({ label, members }) => `${label}: ${members.join(", ")}.`).join(" ");
}
