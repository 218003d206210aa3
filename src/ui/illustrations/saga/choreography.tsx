/** A saga with no orchestrator: bookings pass forward between the services. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  ExampleTag,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";
import { Land, Sign } from "./parts/Scenery.tsx";

function Picture({ facts: services, width, height }: PictureProps<readonly string[]>) {
  const column = width / services.length;
  const scale = Math.min(1.3, column / 175);
  const [ground, last] = [0.86 * height, services.length - 1];
  const [above, bend] = [ground - 105 * scale, 0.11 * height];
  const size = width > 500 ? 20 : 13;
  const xOf = (i: number) => (i + 0.5) * column;
  const senderOf = (i: number) => (width > 500 ? `${services[i]} ` : "");
  return (
    <>
      <Land width={width} height={height} ground={ground} />
      <Person id="c1" x={0.09 * width} y={0.17 * height} size={0.19 * height} mood="neutral" />
      <Bubble
        x={0.17 * width}
        y={0.16 * height}
        side="right"
        text="No agent? Good luck!"
        size={size}
      />
      {services.map((id, i) => (
        <At key={id} x={xOf(i)} y={ground}>
          <Booking
            index={i}
            guests={i === last ? [] : ["c1"]}
            scale={scale}
            isSoldOut={i === last}
          />
          <Text y={15} text={id} size={16} />
          {i === last && <Sign y={-22 * scale} text="sold out" hue="bad" size={size} />}
        </At>
      ))}
      {services.slice(1).map((id, i) => (
        <g key={id}>
          <Arrow
            from={[xOf(i) + 10, above]}
            to={[xOf(i + 1) - 10, above]}
            bend={bend}
            hue="good"
            width={6}
          />
          <Chip
            x={xOf(i + 0.5)}
            y={above - bend}
            text={`${i + 1}. ${senderOf(i)}booked`}
            hue="good"
            size={size}
          />
        </g>
      ))}
      <ExampleTag x={width - 8} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `This is a made-up example. Each booking triggers the next: ${facts.join(", then ")}.`,
  Picture,
} satisfies Drawing<readonly string[]>;
