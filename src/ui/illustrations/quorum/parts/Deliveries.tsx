/** The lab's road. Each read of the city is an order that arrives, goes to the cat, or never ships. */
import type { Order } from "../../../../protocols/dynamo/pictures.ts";
import { At, Chip, Emblem, hueOf, Mark, useEnvironment } from "../../kit/index.ts";
import { Landmark } from "./City.tsx";
import { Countryside, ROAD, Warehouse } from "./Countryside.tsx";

/** The width of the warehouse and its label, and then of each order. */
const [DEPOT, PITCH] = [108, 132];

function Delivery({ order: { city, outcome } }: { readonly order: Order }) {
  const { isForChild } = useEnvironment();
  const isFresh = outcome === "fresh";
  const label = outcome === "failed" ? "No answer" : (city ?? "No address");
  return (
    <>
      {city !== null && <Landmark city={city} y={-17} size={52} />}
      {city !== null && !isFresh && <Emblem name="cat" x={38} y={-14} size={34} />}
      <At x={city === null ? 0 : -38} y={-14}>
        <Emblem name={isForChild ? "envelope" : "package"} size={32} />
        {(city !== null || !isFresh) && (
          <Mark kind={isFresh ? "check" : "cross"} y={-23} size={20} />
        )}
      </At>
      <Chip
        y={10}
        text={outcome === "stale" ? `${label} (${isForChild ? "old" : "stale"})` : label}
        hue={!isFresh ? "bad" : city === null ? "gray" : hueOf(city)}
        look={city === null && isFresh ? "soft" : "solid"}
        size={13}
      />
    </>
  );
}

interface DeliveriesProps {
  readonly orders: readonly Order[];
  readonly width: number;
  readonly height: number;
}

export function Deliveries({ orders, width, height }: DeliveriesProps) {
  const { isForChild } = useEnvironment();
  const ground = height - ROAD;
  return (
    <At y={ground}>
      <Countryside width={width} sky={ground} />
      <At x={54} scale={0.85}>
        <Warehouse />
      </At>
      <Chip x={54} y={10} text={isForChild ? "Latest cards" : "Latest orders"} size={13} />
      {orders.map((order, i) => (
        <At key={`${order.client} ${order.at}`} x={DEPOT + (i + 0.5) * PITCH}>
          <Delivery order={order} />
        </At>
      ))}
      <At x={DEPOT + orders.length * PITCH + 34} y={-8}>
        <g transform="scale(-1 1)">
          <Emblem name="delivery-truck" size={54} />
        </g>
      </At>
    </At>
  );
}
