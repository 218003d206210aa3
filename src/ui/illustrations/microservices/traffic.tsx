/** The whole store in one strip: the latest requests lined up by outcome, the Shop's threads, and each service's calls. */
import type { Store } from "../../../protocols/microservices/pictures.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  Panel,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Uniformed } from "./parts/Clerk.tsx";
import { RESULTS } from "./parts/Customers.tsx";
import { EMBLEMS, Floor, hueAt, Storefront } from "./parts/props.tsx";
import { Requests } from "./parts/Requests.tsx";

/** `lines`, `door`, and `services` are the left edges of the three columns, and `shop` is the Shop's width. */
const WIDE = { lines: 50, door: 256, shop: 216, services: 516, font: 15 };
const NARROW = { lines: 5, door: 106, shop: 116, services: 232, font: 13 };
const OUTCOMES = ["served", "fallback", "failed"] as const;

/** Page views sit on the left and orders on the right, with the free threads in between. */
const sideOf = (thread: Store["threads"][number]): number =>
  !thread ? 0 : thread.service === "recs" ? -1 : 1;

function Picture({
  facts: { recent, threads, bulkhead, stalls },
  width,
  height,
}: PictureProps<Store>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const { lines, door, shop, services, font } = isWide ? WIDE : NARROW;
  const free = threads.filter((thread) => !thread).length;
  const [seat, row] = [shop / Math.ceil(threads.length / 2), (height - 58) / 2];
  const [line, stall] = [(height - 30) / 3, (height - 6) / 3];
  return (
    <>
      <Floor width={width} height={height} />
      <Text
        x={(lines + door) / 2 - 3}
        y={15}
        text={`Last ${recent.length}${isForChild ? " kids" : isWide ? " requests" : ""}`}
        size={font}
      />
      {OUTCOMES.map((outcome, i) => {
        const { word, hue, mood } = RESULTS[outcome];
        const visits = recent.filter(({ result }) => result === outcome);
        const lineHue = visits.length > 0 ? hue : "gray";
        return (
          <At key={outcome} x={lines} y={27 + i * line}>
            <Panel x={0} y={0} width={door - lines - 6} height={line - 4} hue={lineHue} />
            {isWide && visits.length > 0 && (
              <Head x={-25} y={line / 2} look={i + 1} size={32} mood={mood} />
            )}
            <Text
              x={7}
              y={12}
              anchor="start"
              text={`${word}: ${visits.length}`}
              hue={lineHue}
              size={font}
            />
            <At x={7} y={line - 25}>
              <Requests
                areOrders={visits.map(({ isOrder }) => isOrder)}
                width={door - lines - 20}
              />
            </At>
          </At>
        );
      })}
      {stalls.map(({ id, length: arrived, speed }, i) => {
        const callers = threads.filter((thread) => thread?.service === id).length;
        // The count includes a call that is still in flight.
        const length = Math.max(arrived, callers);
        const [y, room] = [6 + i * stall, width - services - 4];
        const [bend, inset] = [(door + shop + services) / 2, isWide ? 46 : 4];
        const port = y + stall / 2 - 3;
        return (
          <g key={id}>
            <path
              d={`M${door + shop} ${height / 2} C${bend} ${height / 2} ${bend} ${port} ${services} ${port}`}
              strokeWidth={1.5 + Math.min(callers, 4)}
              style={{ fill: "none", stroke: color(callers > 0 ? hueAt(id) : "gray") }}
            />
            <At x={services} y={y}>
              <Panel
                x={0}
                y={0}
                width={room}
                height={stall - 6}
                hue={speed < 1 ? hueAt(id) : "gray"}
              />
              {isWide && (
                <Emblem
                  name={speed < 1 ? "snail" : EMBLEMS[id]}
                  x={23}
                  y={stall / 2 - 3}
                  size={34}
                />
              )}
              <Text x={inset} y={14} anchor="start" text={id} size={font} />
              <Text
                x={inset}
                y={stall - 21}
                anchor="start"
                text={length === 0 ? "idle" : `${length} call${length > 1 ? "s" : ""}`}
                size={13}
              />
              <At x={inset + 54} y={stall - 29}>
                <Requests
                  areOrders={Array.from({ length }, () => id !== "recs")}
                  width={room - inset - 60}
                />
              </At>
            </At>
          </g>
        );
      })}
      <At x={door} y={10}>
        <Storefront width={shop} height={height - 17} hue="orange" isAlarmed={free === 0} />
        <Text x={7} y={26} anchor="start" text="shop" size={font} />
        <Text
          x={shop - 7}
          y={26}
          anchor="end"
          text={`${free} ${isWide ? `of ${threads.length} ` : ""}free`}
          hue={free === 0 ? "bad" : "good"}
          size={font}
        />
        {threads
          .toSorted((a, b) => sideOf(a) - sideOf(b))
          .map((thread, i) => (
            <At key={i} x={(Math.floor(i / 2) + 0.5) * seat} y={40 + ((i % 2) + 0.5) * row}>
              {thread && (
                <rect
                  x={1 - seat / 2}
                  y={-row / 2}
                  width={seat - 2}
                  height={row - 2}
                  rx={5}
                  style={{ fill: tint(hueAt(thread.service), 0.45) }}
                />
              )}
              <Uniformed
                look={i}
                size={Math.min(0.8 * row, seat)}
                hue={thread ? hueAt(thread.service) : "gray"}
                mood={thread ? "neutral" : "happy"}
              />
            </At>
          ))}
        {bulkhead !== null && (
          <Explained
            as="Bulkhead: page views can’t take the threads beyond it"
            forChild="Wall: the waiters past it are saved for lunch"
          >
            <path
              d={`M${seat * Math.ceil(bulkhead / 2)} 39 v${row} H${seat * Math.floor(bulkhead / 2)} v${row}`}
              strokeWidth={isWide ? 6 : 4}
              style={{ fill: "none", stroke: EDGE }}
            />
          </Explained>
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { recent, threads } }) =>
    `${threads.filter((thread) => !thread).length} of ${threads.length} threads are free. ${recent.filter(({ result }) => result === "failed").length} of the last ${recent.length} requests failed.`,
  Picture,
} satisfies Drawing<Store>;
