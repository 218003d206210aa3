/** Two timelines with the same bookings. Each V is one round trip from the leader to its followers. */
import type { Booking } from "../../../protocols/multi-paxos/airport.ts";
import {
  Arrow,
  At,
  Chip,
  Crown,
  Explained,
  FAINT,
  Head,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { commandHue } from "./parts/hues.ts";

/** The most round trips that a timeline holds. */
const TRIPS = 4;

function Picture({ facts, width, height }: PictureProps<readonly Booking[]>) {
  const isWide = width > 500;
  const [left, panel] = [isWide ? 100 : 36, height / 2 - 4];
  const span = (width - left - 24) / TRIPS;
  const [leader, followers] = [0.36 * panel, panel - 32];
  return ["Paxos", "Multi-Paxos"].map((protocol, row) => {
    const trips = facts.flatMap(({ name, isFirst }) =>
      row === 0 || isFirst ? [null, name] : [name],
    );
    return (
      <At key={protocol} y={row * (panel + 8)}>
        <rect
          width={width}
          height={panel}
          rx={12}
          style={{ fill: row === 0 ? SCENERY.wall : SCENERY.sky }}
        />
        <Text
          x={14}
          y={20}
          anchor="start"
          text={`${protocol}: ${trips.length} round trips`}
          size={isWide ? 20 : 15}
        />
        <Crown x={left / 2} y={leader} size={26} />
        {isWide && <Text x={left / 2} y={leader + 21} text="Leader" />}
        {isWide && <Text x={left / 2} y={followers} text="Followers" />}
        <path
          d={`M${left} ${leader} H${width - 12} M${left} ${followers} H${width - 12}`}
          strokeWidth={3}
          style={{ stroke: FAINT }}
        />
        {trips.map((name, i) => {
          const hue = name === null ? "gray" : commandHue(name);
          return (
            <At key={i} x={left + i * span}>
              <Arrow from={[3, leader]} to={[span / 2, followers]} hue={hue} width={3.5} />
              <Arrow from={[span / 2, followers]} to={[span - 3, leader]} hue={hue} width={3.5} />
              <Text
                x={span / 2}
                y={followers + 16}
                text={name === null ? "phase 1" : "phase 2"}
                hue={hue}
              />
              {name !== null && (
                <Explained as="Face: the leader learns that this booking is chosen">
                  <Head
                    id={name}
                    mood="happy"
                    x={span - 4}
                    y={leader - 0.12 * panel}
                    size={0.17 * panel}
                  />
                </Explained>
              )}
            </At>
          );
        })}
        {trips.length < 2 * facts.length && (
          <Chip
            x={left + (TRIPS - 0.45) * span}
            y={(leader + followers) / 2}
            text={"one trip\nsaved"}
            hue="good"
            look="solid"
            size={isWide ? 18 : 13}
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
