import type { Restaurant } from "../../../../protocols/agents/restaurant.ts";
import { At, Chip, EDGE, SCENERY, Text, type PictureProps } from "../../kit/index.ts";

/** Draws what survives a crash: the manager's disk below her, and a lone agent's disk below it. */
export function Disks({
  facts: { contract, contractors, heard },
  messages,
  width,
  height,
}: PictureProps<Restaurant>) {
  const { id, tickets } = contractors[0]!;
  const ticket = tickets.at(-1);
  const [radius, size] = width > 500 ? [125, 20] : [82, 14];
  const lid = 0.15 * height;
  // A manager that polls without having heard anything can only know the contractor from her disk.
  const isRecalled = heard === null && messages.some(({ label }) => label.startsWith("how’s"));
  const disks = [
    {
      owner: "c1",
      x: radius + 4,
      text: contract && `task ${contract.number ?? "?"}\nawarded to ${contract.agent}`,
    },
    {
      owner: id,
      x: width - radius - 4,
      text: ticket && `task ${ticket.number}\n${ticket.state}`,
    },
  ];
  return disks.map(({ owner, x, text }) => (
    <At key={owner} x={x} y={lid + 4}>
      <g strokeWidth={2} style={{ stroke: EDGE, fill: SCENERY.paper }}>
        <path
          d={`M${-radius} 0 v${height - 2 * lid - 6} a${radius} ${lid} 0 0 0 ${2 * radius} 0 V0`}
        />
        <ellipse rx={radius} ry={lid} style={{ fill: SCENERY.stone }} />
      </g>
      <Text text={`${owner}’s disk`} size={size} weight={800} />
      {isRecalled && owner === "c1" && text ? (
        <Chip y={0.46 * height} text={text} hue="blue" look="solid" size={size} />
      ) : (
        <Text y={0.46 * height} text={text ?? "empty"} size={size} weight={500} />
      )}
    </At>
  ));
}
