/** The whole store in one strip: the latest orders, the Shop's threads, and their calls in each service's queue. */
import type { Store } from "../../../protocols/microservices/pictures.ts";
import {
  At,
  Emblem,
  FAINT,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Calls } from "./parts/Calls.tsx";
import { Orders } from "./parts/Orders.tsx";
import { EMBLEMS, hueAt, Storefront } from "./parts/props.tsx";
import { Threads } from "./parts/Threads.tsx";

/** `customer` is a center, `door` and `services` are left edges, and `shop` and `queue` are widths. */
const WIDE = { customer: 70, mark: 22, door: 150, shop: 164, services: 396, queue: 126, font: 15 };
const NARROW = { customer: 46, mark: 17, door: 98, shop: 108, services: 226, queue: 90, font: 13 };

function Picture({
  facts: { recent, threads, bulkhead, stalls },
  width,
  height,
  messages,
}: PictureProps<Store>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const { customer, mark, door, shop, services, queue, font } = isWide ? WIDE : NARROW;
  const free = threads.filter((thread) => !thread).length;
  const pitch = (shop - 12) / Math.ceil(threads.length / 2);
  const [middle, shopHeight] = [height / 2 + (isWide ? -4 : 4), 2 * pitch + 46];
  const [icon, inset] = isWide ? [36, queue + 50] : [22, 3];
  const counted = (count: number) =>
    `${count} ${isForChild ? "waiter" : "thread"}${count === 1 ? "" : "s"}`;
  return (
    <>
      <path
        d={`M${customer + 1.8 * mark} ${middle} H${door}`}
        strokeWidth={1.5}
        style={{ stroke: FAINT }}
      />
      <At x={customer} y={middle}>
        <Orders recent={recent} pitch={mark} font={font} />
      </At>
      {stalls.map(({ id, speed }, i) => {
        const held = threads.filter((thread) => thread?.service === id).length;
        const y = middle + 0.3 * height * (i - 1);
        return (
          <g key={id}>
            <Calls
              service={id}
              threads={threads}
              messages={messages}
              from={[door + shop, middle]}
              to={[services, y]}
              length={queue}
            />
            <At x={services} y={y}>
              <Emblem
                name={speed < 1 ? "snail" : EMBLEMS[id]}
                x={queue + 7 + icon / 2}
                size={icon}
              />
              <Text x={inset} y={isWide ? -2 : -20} anchor="start" text={id} size={font} />
              {/* The other services hold a thread so briefly that their counts would flicker. */}
              {id === "recs" && isWide && (
                <Text
                  x={inset}
                  y={font + 1}
                  anchor="start"
                  text={isForChild ? `${counted(held)} here` : `holds ${counted(held)}`}
                  hue={hueAt(id)}
                  size={font}
                />
              )}
            </At>
          </g>
        );
      })}
      <At x={door} y={middle - shopHeight / 2}>
        <Storefront width={shop} height={shopHeight} hue="orange" isAlarmed={free === 0} />
        <Text x={shop / 2} y={26} text="shop" size={font} />
        <At x={6} y={40}>
          <Threads threads={threads} bulkhead={bulkhead} pitch={pitch} />
        </At>
        <Text
          x={shop / 2}
          y={shopHeight + 15}
          text={`${counted(free)} free`}
          hue={free === 0 ? "bad" : "good"}
          size={font}
        />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { threads, orders, failedOrders } }) =>
    `${threads.filter((thread) => !thread).length} of ${threads.length} threads are free. ${failedOrders} of ${orders} orders failed.`,
  Picture,
} satisfies Drawing<Store>;
