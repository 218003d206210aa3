/** Two groups of servers, each with a loop around it. */
import type { Groups } from "../../../../protocols/raft/tour.ts";
import { Chip, color, Emblem, Machine, Text, type PictureProps } from "../../kit/index.ts";

const HUES = ["blue", "orange"] as const;

interface LoopsProps extends PictureProps<Groups> {
  /** Whether the servers appear as they are now, with their crashes, instead of as a show of hands. */
  readonly isLive?: boolean;
}

/** Lines up the servers so that each group is contiguous, and marks those that are in both. */
export function Loops({ facts: { servers, groups }, width, height, isLive }: LoopsProps) {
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
        <Machine
          key={id}
          id={id}
          x={xOf(i)}
          y={middle}
          width={Math.min(66, pitch - 18)}
          height={50}
          {...(!isLive && { isDown: false })}
          hue={(["blue", "good", "orange", "gray"] as const)[rank(id)]}
        >
          {rank(id) === 1 ? (
            <Text text="both" hue="good" size={13} />
          ) : (
            !isLive && rank(id) < 3 && <Emblem name="raised-hand" size={22} />
          )}
        </Machine>
      ))}
    </>
  );
}

export function describeGroups({ facts: { groups } }: PictureProps<Groups>): string {
  return groups.map(({ label, members }) => `${label}: ${members.join(", ")}.`).join(" ");
}
