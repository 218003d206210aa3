/** The Shop's threads in one row, over the latest customers. Page views flood the row until they reach the bulkhead. */
import type { Store } from "../../../protocols/microservices/pictures.ts";
import {
  At,
  EDGE,
  Explained,
  Handle,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Clerk } from "./parts/Clerk.tsx";
import { latestVisits, Outcome } from "./parts/Customers.tsx";
import { Floor, hueAt, Storefront } from "./parts/props.tsx";

function Picture({ facts, width, height, time }: PictureProps<Store>) {
  const { bulkhead, timeout, recent, threads } = facts;
  const pages = threads.filter((thread) => thread?.service === "recs").length;
  const isWide = width > 500;
  const shop = { width: width - 28, height: 0.62 * height };
  const seat = shop.width / threads.length;
  const free = threads.filter((thread) => !thread).length;
  const cards = isWide ? 6 : 5;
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
              size={Math.min(56, 0.72 * seat)}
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
          <Handle setting="set bulkhead-size" at={(count) => [seat * count, 52]} isBare />
        )}
      </At>
      {latestVisits(recent, cards).map((visit, i) => (
        <At key={i} x={6 + ((i + 0.5) * (width - 12)) / cards} y={0.84 * height}>
          <Outcome visit={visit} isRoomy={isWide} isNewest={visit === recent.at(-1)} />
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
