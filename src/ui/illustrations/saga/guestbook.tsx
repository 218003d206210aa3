/** A close-up of the hotel's guest book, in which a retry's ID matches the first request's. */
import type { Stop } from "../../../protocols/saga/trip.ts";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  Link,
  Person,
  SCENERY,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";
import { Land } from "./parts/Scenery.tsx";

/** Draws an open book with a line for each request. A repeat highlights the matching IDs. */
function Book({ facts: { charges, repeats, price }, width, height }: PictureProps<Stop>) {
  const { isForChild } = useEnvironment();
  const size = width > 500 ? 21 : 14;
  const [half, page] = [width > 500 ? 300 : 176, 0.35 * height];
  const lines = [
    ...Array.from({ length: charges }, () => `Book a room: $${price}`),
    ...Array.from({ length: repeats }, () => "No new room: $0"),
  ].slice(0, 2);
  return (
    <At x={width / 2} y={0.6 * height}>
      <g strokeWidth={2} strokeLinejoin="round" style={{ stroke: EDGE }}>
        <rect
          x={-half - 5}
          y={4}
          width={2 * half + 10}
          height={page + 4}
          rx={6}
          style={{ fill: SCENERY.wood }}
        />
        {[-half, half].map((x) => (
          <path
            key={x}
            d={`M0 2 Q${x / 4} -10 ${x} 0 V${page} Q${x / 4} ${page - 8} 0 ${page + 2} Z`}
            style={{ fill: SCENERY.paper }}
          />
        ))}
      </g>
      <Text x={-half / 2} y={0.15 * page} text="What I’m asked" hue="gray" size={size} />
      <Text x={half / 2} y={0.15 * page} text="What I do" hue="gray" size={size} />
      {lines.map((line, i) => (
        <At key={i} y={(0.44 + 0.32 * i) * page}>
          <Text x={-0.92 * half} anchor="start" text={`Try ${i + 1}`} size={size} />
          <Chip
            x={-0.06 * half}
            anchor="end"
            text={isForChild ? "c1’s room" : "book trip A1"}
            hue="orange"
            look={repeats > 0 ? "solid" : "soft"}
            size={size}
          />
          <Text x={half / 2} text={line} hue={i < charges ? undefined : "good"} size={size} />
        </At>
      ))}
    </At>
  );
}

function Picture(props: PictureProps<Stop>) {
  const { facts, width, height } = props;
  const { isForChild } = useEnvironment();
  const [scale, size] = width > 500 ? [1.35, 20] : [0.8, 14];
  const [ground, person] = [0.49 * height, 76 * scale];
  const [agent, hotel, wire] = [0.13 * width, 0.82 * width, ground - 0.45 * person];
  const isRepeat = facts.repeats > 0;
  return (
    <>
      <Land width={width} height={height} ground={ground} />
      <At x={agent} y={ground}>
        <Person id="o1" look={3} mood="worried" y={-person / 2} size={person} />
        <Text y={size} text="o1" size={size} />
        {!isRepeat && (
          <Bubble y={-person - 6} shift={24} text={"No answer?\nI’ll ask again."} size={size} />
        )}
      </At>
      <At x={hotel} y={ground}>
        <Booking index={1} guests={facts.guests} scale={scale} />
        <Text y={size} text={facts.id} size={size} />
        {isRepeat && (
          <Bubble
            y={-100 * scale}
            shift={-44}
            text={`${isForChild ? "c1 again?" : "Same ID!"} That room\nis already booked.`}
            hue="good"
            size={size}
          />
        )}
      </At>
      <Book {...props} />
      <Link
        a="o1"
        b={facts.id}
        from={[agent + person / 2, wire]}
        to={[hotel - 58 * scale, wire]}
        messages={props.messages
          .filter(({ fate }) => fate === "flying")
          // The value “2” colors a request orange, as in the agency.
          .map((message) => (message.from === "o1" ? { ...message, value: "2" } : message))}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { id, charges, repeats } }) =>
    `Requests that ${id} has received for this trip: ${charges + repeats}. Rooms booked: ${charges}.`,
  Picture,
} satisfies Drawing<Stop>;
