/** The Shop's threads in one row, over the latest orders. Page views flood the row until they reach the bulkhead. */
import type { Store } from "../../../protocols/microservices/pictures.ts";
import {
  At,
  EDGE,
  Explained,
  Handle,
  Head,
  Mark,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Clerk } from "./parts/Clerk.tsx";
import { Floor, hueAt, Storefront } from "./parts/props.tsx";

function Picture({ facts, width, height, time }: PictureProps<Store>) {
  const { bulkhead, timeout, recent, threads, orders } = facts;
  const pages = threads.filter((thread) => thread?.service === "recs").length;
  const isWide = width > 500;
  const shop = { width: width - 28, height: 0.66 * height };
  const seat = shop.width / threads.length;
  const free = threads.filter((thread) => !thread).length;
  const [places, left] = isWide ? [10, 140] : [7, 70];
  const pitch = (width - left - 14) / places;
  const latest = recent.filter(({ isOrder }) => isOrder).slice(-places);
  const seated = [...threads.keys()].toSorted(
    (a, b) => Number(threads[b]?.service === "recs") - Number(threads[a]?.service === "recs"),
  );
  const words = { y: 27, size: isWide ? 16 : 13 };
  return (
    <>
      <Floor width={width} height={height} />
      <At x={14} y={10}>
        <Storefront {...shop} hue="orange" isAlarmed={free === 0} />
        <path
          d={`M0 ${shop.height} V48 ${`q${seat / 4} -8 ${seat / 2} 0 t${seat / 2} 0 `.repeat(pages)} V${shop.height} Z`}
          style={{ fill: tint(hueAt("recs"), 0.35) }}
        />
        <Text
          {...words}
          x={10}
          anchor="start"
          text={`${pages} waiting for recs`}
          hue={hueAt("recs")}
        />
        <Text
          {...words}
          x={shop.width - 10}
          anchor="end"
          text={`${free} of ${threads.length} free`}
          hue={free === 0 ? "bad" : "good"}
        />
        {threads.map((thread, i) => (
          <At key={i} x={(seated.indexOf(i) + 0.48) * seat} y={0.66 * shop.height}>
            <Clerk
              thread={thread}
              look={i}
              size={Math.min(62, 0.76 * seat)}
              time={time}
              timeout={timeout}
              hasBulkhead={bulkhead !== null}
            />
          </At>
        ))}
        {bulkhead !== null && (
          <At x={seat * Math.min(bulkhead, threads.length)}>
            <Explained
              as="Bulkhead: page views can’t take the threads beyond it"
              forChild="Wall: the waiters past it are saved for lunch"
            >
              <rect
                x={-5}
                y={37}
                width={10}
                height={shop.height - 37}
                rx={2}
                style={{ fill: EDGE }}
              />
            </Explained>
          </At>
        )}
        {bulkhead !== null && (
          <Handle setting="set bulkhead-size" at={(count) => [seat * count, 56]} isBare />
        )}
      </At>
      <At y={0.87 * height}>
        <Text
          x={16}
          anchor="start"
          text={`Latest${isWide ? " " : "\n"}orders`}
          size={words.size}
          hue={hueAt("pay")}
        />
        {latest.map(({ serial, result }, i) => {
          // A new order takes the place of the oldest, so that the other faces hold still.
          const place = (orders - latest.length + i) % places;
          const isServed = result === "served";
          return (
            <At key={place} x={left + (place + 0.4) * pitch}>
              <Head look={serial} size={isWide ? 31 : 25} mood={isServed ? "happy" : "sad"} />
              <Mark
                kind={isServed ? "check" : "cross"}
                x={0.33 * pitch}
                y={8}
                size={isWide ? 21 : 17}
              />
            </At>
          );
        })}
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
    `${threads.filter((thread) => thread?.service === "recs").length} of ${threads.length} threads are waiting for recs. ${failedOrders} of ${orders} orders failed.`,
  Picture,
} satisfies Drawing<Store>;
