/** The subscribers, and the customers who wait for their coupons. */
import type { Reader, Tally, Topic } from "../../../../protocols/publish-subscribe/topic.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Head,
  hueOf,
  Mark,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { Checklist, type Step } from "./Checklist.tsx";
import { moodOf, type Purchase } from "./customers.ts";
import { Letters } from "./Letters.tsx";
import { comparesDelivery } from "./PushOrPull.tsx";
import { recoveryOf } from "./recovery.ts";
import { isRush } from "./Rush.tsx";

/** Draws a mailbox that is 48 by 62 units and stands on y = 0. */
export function Mailbox({ isOn }: { readonly isOn: boolean }) {
  return (
    <g strokeWidth={2} style={{ stroke: EDGE, fill: tint(isOn ? "blue" : "gray", 0.55) }}>
      <path d="M-24 0 V-40 a24 22 0 0 1 48 0 V0 h-7 v-7 h-34 v7 Z" />
      <rect x={-15} y={-44} width={30} height={6} rx={3} style={{ fill: EDGE }} />
      <path d="M-12 -31 h24 v16 h-24 Z l12 9 l12 -9" strokeWidth={1.5} style={{ fill: SURFACE }} />
    </g>
  );
}

/** Draws a monitor that stands on y = 0. */
export function Monitor({ isOn }: { readonly isOn: boolean }) {
  return (
    <g strokeWidth={2} style={{ stroke: EDGE, fill: SCENERY.metal }}>
      <path d="M-15 0 l4 -6 h6 v-8 h10 v8 h6 l4 6 Z" />
      <rect x={-30} y={-58} width={60} height={45} rx={6} />
      <rect
        x={-25}
        y={-53}
        width={50}
        height={35}
        rx={3}
        style={{ fill: tint(isOn ? "cyan" : "gray", 0.3) }}
      />
      {isOn && <path d="M-18 -44 h26 M-18 -36 h36 M-18 -28 h18" />}
    </g>
  );
}

/** Draws three boxes of stock that stand on y = 0. */
export function Boxes() {
  return ["M-29 -28", "M1 -28", "M-14 -56"].map((corner) => (
    <path
      key={corner}
      d={`${corner} h28 v28 h-28 Z m10 0 v10 h8 v-10`}
      strokeWidth={2}
      style={{ fill: SCENERY.sand, stroke: EDGE }}
    />
  ));
}

interface StationProps {
  readonly facts: Topic;
  readonly reader: Reader;
  readonly width: number;
  /** Whether the learner plays the broker, which can't see inside a subscriber. */
  readonly isUnseen: boolean;
}

/** Draws a subscriber's own copy of an event, on a counter of this width. */
function Copy({ name, width }: { readonly name: string; readonly width: number }) {
  return (
    <At y={width > 150 ? -31 : -23}>
      <Letters names={[name]} pitch={width > 150 ? 84 : 50} />
    </At>
  );
}

