/** The whole store in one strip: the latest orders, the Shop's threads, and how many of them each service holds. */
import type { Store } from "../../../protocols/microservices/pictures.ts";
import {
  At,
  color,
  Emblem,
  FAINT,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Orders } from "./parts/Orders.tsx";
import { EMBLEMS, hueAt, Storefront } from "./parts/props.tsx";
import { Threads } from "./parts/Threads.tsx";

/** `customer` is a center, `door` and `services` are left edges, and `shop` is the Shop's width. */
const WIDE = { customer: 85, mark: 22, door: 230, shop: 172, services: 510, font: 15 };
const NARROW = { customer: 46, mark: 17, door: 100, shop: 112, services: 234, font: 13 };

function Picture({
  facts: { recent, threads, bulkhead, stalls },
  width,
  height,
}: PictureProps<Store>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const { customer, mark, door, shop, services, font } = isWide ? WIDE : NARROW;
  const free = threads.filter((thread) => !thread).length;
  const fallbacks = recent.filter(({ result }) => result === "fallback").length;
  const pitch = (shop - 12) / Math.ceil(threads.length / 2);
  const [middle, shopHeight] = [height / 2 - 6, 2 * pitch + 46];
  const [bend, inset] = [(door + shop + services) / 2, isWide ? 50 : 5];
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
            <path
              d={`M${door + shop} ${middle} C${bend} ${middle} ${bend} ${y} ${services} ${y}`}
              strokeWidth={1.5 + held / 2}
              style={{ fill: "none", stroke: held > 0 ? color(hueAt(id)) : FAINT }}
            />
            <At x={services} y={y}>
              {isWide && <Emblem name={speed < 1 ? "snail" : EMBLEMS[id]} x={25} size={36} />}
              {!isWide && speed < 1 && <Emblem name="snail" x={-7} y={-2} size={20} />}
              <Text x={inset} y={-2} anchor="start" text={id} size={font} />
              {held > 0 && (
                <Text
                  x={inset}
                  y={font + 1}
                  anchor="start"
                  text={isForChild ? `${counted(held)} here` : `holds ${counted(held)}`}
                  hue={hueAt(id)}
                  size={font}
                />
              )}
              {id === "recs" && fallbacks > 0 && !isForChild && (
                <Text
                  x={inset}
                  y={2 * font + 4}
                  anchor="start"
                  text={`recent fallbacks: ${fallbacks}`}
                  hue="gray"
                  size={13}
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
