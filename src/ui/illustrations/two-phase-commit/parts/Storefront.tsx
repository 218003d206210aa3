/** A participant, drawn as a shop: its goods are in the window, and its log is on a slip of paper below. */
import type { Shop } from "../../../../protocols/two-phase-commit/street.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  Crown,
  EDGE,
  Emblem,
  Explained,
  Mark,
  SCENERY,
  shade,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { GOLD, Good, hueOfWord, Padlock } from "./Goods.tsx";

const SLIP = 22;
const STRIPES = 8;
/** The legend's entries for the states that need one. */
const MEANINGS: Partial<Record<Shop["state"], `${string}: ${string}`>> = {
  "in doubt": "In doubt: voted yes, and the decision is overdue",
  uncertain: "Uncertain: voted yes, and doesn’t know the result of the vote",
  committable: "Committable: has a pre-commit, but no decision yet",
  abortable: "Abortable: has a pre-abort, but no decision yet",
};

interface LogSlipProps {
  readonly text: string;
  readonly width: number;
  /** Whether a decision, or an attempt at one, fills the slip with its color. */
  readonly isBold?: boolean;
}

/** Draws the records on a node's disk, centered on the origin. */
export function LogSlip({ text, width, isBold = false }: LogSlipProps) {
  const { isForChild } = useEnvironment();
  const isWide = width > 140;
  const hue = hueOfWord(
    text
      .replace(/ #\d+$/, "")
      .split(" ")
      .at(-1)!,
  );
  const hasIcon = isWide || !text.includes("#");
  const isFilled = isBold && hue !== "gray";
  return (
    <>
      <rect
        x={-width / 2}
        y={-SLIP / 2}
        width={width}
        height={SLIP}
        rx={3}
        strokeWidth={1.2}
        style={{ fill: isFilled ? shade(hue) : SCENERY.paper, stroke: EDGE }}
      />
      {hasIcon && (
        <Explained
          as={!isWide && "Log: records on disk, which survive a crash"}
          forChild="Notebook: it’s still there after a nap"
        >
          <Emblem name={isForChild ? "ledger" : "floppy-disk"} x={11 - width / 2} size={15} />
        </Explained>
      )}
      <Text
        x={hasIcon ? 9 : 0}
        text={isWide && !isForChild ? `log: ${text}` : text}
        size={isWide ? 14 : 13}
        fill={isFilled ? SURFACE : "var(--ink)"}
      />
    </>
  );
}

interface CountdownProps {
  readonly id: string;
  readonly time: number;
  readonly size: number;
}

/** Draws the timeout for votes or acknowledgments, or else the node's longest timer. */
export function Countdown({ id, time, size }: CountdownProps) {
  const timers = useEnvironment().nodeOf(id)?.timers ?? [];
  const timer =
    timers.find(({ label }) => label === "voteTimeout" || label === "ackTimeout") ??
    timers.toSorted((a, b) => b.due - b.set - (a.due - a.set))[0];
  return (
    timer && (
      <Explained
        as="Timeout: how much longer this machine will wait for a message"
        forChild="Timer: how long to wait for a call"
      >
        <Timer left={(timer.due - time) / (timer.due - timer.set || 1)} size={size} />
      </Explained>
    )
  );
}

interface RoofProps {
  readonly index: number;
  readonly width: number;
  readonly height: number;
  readonly isDown: boolean;
}

/** Draws the hall's pediment, the bakery's awning, or the band's marquee. */
function Roof({ index, width, height, isDown }: RoofProps) {
  const half = width / 2 + 3;
  const stripe = (2 * half) / STRIPES;
  const paint = (fill: string) => ({ fill: isDown ? SCENERY.stone : fill, stroke: EDGE });
  if (index === 0)
    return (
      <path
        d={`M${-half} ${height} V5 L0 -10 L${half} 5 V${height} Z`}
        strokeWidth={2}
        style={paint(SCENERY.sand)}
      />
    );
  if (index === 1)
    return Array.from({ length: STRIPES }, (_, i) => (
      <path
        key={i}
        d={`M${i * stripe - half} 0 h${stripe} V${height - 3} q${-stripe / 2} 10 ${-stripe} 0 Z`}
        strokeWidth={1.5}
        style={paint(i % 2 ? SURFACE : SCENERY.velvet)}
      />
    ));
  return (
    <>
      <rect
        x={-half}
        width={2 * half}
        height={height}
        rx={8}
        strokeWidth={2}
        style={paint(tint("indigo", 0.55))}
      />
      <path
        d={`M${10 - half} ${height / 2} H${half - 6}`}
        strokeWidth={7}
        strokeDasharray="0 13"
        strokeLinecap="round"
        style={{ stroke: isDown ? SCENERY.metal : GOLD }}
      />
    </>
  );
}

interface WindowProps {
  readonly shop: Shop;
  readonly index: number;
  readonly width: number;
  readonly height: number;
  readonly isLab: boolean;
  /** Whether another shop shows a later transaction. */
  readonly isBehind?: boolean;
  /** Whether its lock just made it refuse another client. */
  readonly isInTheWay?: boolean;
}

/** Draws the goods, chained up while they're locked, and the participant's state. The origin is at the top center. */
function Display({ shop, index, width, height, isLab, isBehind, isInTheWay }: WindowProps) {
  const { isForChild } = useEnvironment();
  const { tx, state, lock, locks, isDown, isMissing, isBlocked } = shop;
  const hue = isMissing || isBlocked ? "bad" : hueOfWord(state);
  const isLarge = height > 80 && width > 110;
  const hasMark = isMissing || state === "committed";
  const meaning = isBlocked ? undefined : MEANINGS[state];
  // The state's label has a strip to itself, and the goods and the padlock stand above it.
  const labelSize = height > 115 ? 19 : isLarge ? 15 : 13;
  const floor = height - 1.2 * labelSize - 6;
  const [middle, left] = [floor / 2, -0.2 * width];
  const lockY = Math.min(middle + 5, floor - 16);
  // A child's word for “committed” is “booked,” but a transaction in the lab can be a cancellation.
  const word = isLab && isForChild && state === "committed" ? "done" : state;
  // A shop that is down takes no part in 3PC's termination protocol, so its state is only a memory.
  const isOutdated = isDown && meaning !== undefined && state !== "in doubt";
  const tense = isOutdated && width > 160 && !isForChild && !isLab ? "was " : "";
  const usual = state === "free" ? (isMissing ? "not booked" : null) : tense + word;
  const status = isBlocked ? (isForChild ? "stuck" : "blocked") : usual;
  // In the lab, the label also says which transaction the state belongs to.
  const labLabel = isForChild ? (isBehind && !lock ? "old party" : status) : `T${tx} ${status}`;
  const label = isLab && tx > 0 && status ? labLabel : status;
  return (
    <>
      <rect
        x={-width / 2}
        width={width}
        height={height}
        rx={4}
        strokeWidth={1.5}
        style={{
          fill: isDown ? SCENERY.metal : state === "free" && !isMissing ? SURFACE : tint(hue, 0.2),
          stroke: EDGE,
        }}
      />
      {isDown && (
        <path
          d={`M0 4 V${height}`}
          strokeWidth={width}
          strokeLinecap="butt"
          strokeDasharray="1 8"
          opacity={0.4}
          style={{ stroke: EDGE }}
        />
      )}
      <Good
        index={index}
        x={left}
        y={middle}
        size={Math.min(floor - 6, 0.5 * width)}
        isFaded={isDown || isMissing || state === "aborted"}
      />
      {lock && isLarge && (
        <path
          d={`M${-width / 2} ${middle} Q${left} ${middle + 30} ${width / 2} ${middle - 10}`}
          strokeWidth={6}
          strokeDasharray="6 7"
          style={{ fill: "none", stroke: color("gray") }}
        />
      )}
      <At x={0.28 * width} y={lockY} scale={isLarge ? 1.35 : lock ? 1 : 0.72}>
        {isInTheWay && (
          <circle
            cy={-2}
            r={isLarge ? 26 : 23}
            strokeWidth={2.5}
            style={{ fill: tint("bad", 0.35), stroke: color("bad") }}
          />
        )}
        <Explained
          as={lock !== null && !meaning && "Lock: no other transaction can use this day"}
          forChild={lock !== null && "Padlock: this day is being saved"}
        >
          {(lock !== null || !hasMark) && <Padlock day={lock} />}
        </Explained>
      </At>
      {/* A green check would make a crashed shop look healthy. */}
      {hasMark && (isMissing || !isDown) && (
        <Explained
          as={isMissing && "Missing: the booking committed, but not at this shop"}
          forChild={isMissing && "Missing: the party is on, but not at this shop"}
        >
          <Mark
            kind={isMissing ? "cross" : "check"}
            x={lock ? width / 2 - 14 : 0.28 * width}
            y={lock ? 15 : lockY}
            size={isLarge ? 34 : 19}
          />
        </Explained>
      )}
      {isLab && locks > 1 && (
        <Chip x={width / 2} y={8} anchor="end" text={`+${locks - 1}`} hue="orange" size={13} />
      )}
      {label && (
        <Explained key={state} as={meaning ?? false}>
          <Chip
            text={label}
            hue={isOutdated ? "gray" : hue}
            look={isOutdated ? "soft" : "solid"}
            y={(floor + height) / 2}
            width={width}
            size={isOutdated ? Math.min(labelSize, 17) : labelSize}
          />
        </Explained>
      )}
    </>
  );
}

interface StorefrontProps extends WindowProps {
  readonly time: number;
  /** Whether the learner's node can't see inside. */
  readonly isHidden: boolean;
  readonly hasCrashed?: boolean;
  /** Leaves out the log. */
  readonly isPlain?: boolean;
  /** Keeps the timer and the crown on the roof, because there is no room above it. */
  readonly isLow?: boolean;
  /** Whether to show how much longer it will wait for the decision. */
  readonly hasTimer?: boolean;
}

/** Draws a shop with the origin at the top center of its roof. */
export function Storefront({
  time,
  isHidden,
  hasCrashed,
  isPlain,
  isLow,
  hasTimer = true,
  ...props
}: StorefrontProps) {
  const { shop, index, width, height, isLab } = props;
  const { you, isForChild, isPlanning, nodeOf } = useEnvironment();
  const isLarge = height > 140;
  const roof = isLarge ? 32 : 24;
  const pane = height - roof - (isPlain ? 0 : SLIP) - 10;
  const isDown = shop.isDown && !isHidden;
  const isYou = you === shop.id;
  const isBack = hasCrashed === true && !isHidden && !isForChild && isLarge;
  const isPaused = isLab && nodeOf(shop.id)?.status === "paused";
  // A narrow slip has room for only the last record, as the coordinator's does.
  const hasBothRecords =
    width > 170 && !isForChild && shop.hasLoggedYes && /^(commit|abort)$/.test(shop.record ?? "");
  // On a narrow sign, the sticker of a planned crash would cover the word.
  const downLabel = isForChild ? " asleep" : isPlanning && width <= 170 ? "" : " down";
  const status = isDown
    ? downLabel
    : isPaused
      ? " paused"
      : isYou
        ? " (you)"
        : isBack
          ? " is back"
          : "";
  return (
    <Clickable
      subject={{ type: "node", id: shop.id }}
      x={-width / 2 - 6}
      y={-8}
      width={width + 12}
      height={height + 12}
    >
      <rect
        x={-width / 2}
        y={roof - 4}
        width={width}
        height={height - roof + 4}
        strokeWidth={2}
        style={{ fill: isDown ? SCENERY.stone : SCENERY.wall, stroke: EDGE }}
      />
      <At y={roof + 3}>
        {isHidden ? (
          <>
            <rect
              x={6 - width / 2}
              width={width - 12}
              height={pane + SLIP}
              rx={4}
              style={{ fill: SCENERY.night }}
            />
            <Good index={index} x={-0.16 * width} y={pane / 2 + 10} size={0.4 * width} isFaded />
            <Explained as="Hidden: you can’t see inside another machine">
              <Mark kind="unknown" x={0.25 * width} y={pane / 2 + 10} size={0.22 * width} />
            </Explained>
          </>
        ) : (
          <>
            <Display {...props} width={width - 12} height={pane} />
            {!isPlain && (
              <At y={pane + SLIP / 2 + 4}>
                <LogSlip
                  text={hasBothRecords ? `voted yes, ${shop.record}` : (shop.record ?? "empty")}
                  isBold={shop.record?.includes("#") ?? false}
                  width={width - 6}
                />
              </At>
            )}
          </>
        )}
      </At>
      <Roof index={index} width={width} height={roof} isDown={isDown} />
      <Chip
        y={roof / 2}
        text={shop.id + status}
        hue={isDown ? "bad" : isYou ? "blue" : isBack ? "cyan" : "gray"}
        look="solid"
        size={isLarge ? 16 : 13}
      />
      {hasTimer && !isHidden && shop.lock && (
        <At x={width / 2 - 10} y={isLarge ? 2 : isLow ? 13 : -6}>
          <Countdown id={shop.id} time={time} size={isLarge ? 30 : 20} />
        </At>
      )}

      {!isHidden && shop.isBackup && !(isLow && isDown) && (
        <Explained
          as="Backup coordinator: a participant that has taken over"
          forChild="Crown: this shop makes the calls now"
        >
          {isLow ? (
            <Crown x={12 - width / 2} y={roof / 2} size={22} />
          ) : (
            <Crown
              x={(isLarge ? 0.14 : 0.17) * width - width / 2}
              y={isLarge ? -14 : -10}
              size={isLarge ? 44 : 30}
            />
          )}
        </Explained>
      )}
    </Clickable>
  );
}
