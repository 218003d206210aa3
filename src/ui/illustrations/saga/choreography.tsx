/** A saga with no orchestrator: bookings pass forward between the services, and a refusal passes back. */
import type { Choreography } from "../../../protocols/saga/diagrams.ts";
import { Arrow, At, Chip, SCENERY, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";

function Picture({ facts: { services }, width, height }: PictureProps<Choreography>) {
  const column = width / services.length;
  const scale = Math.min(1.1, column / 175);
  const [ground, last] = [0.58 * height, services.length - 1];
  const [above, below, bend] = [ground - 105 * scale, ground + 34, 0.13 * height];
  const xOf = (i: number) => (i + 0.5) * column;
  const senderOf = (i: number) => (width > 500 ? `${services[i]} ` : "");
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <rect
        y={ground - 20}
        width={width}
        height={height - ground + 20}
        style={{ fill: SCENERY.grass }}
      />
      {services.map((id, i) => (
        <At key={id} x={xOf(i)} y={ground}>
          <Booking index={i} guests={[]} scale={scale} />
          <Text y={15} text={id} size={16} />
          {i === last && <Chip y={-45 * scale} text="sold out" hue="ink" look="solid" size={16} />}
        </At>
      ))}
      {services.slice(1).map((id, i) => (
        <g key={id}>
          <Arrow
            from={[xOf(i) + 10, above]}
            to={[xOf(i + 1) - 10, above]}
            bend={bend}
            hue="good"
            width={5}
            label={`${i + 1}. ${senderOf(i)}booked`}
          />
          <Arrow
            from={[xOf(i + 1) - 10, below]}
            to={[xOf(i) + 10, below]}
            bend={bend}
            hue="blue"
            width={5}
            label={`${2 * last - i}. ${senderOf(i + 1)}${i + 1 === last ? "refused" : "canceled"}`}
          />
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
  describe: ({ facts }) =>
    `Each booking triggers the next: ${facts.services.join(", then ")}. A refusal triggers cancellations in the opposite direction.`,
  Picture,
} satisfies Drawing<Choreography>;