/** Draws what a mailer is working on: an event, and in some scenes its two steps in order. */
function Work({ facts, reader: { id, task }, width }: StationProps) {
  const { focus, commitsFirst, batch } = facts;
  const { nodeOf, isPlanning, isForChild } = useEnvironment();
  const isDown = nodeOf(id)?.status === "crashed";
  const size = width > 150 ? 16 : 13;
  if (isPlanning)
    return (
      <Text
        x={-10}
        y={-1.6 * size}
        text={`Commit\n${commitsFirst ? "first" : "last"}`}
        size={size}
      />
    );
  if (!task && focus === "lag" && !isRush(facts))
    return <Text y={-26} text="no orders" max={0.55 * width} hue="gray" size={size} />;
  if (!task) return null;
  if (isRush(facts)) return <Text y={-26} text={`${batch} at a time`} size={size} />;
  const hasSteps = focus === "steps" || (focus === "generations" && !commitsFirst);
  if (focus === "fan-out") return <Copy name={task.name} width={width} />;
  if (!hasSteps && isDown && task.isSent) return null;
  if (!hasSteps && focus !== "lab") {
    const [x, y, mark] = width > 150 ? [38, -52, 24] : [22, -39, 16];
    return (
      <>
        <Copy name={task.name} width={width} />
        {task.isSent && (
          <Explained
            as="Done: the mailer sent this event’s coupon"
            forChild="Done: this card is finished"
          >
            <Mark kind="check" x={x} y={y} size={mark} />
          </Explained>
        )}
      </>
    );
  }
  // The lab's counters are too narrow for an envelope.
  if (!hasSteps)
    return (
      <Explained
        as={!task.isSent && "Unfinished: the mailer got this event but hasn’t sent its coupon"}
        forChild={!task.isSent && "Not done: this card isn’t finished"}
      >
        <Chip
          y={-26}
          text={`${task.name}${task.isSent ? " ✓" : "…"}`}
          hue={hueOf(task.name)}
          look={task.isSent ? "soft" : "open"}
          size={width > 100 ? size + 1 : size}
        />
      </Explained>
    );
  const isRepeat = facts.orders.some(
    ({ key, coupons, mailer }) => key === task.name && coupons > 1 && mailer === id,
  );
  const send: Step = {
    text: size > 13 ? `Send to ${task.name}` : "Send",
    state: task.isSent ? "done" : "open",
    hue: isRepeat ? "bad" : "good",
  };
  // A commit is good news only if the coupon went out.
  const commit: Step =
    task.commit === "refused"
      ? { text: "Refused", state: "refused", hue: "bad" }
      : {
          text: isForChild && size === 13 ? "Mark" : "Commit",
          state: task.commit === "saved" ? "done" : "open",
          hue: task.isSent ? "good" : "warning",
        };
  return <Checklist steps={commitsFirst ? [commit, send] : [send, commit]} width={0.61 * width} />;
}

