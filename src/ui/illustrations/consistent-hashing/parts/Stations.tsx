/** The chefs side by side at a long counter, each with a stack of plates. */
import type { Kitchen } from "../../../../protocols/consistent-hashing/kitchen.ts";
import {
  along,
  At,
  EDGE,
  SCENERY,
  tint,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { Chef, hueIn, Moved, Plate } from "./Props.tsx";

interface StationsProps {
  readonly facts: Kitchen;
  readonly messages: readonly Traveler[];
  readonly width: number;
  /** The counter's top edge. */
  readonly top: number;
  readonly plate: number;
}

const COLUMNS = 3;
export const stationX = ({ servers }: Kitchen, id: string, width: number) =>
  (width * (servers.findIndex((one) => one.id === id) + 0.5)) / servers.length;
export const counterDepth = (plate: number) => 3.3 * plate + 16;

type Dish = Kitchen["keys"][number];

const formerSlotOf = ({ keys, formerOwners }: Kitchen, dish: Dish): number =>
  keys.filter(({ id }) => formerOwners[id] === formerOwners[dish.id]).indexOf(dish);

/** Returns a plate's slot at its station. A plate that stays keeps its slot, and new plates fill the gaps. */
function slotOf(facts: Kitchen, dish: Dish): number {
  if (!dish.moved) return formerSlotOf(facts, dish);
  const pile = facts.keys.filter(({ node }) => node === dish.node);
  const taken = new Set(pile.filter(({ moved }) => !moved).map((one) => formerSlotOf(facts, one)));
  const gaps = [...pile.keys()].filter((slot) => !taken.has(slot));
  return gaps[pile.filter(({ moved }) => moved).indexOf(dish)]!;
}

export function Stations({ facts, messages, width, top, plate }: StationsProps) {
  const { isForChild } = useEnvironment();
  const { servers, keys, division, wasted } = facts;
  const chef = Math.max(24, 1.15 * plate);
  // Plates shrink when there are too many stations for them to fit.
  const size = Math.min(plate, width / servers.length / (1.3 * COLUMNS));
  const mat = Math.min(4.4 * size, width / servers.length - 16);
  const spotOf = (id: string, n: number): Point => [
    stationX(facts, id, width) + 1.1 * size * ((n % COLUMNS) - 1),
    top + 14 + 1.1 * size * (Math.floor(n / COLUMNS) + 0.5),
  ];
  return (
    <>
      <rect
        x={6}
        y={top}
        width={width - 12}
        height={counterDepth(plate)}
        rx={10}
        strokeWidth={2}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      {servers.map(({ id }) => (
        <rect
          key={id}
          x={stationX(facts, id, width) - mat / 2}
          y={top + 3}
          width={mat}
          height={counterDepth(plate) - 5}
          rx={8}
          style={{ fill: tint(hueIn(facts, id), 0.2) }}
        />
      ))}
      {servers.map((server) => (
        <At
          key={server.id}
          x={stationX(facts, server.id, width)}
          y={top - chef / 2 - (plate > 40 ? 11 : 7)}
        >
          <Chef
            server={server}
            facts={facts}
            size={chef}
            tag={
              division && server.label && !isForChild ? `${server.label}: ${server.id}` : server.id
            }
          />
        </At>
      ))}
      {keys
        .toSorted((a, b) => Number(!!a.moved) - Number(!!b.moved))
        .map((dish) => {
          const spot = spotOf(dish.node, slotOf(facts, dish));
          const trip = dish.open && messages.find(({ id }) => id === dish.carrier);
          const [x, y] = trip
            ? along(spotOf(trip.from, formerSlotOf(facts, dish)), spot, trip.progress)
            : spot;
          return (
            <At key={dish.id} x={x} y={y}>
              <Plate
                dish={trip ? { ...dish, open: false } : dish}
                hue={hueIn(facts, dish.node)}
                size={dish.id === facts.lookup?.key ? 1.2 * size : size}
              />
              {dish.moved && !trip && <Moved size={size} isWasted={wasted.includes(dish.id)} />}
            </At>
          );
        })}
    </>
  );
}
