/** The lawn under the subscribers, where the customers wait for their coupons. */
import type { Topic } from "../../../../protocols/publish-subscribe/topic.ts";
import { At, Bubble, Emblem, Text, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { hasOvertaken } from "./customers.ts";
import { wasRescued } from "./recovery.ts";
import { LONG_WAIT } from "./Rush.tsx";
import { Customer } from "./Subscribers.tsx";

/** Returns the orders to draw, and where. In a scene about the group, customers stand under their own mailer. */
function queueOf({ orders, readers, shelves, focus }: Topic, width: number) {
  const latest = orders.at(-1)!;
  if (focus === null && orders.every(({ key }) => key === latest.key)) {
    return [
      {
        id: String(orders[0]!.op),
        x: width / 2,
        room: width / 3,
        order: latest,
        earlier: orders.slice(0, -1),
      },
    ];
  }
  if (focus !== "group" && focus !== "stalls") {
    // A customer appears once, unless an earlier order went wrong.
    const shown = orders.filter(
      (one) =>
        one.isSkipped || one.coupons > 1 || one === orders.findLast(({ key }) => key === one.key),
    );
    const room = width / Math.max(3, shown.length);
    return shown.map((order, i) => ({
      id: String(order.op),
      x: width / 2 + room * (i - (shown.length - 1) / 2),
      room,
      order,
      earlier: [],
    }));
  }
  const room = width / readers.length;
  const owners = shelves.map(
    ({ flags }, p) =>
      orders.findLast(({ partition }) => partition === p)?.mailer ?? flags[0]!.owner,
  );
  const places = owners.map((owner) => readers.findIndex(({ id }) => id === owner));
  const isByMailer =
    focus === "group" && !places.includes(-1) && new Set(places).size === places.length;
  return places.flatMap((own, p) => {
    const [order, earlier] = orders.filter(({ partition }) => partition === p).toReversed();
    const place = isByMailer ? own : p;
    const isRepeat = focus === "group" && earlier?.key === order?.key;
    const spot = { id: `P${p}`, x: room * (place + 0.5), room };
    return order ? [{ ...spot, order, earlier: isRepeat && earlier ? [earlier] : [] }] : [];
  });
}

/** Returns what a lone customer says, if anything. */
function remarkOf(coupons: number, isStuck: boolean): string | null {
  if (coupons === 0) return isStuck ? "Where’s my coupon?" : null;
  return coupons > 1 ? "Two for one order?" : null;
}

/** Draws the customers in a row that is centered on y = 0. */
export function Lawn({ facts, width, time, deciding }: PictureProps<Topic>) {
  const { isForChild, isChallenge } = useEnvironment();
  const { focus, orders, shelves } = facts;
  const isWide = width > 500;
  if (deciding !== null || orders.length === 0) {
    const empty = isForChild
      ? "No cards yet"
      : focus === "lag"
        ? "No one is waiting"
        : "No coupons yet";
    return (
      <>
        {(isWide ? [0.07, 0.15, 0.23, 0.77, 0.85, 0.93] : [0.08, 0.92]).map((share, i) => (
          <Emblem
            key={share}
            name={i % 3 === 1 ? "deciduous-tree" : "house"}
            x={share * width}
            size={isWide ? 50 : 34}
          />
        ))}
        <Text
          x={width / 2}
          text={deciding === null ? empty : "You can’t see who has a coupon"}
          weight={500}
        />
      </>
    );
  }
  const canSpeak = isWide && !isForChild && focus === "steps" && orders.length === 1;
  const isCleared =
    isWide && focus === "lag" && orders.length < 4 && orders.every(({ coupons }) => coupons > 0);
  const queue = queueOf(facts, width);
  // A boast needs the free third of the lawn on the right.
  const canBoast = focus === "group" && queue.every(({ x }) => x < 0.6 * width);
  return queue.map(({ id, x, room, order, earlier }) => {
    const isStuck =
      focus === "lag"
        ? time - order.placed > LONG_WAIT
        : shelves[order.partition]?.isStalled === true;
    const isRescued = !isChallenge && wasRescued(order, facts);
    const remark =
      canSpeak && (isRescued ? "Late, but I got it!" : remarkOf(order.coupons, isStuck));
    return (
      <At key={id} x={canSpeak ? x + 60 : x}>
        <Customer
          order={order}
          earlier={earlier}
          tally={focus === "lag" || focus === "stalls" ? facts.tallies[order.key] : undefined}
          width={room}
          now={focus === "lag" ? time : null}
          isStuck={isStuck}
          isRescued={isRescued}
        />
        {isCleared && <Emblem name="party-popper" x={96} size={44} />}
        {canBoast && x > 0.4 * width && hasOvertaken(order, orders) && (
          <Bubble
            x={isWide ? 64 : 47}
            side="right"
            text={
              isWide ? "I ordered last, and\nI already have mine!" : "I ordered last\nbut got mine!"
            }
            hue="blue"
            size={isWide ? 17 : 13}
          />
        )}
        {remark && (
          <Bubble
            x={-92}
            side="left"
            text={remark}
            hue={isRescued ? "good" : undefined}
            size={17}
          />
        )}
      </At>
    );
  });
}
