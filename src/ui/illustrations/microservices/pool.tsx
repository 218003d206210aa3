/** The Shop's threads in one row, with the latest customers below, so that two runs can be compared. */
import type { Store } from "../../../protocols/microservices/pictures.ts";
import { At, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Clerk } from "./parts/Clerk.tsx";
import { Passes } from "./parts/Passes.tsx";
import { Floor, hueAt, Leaving, Storefront } from "./parts/props.tsx";

function Picture({ facts, width, height, time }: PictureProps<Store>) {
  const { bulkhead, timeout, recent, threads } = facts;
  const pages = threads.filter((thread) => thread?.service === "recs").length;
  const isWide = width > 500;
  const shop = { width: width - 28, height: 0.62 * height };
  const seat = shop.width / threads.length;
  const free = threads.filter((thread) => !thread).length;
  const [left, size] = isWide ? [130, 36] : [92, 24];
  const words = { y: 27, size: isWide ? 16 : 13 };
  return (
    <>
      <Floor width={width} height={height} />
      <At x={14} y={10}>
        <Storefront {...shop} hue="orange" isAlarmed={free === 0} />
        {bulkhead !== null && (
          <At x={shop.width / 2} y={words.y}>
            <Text x={-8} anchor="end" text="Passes" size={words.size} hue={hueAt("recs")} />
            <At x={0.12 * shop.width}>
              <Passes count={bulkhead} taken={pages} width={0.24 * shop.width} size={26} />
            </At>
          </At>
        )}
        <Text {...words} x={10} anchor="start" text="shop" />
        <Text
          {...words}
          x={shop.width - 10}
          anchor="end"
          text={`${free} of ${threads.length} free`}
          hue={free === 0 ? "bad" : "good"}
        />
        {threads.map((thread, i) => (
          <At key={i} x={(i + 0.46) * seat} y={0.64 * shop.height}>
            <Clerk
              thread={thread}
              look={i}
              size={Math.min(62, 0.8 * seat)}
              time={time}
              timeout={timeout}
              hasBulkhead={bulkhead !== null}
            />
          </At>
        ))}
      </At>
      <Text x={12} y={0.84 * height} anchor="start" text="Customers" size={words.size} />
      {recent.slice(isWide ? -10 : -7).map((visit, i) => (
        <At key={i} x={left + (1.6 * i + 0.4) * size} y={0.84 * height}>
          <Leaving visit={visit} look={i + 2} size={size} />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { threads, orders, failedOrders } }) =>
    `${threads.filter((thread) => thread?.service === "recs").length} of ${threads.length} threads are waiting for recs. ${failedOrders} of ${orders} orders failed.`,
  Picture,
} satisfies Drawing<Store>;
