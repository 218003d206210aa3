/** The service bus: every road from the Shop to a service goes through one junction. */
import type { Store } from "../../../protocols/microservices/pictures.ts";
import {
  along,
  At,
  Chip,
  color,
  Emblem,
  Envelope,
  Mark,
  SCENERY,
  Text,
  Timer,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Customers } from "./parts/Customers.tsx";
import { EMBLEMS, Floor, hueAt, Storefront } from "./parts/props.tsx";

/** `customer`, `shop`, and `stall` are widths, and `tall` is every building's height. */
const WIDE = { customer: 124, shop: 100, stall: 166, tall: 96, bus: 116, font: 17 };
const NARROW = { customer: 82, shop: 48, stall: 122, tall: 70, bus: 54, font: 13 };

function Picture({ facts, width, height, time, messages }: PictureProps<Store>) {
  const { nodeOf } = useEnvironment();
  const isWide = width > 500;
  const { customer, shop, stall, tall, bus, font } = isWide ? WIDE : NARROW;
  const [shopX, stallX] = [1.1 * customer, width - stall - 10];
  const junction: Point = [0.56 * (shopX + shop) + 0.44 * stallX, height / 2];
  const buildings = [
    { id: "shop" as const, x: shopX, y: height / 2, size: shop, door: shopX + shop },
    ...facts.stalls.map(({ id }, i) => ({
      id,
      x: stallX,
      y: (0.17 + 0.33 * i) * height,
      size: stall,
      door: stallX,
    })),
  ];
  const placeOf = (id: string): Point => {
    const building = buildings.find((one) => one.id === id);
    return building ? [building.door, building.y] : junction;
  };
  const isDown = (id: string) => nodeOf(id)?.status === "crashed";
  const call = facts.threads.find((thread) => thread !== null);
  const called = call?.service;
  return (
    <>
      <Floor width={width} height={height} />
      <At x={customer / 2 + 2}>
        <Customers facts={facts} width={customer} height={height} time={time} />
      </At>
      {buildings.map(({ id, x, y, size }) => {
        const road = [junction, placeOf(id)].join(" ");
        const hue = isDown("bus")
          ? "bad"
          : called && (id === "shop" || id === called)
            ? hueAt(called)
            : "gray";
        return (
          <g key={id}>
            <polyline points={road} strokeWidth={0.22 * bus} style={{ stroke: SCENERY.metal }} />
            <polyline
              points={road}
              strokeWidth={hue === "gray" ? 1.5 : 4}
              strokeDasharray={hue === "gray" || hue === "bad" ? "6 10" : undefined}
              style={{ stroke: color(hue) }}
            />
            <At x={x} y={y - tall / 2}>
              <Storefront
                width={size}
                height={tall}
                hue={id === "shop" ? "orange" : hueAt(id)}
                isAlarmed={isDown(id)}
              />
              <Text x={size / 2} y={0.32 * tall} text={id} size={font} />
              <Emblem name={EMBLEMS[id]} x={size / 2} y={0.7 * tall} size={0.46 * tall} />
              {isDown("bus") && (
                <Mark
                  kind={isDown(id) ? "cross" : "check"}
                  x={size - 6}
                  y={tall - 2}
                  size={1.5 * font}
                />
              )}
            </At>
          </g>
        );
      })}
      {call && isDown("bus") && (
        <Timer
          x={shopX + shop / 2}
          y={(height - tall) / 2 - 28}
          left={1 - (time - call.began) / facts.timeout}
          hue={hueAt(call.service)}
        />
      )}
      <At x={junction[0]} y={junction[1]}>
        <At y={(isDown("bus") ? 0.12 : -0.12) * bus} rotate={isDown("bus") ? 180 : 0}>
          <Emblem name="bus" size={bus} />
        </At>
        <Chip
          x={-8}
          y={0.4 * bus + 18}
          text={isDown("bus") && isWide ? "bus: down" : "bus"}
          hue={isDown("bus") ? "bad" : "gray"}
          size={font}
        />
        {isDown("bus") && <Mark kind="cross" y={-0.55 * bus} size={2 * font} />}
      </At>
      {messages
        .filter(({ fate }) => fate === "flying")
        .map(({ id, from, to, label, progress }) => {
          const [x, y] = along(
            placeOf(from),
            placeOf(to),
            (from === "bus" ? 0.5 : 0.2) + 0.3 * progress,
          );
          const hue = hueAt(called ?? "pay");
          return (
            <At key={id} x={x} y={y}>
              {isWide ? (
                <Chip
                  text={label}
                  points={placeOf(to)[0] > x ? "right" : "left"}
                  hue={hue}
                  look="solid"
                  size={16}
                />
              ) : (
                <Envelope hue={hue} size={22} />
              )}
            </At>
          );
        })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { orders, failedOrders } }) =>
    `Every call goes through the bus. ${failedOrders} of ${orders} orders failed.`,
  Picture,
} satisfies Drawing<Store>;
