/** The jam: one slow service ties up the Shop's clerks until an order finds none free. */
import type { Store } from "../../../protocols/microservices/pictures.ts";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  Person,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Clerk } from "./parts/Clerk.tsx";
import { Floor, hueAt, Storefront } from "./parts/props.tsx";

const COLUMNS = 4;

const WIDE = {
  shop: { x: 154, y: 92, width: 304, height: 266 },
  stall: { x: 540, y: 160, width: 168, height: 130 },
  customer: { x: 78, y: 214, size: 116 },
  arrow: { from: [464, 244], to: [536, 244] },
  label: { x: 498, y: 206 },
  text: 17,
} as const;
const NARROW = {
  shop: { x: 20, y: 14, width: 330, height: 172 },
  stall: { x: 200, y: 228, width: 150, height: 90 },
  customer: { x: 90, y: 238, size: 78 },
  arrow: { from: [306, 188], to: [306, 222] },
  label: { x: 254, y: 205 },
  text: 14,
} as const;

const stuckIn = ({ threads }: Store): number =>
  threads.filter((thread) => thread?.service === "recs").length;

function Picture({ facts, width, height, time }: PictureProps<Store>) {
  const { isForChild } = useEnvironment();
  const { threads, stalls, recent } = facts;
  const isWide = width > 500;
  const { shop, stall, customer, arrow, label, text } = isWide ? WIDE : NARROW;
  const free = threads.filter((thread) => !thread).length;
  const stuck = stuckIn(facts);
  const speed = stalls.find(({ id }) => id === "recs")?.speed ?? 1;
  const result = recent.findLast(({ isOrder }) => isOrder)?.result;
  const hasFailed = result !== undefined && result !== "served";
  const roof = 3 * text;
  const row = (shop.height - roof) / Math.max(2, Math.ceil(threads.length / COLUMNS));
  const size = Math.min(0.78 * row, (0.78 * shop.width) / COLUMNS);
  return (
    <>
      <Floor width={width} height={height} />
      {stuck > 0 && (
        <>
          <Arrow {...arrow} hue={hueAt("recs")} width={4} />
          <Text
            {...label}
            text={`${stuck}${isWide ? "\n" : " "}waiting`}
            hue={hueAt("recs")}
            size={16}
          />
        </>
      )}
      <At x={shop.x} y={shop.y}>
        <Storefront {...shop} hue="orange" isAlarmed={free === 0} />
        <Text x={14} y={2 * text} anchor="start" text="shop" size={text + 2} />
        <Text
          x={shop.width - 14}
          y={2 * text}
          anchor="end"
          text={`${free} of ${threads.length} free`}
          hue={free === 0 ? "bad" : "good"}
          size={text + 2}
        />
        {threads.map((thread, i) => (
          <At
            key={i}
            x={(((i % COLUMNS) + 0.5) * shop.width) / COLUMNS}
            y={roof + (Math.floor(i / COLUMNS) + 0.46) * row}
          >
            <Clerk
              thread={thread}
              look={i}
              size={size}
              time={time}
              timeout={null}
              hasBulkhead={false}
            />
          </At>
        ))}
      </At>
      <At x={stall.x} y={stall.y}>
        <Storefront {...stall} hue={hueAt("recs")} />
        <Text x={stall.width / 2} y={1.9 * text} text="recs" size={text} />
        <Emblem
          name={speed < 1 ? "snail" : "sparkles"}
          x={stall.width / 2}
          y={0.68 * stall.height}
          size={0.5 * stall.height}
        />
      </At>
      <At x={customer.x} y={customer.y}>
        <Person
          look={2}
          size={customer.size}
          mood={hasFailed ? "sad" : result ? "happy" : "neutral"}
        />
        {result && (
          <Chip
            y={customer.size / 2 + 1.5 * text}
            text={
              hasFailed
                ? isForChild
                  ? "No lunch!"
                  : "Order failed"
                : isForChild
                  ? "Got lunch"
                  : "Order served"
            }
            hue={hasFailed ? "bad" : "good"}
            look={hasFailed ? "solid" : "soft"}
            size={text + 2}
          />
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `${stuckIn(facts)} of ${facts.threads.length} threads are waiting for recs. ${facts.failedOrders} of ${facts.orders} orders failed.`,
  Picture,
} satisfies Drawing<Store>;