/** Draws a subscriber on a counter that is centered on x = 0 and stands on y = 0. */
export function Station(props: StationProps) {
  const { facts, reader, width, isUnseen } = props;
  const { id, kind, names, generation, isInSetup } = reader;
  const { nodeOf, isForChild, isChallenge } = useEnvironment();
  const status = isUnseen ? "up" : (nodeOf(id)?.status ?? "up");
  const isWide = width > 150;
  const [half, top, zoom] = isWide ? [width / 2, -24, 1] : [width / 2, -19, 0.72];
  const owned = facts.shelves.flatMap(({ flags }, p) => (flags[0]!.owner === id ? `P${p}` : []));
  const isAboutOwners = facts.focus === "group" && !isForChild;
  const share = isAboutOwners && owned.length > 0 && `${isWide ? "owns " : ""}${owned.join(", ")}`;
  const held = facts.focus === "generations" ? `generation ${generation}` : share;
  // A refusal takes the partition away, but the scene about generations keeps the refused step in view.
  const isRefused = facts.focus === "generations" && reader.task?.commit === "refused";
  const unassigned = isRefused ? "old generation" : "idle";
  const role =
    kind !== "mailer" ? null : isInSetup ? "setting up" : generation === null ? unassigned : held;
  const note =
    status === "up" ? role : [status, status === "paused" && role].filter(Boolean).join(", ");
  const hasNote = !isUnseen && (isWide || (isAboutOwners && status === "up" && owned.length < 2));
  const delivery = comparesDelivery(facts) && (kind === "screen" ? "push" : "pull");
  const suffix = delivery || (hasNote && note);
  const isIdle = status === "up" && generation === null && !isRefused;
  // The lab's counters are narrower, so the screen and the stock count show only the latest name.
  const isLab = facts.focus === "lab";
  const latest = isLab && kind !== "mailer" && status !== "crashed" ? names.at(-1) : undefined;
  // The first scene compares the three subscribers, so a mailer without an event says "nothing" too.
  const heard = kind !== "mailer" ? names : facts.focus === "fan-out" && !reader.task ? [] : null;
  const hasCopy = facts.focus === "fan-out" || (facts.focus === null && status !== "crashed");
  const copy = hasCopy && heard ? (reader.task?.name ?? heard.at(-1)) : undefined;
  const hasMissed = reader.missed.length > 0;
  const blank = hasMissed ? `missed\n${reader.missed.join(", ")}` : "nothing";
  const outcome = status === "up" && !isUnseen ? recoveryOf(facts, reader) : undefined;
  const recovered =
    outcome === "good" && !isChallenge ? facts.readers.flatMap(({ missed }) => missed) : [];
  const prop = isForChild ? (
    <Head id={id} y={-28} size={54} mood={status === "up" ? "happy" : "asleep"} />
  ) : kind === "mailer" ? (
    <Mailbox isOn={status === "up"} />
  ) : kind === "stock" ? (
    <Boxes />
  ) : (
    <Monitor isOn={status === "up"} />
  );
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-half - 2}
      y={top - 68 * zoom - 3}
      width={width + 4}
      height={68 * zoom - top + 6}
    >
      <rect
        x={-half}
        y={top - 68 * zoom}
        width={width}
        height={68 * zoom + 8}
        rx={8}
        strokeWidth={outcome ? 3 : 1.5}
        style={
          outcome
            ? { fill: tint(outcome, 0.25), stroke: color(outcome) }
            : { fill: SCENERY.wall, stroke: FAINT }
        }
      />
      <At
        x={isWide ? -0.32 * width : 19 - half}
        y={top}
        scale={zoom}
        opacity={status === "crashed" && !isForChild ? 0.55 : 1}
      >
        {prop}
      </At>
      {status !== "up" && (
        <Mark
          kind={status === "paused" ? "waiting" : "cross"}
          x={10 - half}
          y={top - 54 * zoom}
          size={26 * zoom}
        />
      )}
      {outcome && (
        <Mark
          kind={outcome === "good" ? "check" : "cross"}
          x={half - 6}
          y={top - 64 * zoom}
          size={26 * zoom}
        />
      )}
      <At x={width > 80 ? 0.18 * width : 4} y={top}>
        {isUnseen && <Mark kind="unknown" y={-26} size={30} />}
        {!isUnseen &&
          kind === "mailer" &&
          !isInSetup &&
          (recovered.length > 0 ? (
            <Text
              y={-24}
              text={`caught up\n${recovered.join(", ")}`}
              max={0.6 * width}
              size={isWide ? 16 : 13}
              hue="good"
            />
          ) : isIdle ? (
            <Emblem name="hot-beverage" y={-20 * zoom} size={40 * zoom} />
          ) : (
            <Work {...props} />
          ))}
        {!isUnseen && isInSetup && (
          <Explained
            as="Setting up: getting ready to read a partition"
            forChild="Getting ready: this helper was just handed a book"
          >
            <Emblem name="hourglass-not-done" y={-26} size={44 * zoom} />
          </Explained>
        )}
        {latest && <Chip y={-26} text={latest} hue={hueOf(latest)} size={isWide ? 17 : 13} />}
        {copy && <Copy name={copy} width={width} />}
        {!isUnseen && !isLab && !copy && status !== "crashed" && heard && (
          <Text
            y={-24}
            text={heard.join(", ") || (reader.task ? `${reader.task.name}…` : blank)}
            max={0.6 * width}
            size={isWide ? 16 : 13}
            hue={heard.length > 0 ? undefined : hasMissed ? "bad" : "gray"}
          />
        )}
      </At>
      <rect
        x={-half}
        y={top}
        width={width}
        height={-top}
        rx={3}
        strokeWidth={2}
        style={{ fill: status === "up" ? SCENERY.wood : SCENERY.stone, stroke: EDGE }}
      />
      <Text
        y={top / 2}
        text={suffix ? `${id}: ${suffix}` : id}
        size={isWide && status !== "paused" ? 14 : 13}
        hue={status === "crashed" ? "bad" : undefined}
      />
    </Clickable>
  );
}

const COUPON = "M-23 -13 H23 v8 a5 5 0 0 0 0 10 v8 H-23 v-8 a5 5 0 0 0 0 -10 Z";

/** The looks of the customers whose names the kit doesn't know. */
const LOOKS: Readonly<Record<string, number>> = { Cam: 3, Dan: 5, Gus: 5, Ivy: 6, Joe: 7 };

export function CustomerHead({
  name,
  ...head
}: {
  readonly name: string;
  readonly x?: number;
  readonly y?: number;
  readonly size: number;
  readonly mood: Mood;
}) {
  return <Head id={name} look={LOOKS[name] ?? 0} {...head} />;
}

