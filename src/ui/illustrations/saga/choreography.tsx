/** A saga with no orchestrator: bookings pass forward between the services, and a refusal passes back. */
import type { Choreography } from "../../../protocols/saga/diagrams.ts";
import {
  Arrow,
  At,
  Bubble,
  ExampleTag,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";
import { Land, Sign } from "./parts/Scenery.tsx";

function Picture({ facts: { services, isUndone }, width, height }: PictureProps<Choreography>) {
  const column = width / services.length;
  const scale = Math.min(1.1, column / 175);
  const [ground, last] = [0.7 * height, services.length - 1];
  const [above, below, bend] = [ground - 105 * scale, ground + 34, 0.1 * height];
  const size = width > 500 ? 16 : 13;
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
        text={isUndone ? "Who do I ask about my trip?" : "Two down, one to go!"}
        size={size}
      />
      {services.map((id, i) => (
        <At key={id} x={xOf(i)} y={ground}>
          <Booking
            index={i}
            guests={isUndone || i === last ? [] : ["c1"]}
            scale={scale}
            isSoldOut={i === last}
          />
          <Text
            y={15}
            text={isUndone && i < last && width > 500 ? `${id}: refunded` : id}
            size={16}
          />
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
            width={5}
            label={`${i + 1}. ${senderOf(i)}booked`}
          />
          {isUndone && (
            <Arrow
              from={[xOf(i + 1) - 10, below]}
              to={[xOf(i) + 10, below]}
              bend={bend}
              hue="blue"
              width={5}
              label={`${2 * last - i}. ${senderOf(i + 1)}${i + 1 === last ? "refused" : "canceled"}`}
            />
          )}
        </g>
      ))}
      <ExampleTag x={width / 2} y={size + 6} size={size} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `This is a made-up example. Each booking triggers the next: ${facts.services.join(", then ")}.${facts.isUndone ? " A refusal triggers cancellations in the opposite direction." : ""}`,
  Picture,
} satisfies Drawing<Choreography>;
