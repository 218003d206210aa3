/** Straightens each ID's trail into a bar, in front of the bar that it would have in the worst order. */
import type { Track } from "../../../protocols/leader-election/pictures.ts";
import {
  Bubble,
  Chip,
  color,
  Crown,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const worstOf = ({ members: { length } }: Track): string =>
  ((length * (length + 1)) / 2).toLocaleString("en-US");

function Picture({ facts, width, height }: PictureProps<Track>) {
  const { members, trips, messages } = facts;
  const [left, right, top, floor] = [18, width - 30, 44, height - 34];
  const [pitch, hop] = [(right - left) / members.length, (floor - top) / members.length];
  const size = width > 500 ? 21 : 14;
  const oneHop = members.filter(({ id }) => trips[id]?.hops === 1);
  const distance = (rank: number) => Math.abs(rank - 0.3 * members.length);
  const example = oneHop.toSorted((a, b) => distance(a.rank) - distance(b.rank))[0] ?? members[0]!;
  const barOf = (rank: number, hops: number) => ({
    x: left + (rank - 1) * pitch,
    y: floor - hops * hop,
    width: 0.8 * pitch,
    height: hops * hop,
  });
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={floor} width={width} height={height - floor} rx={12} fill={SCENERY.grass} />
      {members.map(({ id, rank }) => (
        <g key={id}>
          <rect {...barOf(rank, rank)} width={pitch + 0.5} style={{ fill: tint("orange", 0.35) }} />
          <rect {...barOf(rank, trips[id]?.hops ?? 0)} style={{ fill: color("good") }} />
        </g>
      ))}
      <Bubble
        x={left + (example.rank - 0.6) * pitch}
        y={floor - 2 * hop}
        text={`${oneHop.length} IDs last\nonly one hop`}
        hue="good"
        size={size}
      />
      <Crown x={right - pitch / 2} y={top - 16} size={34} />
      <Text x={right - 28} y={top - 14} anchor="end" text={`a full lap: ${members.length} hops`} />
      <Chip
        x={left}
        y={76}
        anchor="start"
        text={`Worst order: ${worstOf(facts)} messages`}
        hue="orange"
        size={size}
      />
      <Chip
        x={left}
        y={76 + 2.2 * size}
        anchor="start"
        text={`This order: ${messages} messages`}
        hue="good"
        look="solid"
        size={size}
      />
      <Text x={left} y={floor + 17} anchor="start" text="ID 1" />
      <Text x={width / 2} y={floor + 17} text="one bar for each ID" />
      <Text x={right} y={floor + 17} anchor="end" text={`ID ${members.length}`} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `The IDs traveled ${facts.messages} hops in all. In the worst order, they would travel ${worstOf(facts)}.`,
  Picture,
} satisfies Drawing<Track>;
