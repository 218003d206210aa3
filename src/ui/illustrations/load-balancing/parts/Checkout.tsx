/** One checkout: a line of customers, a counter with the work that is left, and the server. */
import type { Counter } from "../../../../protocols/load-balancing/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  Mark,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  WHITE,
  type Mood,
} from "../../kit/index.ts";
import { Customer } from "./Customer.tsx";

/** The work that one parcel stands for, in simulated µs, and the most parcels that fit on a counter. */
const [PARCEL, MAX_PARCELS] = [200_000, 12];
/** A line that is longer than this is marked as overloaded. */
export const LONG_LINE = 6;
/** Each cook has a different face, and none has Gus's or Priya's. */
const COOKS: Readonly<Record<string, number>> = { s1: 6, s2: 1, s3: 2, s4: 5 };

interface UsherProps {
  readonly size: number;
  readonly mood?: Mood;
  readonly isBlindfolded?: boolean;
}

/** Draws the balancer, in a cap and a bow tie. */
export function Usher({ size, mood = "happy", isBlindfolded }: UsherProps) {
  return (
    <At scale={size / 80}>
      <Person id="lb" look={1} shirt="blue" size={80} mood={mood} />
      <g strokeWidth={2} style={{ fill: color("blue"), stroke: EDGE }}>
        {isBlindfolded && (
          <path
            d="M-18 -23 h36 v10 h-36 Z m0 5 l-13 -4 v7 l13 -3 l-9 13 l-4 -5 Z"
            style={{ fill: SCENERY.sun }}
          />
        )}
        <path d="M-19 -28 l-5 -14 q24 -13 48 0 l-5 14 Z m-4 0 q23 8 46 0 Z" />
        <path
          d="M0 -41 l4 4 l-4 4 l-4 -4 Z M-9 11 v10 l18 -10 v10 Z"
          style={{ fill: SCENERY.sun }}
        />
      </g>
    </At>
  );
}

interface ServerProps {
  readonly id: string;
  readonly size: number;
  readonly isHidden: boolean;
  readonly isSwamped: boolean;
}

/** Draws a server as a checkout machine with a face, or as a cook. */
export function Server({ id, size, isHidden, isSwamped }: ServerProps) {
  const { nodeOf, isForChild, isChallenge } = useEnvironment();
  const status = isHidden ? "up" : (nodeOf(id)?.status ?? "up");
  const isUp = status === "up";
  const mouth = !isUp || isHidden ? "M-4 6 h8" : isSwamped ? "M-5 8 q5 -6 10 0" : "M-5 4 q5 6 10 0";
  return (
    <At scale={size / 50}>
      <At opacity={status === "crashed" ? 0.35 : 1}>
        {isForChild ? (
          <>
            <Person
              look={COOKS[id] ?? 0}
              shirt="gray"
              y={3}
              size={44}
              mood={!isUp ? "asleep" : isSwamped ? "worried" : "happy"}
            />
            <path
              d="M-9 -14 v-4 a5 5 0 1 1 4 -7 a6 6 0 0 1 10 0 a5 5 0 1 1 4 7 v4 Z"
              strokeWidth={1.4}
              style={{ fill: WHITE, stroke: EDGE }}
            />
          </>
        ) : (
          <g strokeWidth={1.8} style={{ stroke: EDGE, fill: "none" }}>
            <rect x={-21} y={-22} width={42} height={46} rx={6} style={{ fill: SCENERY.metal }} />
            <rect
              x={-16}
              y={-16}
              width={32}
              height={28}
              rx={4}
              style={{ fill: isUp ? SCENERY.sky : SCENERY.stone }}
            />
            <path
              d={`${isUp ? "M-7 -7 v4 M7 -7 v4" : "M-10 -4 h6 M4 -4 h6"} ${mouth} M-14 18 h16`}
            />
          </g>
        )}
      </At>
      {status === "crashed" &&
        // In the final, A is down only if the plan turns it off.
        (isChallenge && id === "s1" ? (
          <Chip text="off" size={18} />
        ) : (
          <Mark kind="cross" size={26} />
        ))}
      {status === "paused" && <Emblem name="zzz" x={-20} y={-16} size={24} />}
    </At>
  );
}

