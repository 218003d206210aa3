/** Two roads with the same bookings. Each truck is one round trip from the leader to its followers. */
import type { Booking } from "../../../protocols/multi-paxos/airport.ts";
import {
  At,
  Bubble,
  Chip,
  Person,
  SCENERY,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { commandHue } from "./parts/hues.ts";
import { CarryOn } from "./parts/Luggage.tsx";
import { Chassis } from "./parts/Truck.tsx";

/** The most round trips that a road holds. */
const TRIPS = 4;

/** Draws a phase 2 trip with a passenger's booking, or an empty phase 1 trip. */
function Trip({ name }: { readonly name: string | null }) {
  const hue = name === null ? "orange" : commandHue(name);
  return (
    <At x={-7}>
      <Chassis hue={hue} heading={1} cab={14} />
      <Text y={-18} text={name === null ? "phase 1" : "phase 2"} size={13} fill={SURFACE} />
      {name === null ? (
        <Bubble y={-38} text="May I?" hue={hue} size={13} />
      ) : (
        <>
          <At x={-20} y={-35}>
            <CarryOn hue={hue} />
          </At>
          <Person id={name} mood="happy" x={11} y={-49} size={42} />
        </>
      )}
    </At>
  );
}

function Picture({ facts, width, height }: PictureProps<readonly Booking[]>) {
  const isWide = width > 500;
  const [panel, span] = [height / 2 - 4, (width - 16) / TRIPS];
  const road = panel - 30;
  const xOf = (trip: number) => 8 + (trip + 0.5) * span;
  return ["Paxos", "Multi-Paxos"].map((protocol, row) => {
    const trips = facts.flatMap(({ name, isFirst }) =>
      row === 0 || isFirst ? [null, name] : [name],
    );
    return (
      <At key={protocol} y={row * (panel + 8)}>
        <rect width={width} height={panel} rx={12} style={{ fill: SCENERY.sky }} />
        <rect y={road - 14} width={width} height={44} rx={12} style={{ fill: SCENERY.metal }} />
        <Text
          x={14}
          y={24}
          anchor="start"
          text={`${protocol}: ${trips.length} round trips`}
          size={isWide ? 22 : 15}
        />
        {trips.map((name, i) => (
          <At key={i} x={xOf(i)} y={road}>
            <At scale={isWide ? 1.8 : 1}>
              <Trip name={name} />
            </At>
            <Text y={17} text={`trip ${i + 1}`} />
          </At>
        ))}
        {trips.length < 2 * facts.length && (
          <Chip
            x={xOf(TRIPS - 1)}
            y={road - 0.27 * panel}
            text={"one trip\nsaved"}
            hue="good"
            look="solid"
            size={isWide ? 22 : 13}
          />
        )}
      </At>
    );
  });
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `Paxos takes ${2 * facts.length} round trips, and Multi-Paxos takes ${facts.length + facts.filter(({ isFirst }) => isFirst).length}.`,
  Picture,
} satisfies Drawing<readonly Booking[]>;
