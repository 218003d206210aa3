/** The store: each of the Shop's threads is a clerk, tied by a cord to the service that it's waiting for. */
import type { Store } from "../../../protocols/microservices/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  Envelope,
  Clickable,
  color,
  Link,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Clerk } from "./parts/Clerk.tsx";
import { cordTo, placeOnCord } from "./parts/cord.ts";
import { Customers, isQuiet } from "./parts/Customers.tsx";
import { Passes } from "./parts/Passes.tsx";
import { Timeout, TimeoutSlider } from "./parts/Plan.tsx";
import { Floor, hueAt, Storefront } from "./parts/props.tsx";
import { Stall } from "./parts/Stall.tsx";

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Store>) {
  const { nodeOf, you, isChallenge, isCutEitherWay } = useEnvironment();
  const { stalls, bulkhead, timeout, isLab, threads } = facts;
  const isWide = width > 500;
  const shop = { x: isWide ? 136 : 84, y: 16, width: isWide ? 196 : 104, height: height - 30 };
  const stall = { width: isWide ? 188 : 124, height: isWide ? 96 : 66 };
  const stallX = width - stall.width - (isWide ? 16 : 10);
  const stallY = (i: number) => 18 + (i * (height - 12)) / 3;
  const portOf = (id: string): Point => [
    stallX,
    stallY(stalls.findIndex((one) => one.id === id)) + 0.6 * stall.height,
  ];
  const hasPasses = isLab || isChallenge || bulkhead !== null;
  const columns = threads.length > 8 ? 3 : 2;
  const row =
    (shop.height - (hasPasses ? 126 : 84)) / Math.max(2, Math.ceil(threads.length / columns));
  const size = Math.min(0.78 * row, (0.72 * shop.width) / columns);
  const seatOf = (i: number): Point => [
    shop.x + (((i % columns) + 0.46) * shop.width) / columns,
    shop.y + 40 + (Math.floor(i / columns) + 0.48) * row,
  ];
  const exit: Point = [shop.x + shop.width, portOf("pay")[1] + 16];
  /** Returns where a thread's cord leaves the Shop. */
  const outletOf = (i: number): Point => [exit[0], seatOf(i)[1] + 0.6 * size + 4 * (i % 2)];
  // A busy phone picture has one cord for each service, and no timers.
  const isBundled = !isWide && !isQuiet(facts);
  const callersOf = (id: string) => threads.filter((thread) => thread?.service === id).length;
  const free = threads.filter((thread) => !thread).length;
  const isDown = (id: string) => nodeOf(id)?.status === "crashed";
  const halted = { up: null, paused: "Paused", crashed: "Down" }[nodeOf("shop")?.status ?? "up"];
  const isSevered = (id: string) => isCutEitherWay("shop", id);
  const pages = callersOf("recs");
  const isUpset = ["failed", "unknown"].includes(facts.recent.at(-1)?.result ?? "");
  const lateCharges = !isLab && !deciding && free === threads.length ? facts.lateCharges : 0;
  const isOnHold =
    free === 0 &&
    pages > threads.length / 2 &&
    stalls.some(({ speed }) => speed < 1) &&
    nodeOf("recs")?.status === "up";
  // A call that has reached a paused service is drawn in its queue instead.
  const flying = messages.filter(
    ({ fate, progress }) => fate === "flying" && progress < 1 && !isLab,
  );
  // In steady traffic, a label would only flicker, and on a phone, it's wider than the street.
  const hasLabel = isWide && isQuiet(facts) && flying.length === 1 && lateCharges === 0;
  return (
    <>
      <Floor width={width} height={height} />
      <At x={shop.x / 2 - 2}>
        <Customers
          facts={facts}
          width={shop.x - (isWide ? 14 : 2)}
          height={height}
          time={time}
          isDeciding={deciding !== null}
        />
      </At>
      {!isLab &&
        !isChallenge &&
        free === threads.length &&
        stalls.map(({ id }) => (
          <polyline
            key={id}
            points={[exit, portOf(id)].join(" ")}
            strokeWidth={2}
            strokeDasharray="1 8"
            style={{ fill: "none", stroke: color("gray") }}
          />
        ))}
      <At x={shop.x} y={shop.y}>
        <Clickable
          subject={{ type: "node", id: "shop" }}
          x={-8}
          y={-9}
          width={shop.width + 16}
          height={shop.height + 14}
        >
          <Storefront {...shop} hue={isDown("shop") ? "gray" : "orange"} isAlarmed={free === 0} />
        </Clickable>
        <Text
          x={shop.width / 2}
          y={28}
          text={you === "shop" ? "You" : "shop"}
          size={isWide ? 19 : 14}
        />
        {hasPasses && (
          <At x={shop.width / 2} y={shop.height - 48}>
            <Text
              y={-22}
              text={
                bulkhead === null
                  ? "No bulkhead"
                  : `${isWide ? "Bulkhead passes" : "Passes"}: ${Math.max(0, bulkhead - pages)} left`
              }
              hue={bulkhead === null ? "gray" : hueAt("recs")}
              size={isWide ? 15 : 13}
            />
            <Passes
              count={bulkhead ?? 0}
              taken={pages}
              width={shop.width - 12}
              size={isWide ? 30 : 22}
            />
          </At>
        )}
        <Chip
          x={shop.width / 2}
          y={shop.height - 20}
          text={halted ?? `${free} of ${threads.length} ${isWide ? "threads " : ""}free`}
          hue={free === 0 || halted ? "bad" : "good"}
          size={isWide ? 15 : 13}
        />
      </At>
      {isBundled &&
        stalls.map(
          ({ id }) =>
            callersOf(id) > 0 && (
              <path
                key={id}
                d={`M${exit.join(" ")} ${cordTo(exit, portOf(id))}`}
                strokeWidth={1.2 + Math.min(8, callersOf(id))}
                strokeLinecap="butt"
                strokeDasharray={isSevered(id) ? "3 8" : undefined}
                style={{ fill: "none", stroke: color(hueAt(id)) }}
              />
            ),
        )}
      {threads.map((thread, i) => {
        if (!thread || isBundled) return null;
        const [x, y] = [seatOf(i)[0], seatOf(i)[1] + 0.5 * size];
        const outlet = outletOf(i);
        const route = `M${x} ${y} V${outlet[1]} H${outlet[0]} ${cordTo(outlet, portOf(thread.service))}`;
        return (
          <path
            key={i}
            d={route}
            strokeWidth={isWide ? 3.5 : 2.2}
            strokeDasharray={isSevered(thread.service) ? "3 8" : undefined}
            style={{ fill: "none", stroke: color(hueAt(thread.service)) }}
          />
        );
      })}
      {isLab &&
        stalls.map(({ id }) => (
          <Link key={id} a="shop" b={id} from={[exit[0], portOf(id)[1]]} to={portOf(id)} />
        ))}
      {threads.map((thread, i) => (
        <At key={i} x={seatOf(i)[0]} y={seatOf(i)[1]} opacity={isDown("shop") ? 0.25 : 1}>
          <Clerk
            thread={thread}
            look={i}
            size={size}
            time={time}
            timeout={isBundled ? null : timeout}
            hasBulkhead={bulkhead !== null}
            idleMood={isUpset ? "worried" : "happy"}
          />
        </At>
      ))}
      {stalls.map((one, i) => (
        <At key={one.id} x={stallX} y={stallY(i)}>
          <Stall
            stall={one}
            lateCharges={one.id === "pay" ? lateCharges : 0}
            callers={callersOf(one.id)}
            {...stall}
            isHidden={deciding !== null}
            isBusy={!isQuiet(facts)}
          />
        </At>
      ))}
      <At x={(exit[0] + stallX) / 2} y={5}>
        {isChallenge && <Timeout timeout={timeout} isWide={isWide} />}
        {!isChallenge && isWide && <TimeoutSlider width={stallX - exit[0] - 56} />}
      </At>
      {flying.map((message) => {
        const isCall = message.from === "shop";
        const service = isCall ? message.to : message.from;
        const seat = threads.findIndex((thread) => thread?.message === message.id);
        const [x, y] = placeOnCord(
          message,
          seat < 0 || isBundled ? exit : outletOf(seat),
          portOf(service),
          0.2,
        );
        return (
          <At key={message.id} x={x} y={y}>
            {hasLabel ? (
              <Chip
                text={message.label}
                points={isCall ? "right" : "left"}
                max={120}
                hue={hueAt(service)}
                look="solid"
                size={16}
              />
            ) : (
              <Envelope hue={hueAt(service)} />
            )}
          </At>
        );
      })}
      {isWide && isOnHold && !deciding && (
        <Bubble
          x={stallX - 3}
          y={portOf("recs")[1] + 36}
          side="left"
          shift={12}
          text={"Your call is\nimportant to us."}
        />
      )}
      {isWide && lateCharges > 0 && nodeOf("pay")?.status === "up" && (
        <Bubble
          x={stallX - 3}
          y={portOf("pay")[1]}
          side="left"
          text={"Done! Where did\neverybody go?"}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { threads, stalls, orders, failedOrders } }) =>
    `Threads waiting for ${stalls.map(({ id }) => `${id}: ${threads.filter((thread) => thread?.service === id).length}`).join(", ")}. ${failedOrders} of ${orders} orders failed.`,
  Picture,
} satisfies Drawing<Store>;
