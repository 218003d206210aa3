/** The store: each of the Shop's threads is a clerk, tied by a cord to the service that it's waiting for. */
import type { Store } from "../../../protocols/microservices/pictures.ts";
import {
  along,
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
import { Customers } from "./parts/Customers.tsx";
import { Passes } from "./parts/Passes.tsx";
import { Floor, hueAt, Storefront } from "./parts/props.tsx";
import { Stall } from "./parts/Stall.tsx";

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Store>) {
  const { nodeOf, you, isCutEitherWay } = useEnvironment();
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
  const hasPasses = isLab || bulkhead !== null;
  const columns = threads.length > 8 ? 3 : 2;
  const row =
    (shop.height - (hasPasses ? 126 : 84)) / Math.max(2, Math.ceil(threads.length / columns));
  const size = Math.min(0.78 * row, (0.72 * shop.width) / columns);
  const seatOf = (i: number): Point => [
    shop.x + (((i % columns) + 0.46) * shop.width) / columns,
    shop.y + 40 + (Math.floor(i / columns) + 0.48) * row,
  ];
  const exit: Point = [shop.x + shop.width, portOf("pay")[1] + 16];
  const free = threads.filter((thread) => !thread).length;
  const isDown = (id: string) => nodeOf(id)?.status === "crashed";
  const halted = { up: null, paused: "Paused", crashed: "Down" }[nodeOf("shop")?.status ?? "up"];
  const isSevered = (id: string) => isCutEitherWay("shop", id);
  const pages = threads.filter((thread) => thread?.service === "recs").length;
  const isUpset = ["failed", "unknown"].includes(facts.recent.at(-1)?.result ?? "");
  const lateCharges = !isLab && !deciding && free === threads.length ? facts.lateCharges : 0;
  const isOnHold =
    free === 0 &&
    pages > threads.length / 2 &&
    stalls.some(({ speed }) => speed < 1) &&
    nodeOf("recs")?.status === "up";
  // In steady traffic, a message's label would only flicker.
  const flying = messages.filter(({ fate }) => fate === "flying" && !isLab);
  return (
    <>
      <Floor width={width} height={height} />
      <At x={shop.x / 2 - 2}>
        <Customers facts={facts} width={shop.x - (isWide ? 14 : 2)} height={height} />
      </At>
      {!isLab &&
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
      {threads.map((thread, i) => {
        if (!thread) return null;
        const [x, y] = [seatOf(i)[0], seatOf(i)[1] + 0.5 * size];
        const [toX, toY] = portOf(thread.service);
        const [wall, sag] = [exit[0], y + 0.1 * size + 4 * (i % 2)];
        const route = `M${x} ${y} V${sag} H${wall} C${(wall + toX) / 2} ${sag} ${(wall + toX) / 2} ${toY} ${toX} ${toY}`;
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
            timeout={timeout}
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
            callers={threads.filter((thread) => thread?.service === one.id).length}
            {...stall}
            isHidden={deciding !== null}
          />
        </At>
      ))}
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
      {flying.length === 1 &&
        !isOnHold &&
        lateCharges === 0 &&
        flying.map(({ id, from, to, label, progress, value }) => {
          const seat = threads.findIndex(
            (thread) => thread?.service === from || thread?.service === to,
          );
          const cord: Point = seat < 0 ? exit : [exit[0], seatOf(seat)[1] + 0.6 * size];
          const [start, end] = [from, to].map((node) => (node === "shop" ? cord : portOf(node)));
          const [x, y] = along(start!, end!, 0.2 + 0.6 * progress);
          const hue = hueAt(value === "page" ? "recs" : "pay");
          // On a phone, a label is wider than the street.
          if (!isWide)
            return (
              <At key={id} x={x} y={y}>
                <Envelope hue={hue} size={22} />
              </At>
            );
          return (
            <Chip key={id} x={x} y={y} text={label} max={120} hue={hue} look="solid" size={16} />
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
  describe: ({ facts: { threads, stalls, orders, failedOrders } }) =>
    `Threads waiting for ${stalls.map(({ id }) => `${id}: ${threads.filter((thread) => thread?.service === id).length}`).join(", ")}. ${failedOrders} of ${orders} orders failed.`,
  Picture,
} satisfies Drawing<Store>;