interface CheckoutProps {
  readonly counter: Counter;
  /** The checkout runs from the origin to `width`. */
  readonly width: number;
  readonly height: number;
  readonly time: number;
  /** Shows only what the balancer knows. */
  readonly isHidden: boolean;
  /** Whether the balancer's sign is beside the line, which then doesn't show a second number. */
  readonly hasSign: boolean;
  /** Whether traffic is steady, which makes a short line normal. Names and “idle” would then only flicker. */
  readonly isBusy: boolean;
  /** A payment is a single parcel, however long it takes. */
  readonly isPayment: boolean;
  /** What this server has charged for the latest payment. */
  readonly charge: string | null;
  /** Whether another server had already charged for it. */
  readonly isOvercharge: boolean;
}

/** Returns the sizes of a checkout's parts, and the position of the front of its line. */
export function checkoutLayout(width: number, height: number) {
  const size = Math.min(height - 4, width > 350 ? (height > 120 ? 78 : 62) : 38);
  const [label, desk] = width > 350 ? [46, 74] : [30, 34];
  const deskX = width - label - size - desk;
  // On a phone, the first customer stands back, so that their name clears the counter.
  const gap = width <= 350 ? 29 : 0.42 * size;
  return { size, label, desk, deskX, front: deskX - gap };
}

