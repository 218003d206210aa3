/** The banks between two cities, with their trucks on the road. It's low enough to show for two runs. */
import type { Roads } from "../../../protocols/pbft/banks.ts";
import {
  At,
  Chip,
  Crown,
  hueOf,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building, Truck } from "./parts/Building.tsx";
import { City } from "./parts/City.tsx";
import { ViewTimer } from "./parts/ViewTimer.tsx";

/** `pitch` is the distance between banks, `inset` is a city's distance from its side, and `city` and `truck` are scales. */
const WIDE = {
  pitch: 96,
  roof: 34,
  top: 66,
  inset: 72,
  city: 2.4,
  truck: 0.9,
  person: 56,
  size: 16,
};
const NARROW = {
  pitch: 58,
  roof: 24,
  top: 50,
  inset: 40,
  city: 1.4,
  truck: 0.55,
  person: 38,
  size: 13,
};

function Picture({ facts: { banks, cities }, width, height, time }: PictureProps<Roads>) {
  const { pitch, roof, top, inset, city, truck, person, size } = width > 500 ? WIDE : NARROW;
  const ground = height - 2 * size;
  const xOf = (i: number) => width / 2 + pitch * (i - (banks.length - 1) / 2);
  /** Returns the place that is this far from a city, toward the banks. */
  const near = (name: string, distance: number) =>
    name === cities[0] ? inset + distance : width - inset - distance;
  const honest = banks.filter(({ isLiar }) => !isLiar);
  // A liar can abandon its own view, but it keeps the crown as long as the honest banks follow it.
  const isFollowed = (id: string) => honest.every(({ proposal }) => proposal?.by === id);
  const hasArrived = (name: string) => honest.some(({ gold }) => gold === name);
  const mood = hasArrived(cities[0]) ? "sad" : hasArrived(cities[1]) ? "happy" : "neutral";
  const road = `M${inset} ${ground} H${width - inset}`;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      <Scenery width={width} height={top + 0.6 * roof} rx={12} fill={SCENERY.sky} />
      <path d={road} strokeWidth={size} style={{ stroke: SCENERY.metal }} />
      <path d={road} strokeWidth={2} strokeDasharray="8 10" style={{ stroke: SURFACE }} />
      {cities.map((name) => (
        <At key={name} x={near(name, 0)} y={ground}>
          <ellipse
            rx={26 * city}
            ry={9 * city}
            style={{ fill: name === "Atlantis" ? SCENERY.water : SCENERY.hill }}
          />
          <City name={name} scale={city} />
          <Chip y={size} text={name} hue={hueOf(name)} look="solid" size={size} />
        </At>
      ))}
      <Person
        id="c1"
        x={width - (width > 500 ? 2.4 : 0.6) * person}
        y={top + 0.3 * person}
        size={person}
        mood={mood}
      />
      {banks.map(({ id, isLiar, isPrimary }, i) => (
        <At key={id} x={xOf(i)} y={top}>
          <Building width={0.82 * pitch} height={roof} roof={roof} hasHorns={isLiar} />
          <Text y={roof / 2} text={id} size={size + 2} />
          {!isLiar && <ViewTimer id={id} time={time} x={0.3 * pitch} size={0.8 * roof} />}
          {(isPrimary || isFollowed(id)) && <Crown y={-roof - 4} size={0.7 * roof} />}
        </At>
      ))}
      {honest.map((bank, i) => {
        const goal = cities.find((name) => name === bank.gold);
        const x = goal ? near(goal, 26 * city + 66 * truck * (i + 0.5)) : xOf(banks.indexOf(bank));
        return (
          <At key={bank.id} x={x} y={ground + 3} scale={truck}>
            <g transform={goal === cities[0] ? "scale(-1 1)" : undefined}>
              <Truck hue={goal ? hueOf(goal) : "gray"} />
            </g>
          </At>
        );
      })}
    </g>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    facts.banks
      .filter(({ isLiar }) => !isLiar)
      .map(({ id, gold }) => `${id}’s gold is in ${gold ?? "its vault"}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Roads>;