/** Draws one coupon, or its outline if it's missing. A narrow one shows how many there are. */
function Coupon({
  order: { coupons, isSkipped },
  isWide,
}: {
  readonly order: Purchase;
  readonly isWide: boolean;
}) {
  const { isForChild } = useEnvironment();
  const [prize, nothing] = isForChild ? ["card", "none"] : ["$20", "$0"];
  const hue = isSkipped || coupons > 1 ? "bad" : coupons === 1 ? "good" : "gray";
  const repeat = isWide ? "extra" : `× ${coupons}`;
  return (
    <>
      <path
        d={COUPON}
        strokeWidth={1.8}
        strokeDasharray={coupons === 0 ? "4 3" : undefined}
        style={{ fill: coupons === 0 ? SURFACE : tint(hue, 0.3), stroke: color(hue) }}
      />
      <Text
        text={isSkipped ? nothing : coupons === 0 ? "…" : coupons > 1 ? repeat : prize}
        size={isWide && !isForChild && coupons < 2 ? 15 : 13}
        hue={hue}
        weight={800}
      />
    </>
  );
}

/** Draws one coupon that counts all of a repeat customer's coupons and orders. */
function CouponCount({
  tally: { orders, coupons },
  isWide,
}: {
  readonly tally: Tally;
  readonly isWide: boolean;
}) {
  const hue = coupons > orders ? "bad" : coupons === orders ? "good" : "warning";
  return (
    <Explained
      as="Coupons: how many arrived, out of one per order"
      forChild="Cards: how many have come so far"
    >
      <path
        d={COUPON}
        transform={`scale(${isWide ? 1.7 : 1.15} 1)`}
        strokeWidth={1.5}
        style={{ fill: tint(hue, 0.15), stroke: color(hue) }}
      />
      <Text
        text={`${coupons}${isWide ? " of " : "/"}${orders}`}
        size={isWide ? 15 : 13}
        hue={hue}
        weight={800}
      />
    </Explained>
  );
}

interface CustomerProps {
  readonly order: Purchase;
  /** The same customer's previous orders, whose coupons are drawn first. */
  readonly earlier?: readonly Purchase[];
  /** The totals replace the coupons in scenes that have too many orders to draw. */
  readonly tally?: Tally | undefined;
  readonly width: number;
  /** The time, if the scene is about how long the customer waits. */
  readonly now: number | null;
  /** Whether the order is held up. */
  readonly isStuck?: boolean;
  /** Whether the coupon arrived despite a crash. */
  readonly isRescued?: boolean;
}

/** Draws a customer and their coupons, centered on the origin. */
export function Customer({
  order,
  earlier = [],
  tally,
  width,
  now,
  isStuck,
  isRescued,
}: CustomerProps) {
  const { key, placed, served } = order;
  const isWide = width > 150;
  // The first of two coupons for one order is legitimate.
  const shown = [...earlier, order].flatMap((one) =>
    isWide && one.coupons > 1 ? [{ ...one, coupons: 1 }, one] : [one],
  );
  const mood = moodOf([...earlier, order], isStuck === true);
  const wait = now === null || served !== null ? null : `${((now - placed) / 1e6).toFixed(1)} s`;
  const face = isWide
    ? -Math.max(tally ? 52 : 36, 25 * shown.length + 2)
    : -Math.max(27, 23.5 * shown.length - 3);
  const isWronged = !tally && shown.some((one) => one.isSkipped || one.coupons > 1);
  const card = isWronged ? "bad" : isRescued ? "good" : null;
  const [left, right] = isWide
    ? [face - 32, 35 + 25 * shown.length]
    : [face - 18, 21 + 23.5 * shown.length];
  return (
    <>
      {card && (
        <rect
          x={left}
          y={isWide ? -31 : -25}
          width={right - left}
          height={isWide ? 62 : 50}
          rx={10}
          strokeWidth={2.5}
          style={{ fill: tint(card, 0.25), stroke: color(card) }}
        />
      )}
      <CustomerHead name={key} x={face} size={isWide ? 52 : 30} mood={mood} />
      <At x={isWide ? 30 : earlier.length > 0 ? 20 : 16}>
        <Text
          y={-15}
          text={isWide && wait ? `${key}: ${wait}` : (wait ?? key)}
          size={isWide ? 16 : 13}
          weight={800}
        />
        {tally ? (
          <At y={10}>
            <CouponCount tally={tally} isWide={isWide} />
          </At>
        ) : (
          shown.map((one, i) => (
            <At key={i} x={(isWide ? 50 : 47) * (i - (shown.length - 1) / 2)} y={10}>
              <Coupon order={one} isWide={isWide} />
            </At>
          ))
        )}
      </At>
    </>
  );
}