export function Checkout({
  counter,
  width,
  height,
  time,
  isHidden,
  hasSign,
  isBusy,
  isPayment,
  charge,
  isOvercharge,
}: CheckoutProps) {
  const { nodeOf, isForChild, isChallenge } = useEnvironment();
  const { id, speed, open } = counter;
  const { size, label, desk, deskX, front } = checkoutLayout(width, height);
  const node = nodeOf(id);
  const isLost = !isHidden && node?.status === "crashed";
  const line = isHidden || isLost ? open : counter.line;
  const timer = node?.timers[0];
  // A paused server makes no progress, although its timer runs on.
  const left =
    timer && (isPayment || node.status === "paused" ? PARCEL : (timer.due - time) * speed);
  const parcels =
    isHidden || charge || !left ? 0 : Math.max(1, Math.min(MAX_PARCELS, Math.ceil(left / PARCEL)));
  const box = Math.min(desk / 4 - 1, size / 4);
  const step = Math.min(
    (front - (isBusy || line.length > 2 ? Math.max(52, 0.84 * size) : 0)) /
      Math.max(1, line.length),
    isBusy || line.length > 3 ? 42 : 52,
  );
  const hasNames = !isBusy && step >= 44;
  const hasSpeed = speed < 1 && !isHidden && !isLost;
  const isSwamped = counter.length > LONG_LINE && !isHidden;
  // A dense crowd stands in two rows, because one row would hide the faces.
  const isPacked = isSwamped && step < 16;
  const person = Math.min((hasNames ? 0.8 : 0.88) * size, isPacked ? height / 2 - 5 : size);
  const moodAt = (i: number): Mood =>
    isLost || i > 5
      ? "sad"
      : i > (isBusy && !isSwamped ? 3 : 0) || node?.status === "paused"
        ? "worried"
        : i
          ? "neutral"
          : "happy";
  return (
    <g>
      {/* The counter is a conveyor belt on a cabinet. */}
      <g strokeWidth={1.6} style={{ stroke: EDGE }}>
        <rect
          x={deskX + 3}
          y={0.3 * size}
          width={desk + 4}
          height={0.18 * size}
          style={{ fill: tint("purple", 0.45) }}
        />
        <rect
          x={deskX}
          y={0.24 * size}
          width={desk + 8}
          height={0.12 * size}
          rx={0.06 * size}
          style={{ fill: SCENERY.metal }}
        />
        <path d={`M${deskX + 6} ${0.3 * size} h${desk - 6}`} strokeDasharray="0.5 8" />
      </g>
      {charge && isForChild && (
        <Emblem name="pizza" x={deskX + desk / 2} y={-0.15 * size} size={0.8 * size} />
      )}
      {charge && !isForChild && (
        <Chip
          x={deskX + desk / 2}
          y={-5}
          text={charge}
          hue={isOvercharge ? "bad" : "good"}
          look="solid"
          size={width > 350 ? 22 : 13}
        />
      )}
      {!isBusy && !isHidden && !charge && node?.status === "up" && line.length === 0 && (
        <Text x={deskX + desk / 2} y={-1} text="idle" size={13} hue="good" />
      )}
      <Explained as="Boxes: the work that’s left on the current request">
        {Array.from({ length: parcels }, (_, i) => {
          const [x, y] = [
            deskX + desk - ((i % 4) + 1) * box - 2,
            0.24 * size - (Math.floor(i / 4) + 1) * box,
          ];
          return isForChild ? (
            <Emblem key={i} name="pizza" x={x + box / 2} y={y + box / 2} size={1.2 * box} />
          ) : (
            <rect
              key={i}
              x={x}
              y={y}
              width={box}
              height={box}
              rx={2}
              strokeWidth={1.2}
              style={{ fill: tint("orange", 0.6), stroke: EDGE }}
            />
          );
        })}
      </Explained>
      <At x={width - label - size / 2}>
        <Clickable
          // A node would get the plan's sticker, which covers its name.
          subject={isChallenge ? { type: "choice", label: `lane ${id}` } : { type: "node", id }}
          x={-size / 2 - 3}
          y={-size / 2 - 2}
          width={size + label + (width > 350 ? 0 : 6)}
          height={size + 4}
        >
          <Server id={id} size={size} isHidden={isHidden} isSwamped={isSwamped} />
          <Text
            x={(size + label) / 2 - 1}
            y={hasSpeed ? (width > 350 ? 3 : -8) : 0}
            text={id}
            size={isForChild ? 13 : 20}
          />
          {hasSpeed && width > 350 && (
            <Emblem name="snail" x={(size + label) / 2 - 1} y={-20} size={22} />
          )}
          {hasSpeed && (
            <Explained as="Speed: compared with a healthy server">
              <Text
                x={(size + label) / 2 - 1}
                y={width > 350 ? 22 : 11}
                text={isForChild ? "slow" : `${Math.round(100 * speed)}%`}
                size={13}
                fill={color("warning")}
              />
            </Explained>
          )}
        </Clickable>
      </At>
      {/* Clicks pass through the customers to the link behind them. */}
      <g pointerEvents="none">
        {line
          .map((name, i) => (
            // Names repeat, so a long line can have the same one twice.
            <At
              key={line.indexOf(name) < i ? i : name}
              x={front - i * step}
              y={isPacked ? (0.5 - (i % 2)) * person : 0}
            >
              <Customer
                name={name}
                y={hasNames ? -7 : 0}
                size={person}
                mood={isHidden ? "neutral" : moodAt(i)}
              />
              {hasNames && <Text y={0.4 * size + 2} text={name} size={13} />}
            </At>
          ))
          .toReversed()}
        {isLost && open.length > 0 && (
          <Chip x={deskX + desk / 2} y={-4} text="lost" hue="bad" look="solid" size={13} />
        )}
        {isLost && open.length === 1 && width > 350 && hasNames && (
          <Bubble x={front - 28} y={-8} side="left" text="Hellooo?" size={15} />
        )}
        {!isHidden && !isLost && !hasSign && line.length > 3 && (
          <Chip
            x={front - (line.length - 1) * step - 0.35 * size - 4}
            anchor="end"
            text={String(counter.length)}
            hue={isSwamped ? "bad" : "gray"}
          />
        )}
      </g>
    </g>
  );
}
