/** One partition: a shelf of events, with a flag where each group will read next. */
import type { Flag, Shelf, Topic } from "../../../../protocols/publish-subscribe/topic.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Envelope,
  Explained,
  FAINT,
  Handle,
  hueOf,
  SCENERY,
  Scenery,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Shoppers } from "./Plan.tsx";
import { Refusal } from "./Refusal.tsx";
import { isRush } from "./Rush.tsx";
import { CustomerHead } from "./Subscribers.tsx";

interface PennantProps {
  readonly flag: Flag;
  readonly showsGeneration: boolean;
  /** Whether the owner isn't reading. */
  readonly isIdle: boolean;
  /** The length of the pole. Stock's is negative, so it hangs down from the shelf. */
  readonly pole: number;
  readonly size: number;
}

function Pennant({
  flag: { owner, generation },
  showsGeneration,
  isIdle,
  pole,
  size,
}: PennantProps) {
  const text = `${owner ?? (pole > 0 ? "no owner" : "s1")}${showsGeneration && owner && pole > 0 ? `, ${size > 13 ? "generation" : "gen"} ${generation}` : ""}`;
  const length = useEnvironment().measure(text, size) + 12;
  const tall = size + 3;
  const top = pole > 0 ? -pole : -pole - tall;
  const ink = shade(owner && !isIdle ? (pole > 0 ? "ink" : "brown") : "gray");
  return (
    <>
      <path d={`M0 0 V${-pole}`} strokeWidth={3} style={{ stroke: ink }} />
      <Explained
        as={
          !showsGeneration &&
          "Committed offset: this reader’s place in the log, saved at the broker"
        }
        forChild="Bookmark: the next order to read"
      >
        <path
          d={`M0 ${top} h${length} l8 ${tall / 2} l-8 ${tall / 2} H0 Z`}
          style={{ fill: ink }}
        />
        <Text x={7} y={top + tall / 2} text={text} size={size} anchor="start" fill={SURFACE} />
      </Explained>
    </>
  );
}

interface LogProps {
  readonly facts: Topic;
  readonly shelf: Shelf;
  readonly partition: number;
  readonly width: number;
  readonly height: number;
}

const SLOTS = 6;
/** The final challenge offers batches up to this size. */
const MAX_BATCH = 4;
const MAX_PILE = 20;

/** Draws a partition from its top left corner. Events that don't fit on the shelf pile up at its end. */
export function Log({ facts, shelf, partition, width, height }: LogProps) {
  const { batch, focus, shelves, orders } = facts;
  const { flags, length, isStalled } = shelf;
  // In the rush, the events have no labels, and they move past a flag that stays in place.
  const isPlain = isRush(facts);
  const entries = shelf.entries.filter(({ offset }) => !isPlain || offset >= flags[0]!.offset - 1);
  const isWide = width > 500;
  const { isForChild, isChallenge, isPlanning = false, you, dialFor } = useEnvironment();
  const isPlanningRush = isPlanning && dialFor("set batch") !== null;
  // The final challenge asks for an empty backlog.
  const tolerated = isChallenge ? 0 : 5;
  // The first scene comes before logs and flags, and the second comes before partitions.
  const isBare = focus === "fan-out";
  const name = focus === null && shelves.length === 1 && !isForChild ? "Log" : `P${partition}`;
  const isSpelledOut = focus === "group" && isWide && !isForChild;
  const left = isBare ? 14 : isSpelledOut ? 100 : isWide ? 66 : 36;
  const showsStalls = focus === "stalls" || focus === "lab";
  const end = focus === "lag" || showsStalls ? (isWide ? 130 : 66) : 8;
  // The scenes about a few orders have room for larger envelopes.
  const isCloseUp =
    height > 100 &&
    you === null &&
    length < 4 &&
    (focus === "steps" ||
      (isWide && (focus === "generations" || (focus === null && !isChallenge))));
  const slots = isCloseUp
    ? focus === "steps"
      ? 3
      : 4
    : focus === "steps" && length < 4
      ? 4
      : SLOTS;
  const pitch = (width - left - end) / slots;
  const size = height > 100 && isWide ? 16 : 13;
  const floor =
    height - (isBare ? Math.min(isWide ? 22 : 16, 0.3 * height) : height > 100 ? 30 : 4);
  const tall = Math.min(isCloseUp ? 90 : isWide ? 66 : 48, floor - size - (height > 45 ? 8 : 4));
  const isNumbered = tall > (focus === "group" ? 30 : 40) && !isBare && !isPlain && !isForChild;
  const numberHeight = Math.min(0.81 * tall, tall - 9);
  const first = entries[0]?.offset ?? 0;
  const xAt = (offset: number): number =>
    left + pitch * Math.max(0, Math.min(SLOTS, offset - first));
  const committed = flags[0]!.offset;
  const lag = length - committed;
  const isRed = showsStalls && isStalled;
  // Two runs together have no lawn, so each partition shows its customer.
  const customer = focus === "stalls" && isWide && height > 55 ? entries.at(-1)?.key : undefined;
  // The second scene introduces the log first, and the flag when there's something to commit.
  const isBeforeFlag =
    name === "Log" &&
    !isChallenge &&
    committed === 0 &&
    orders.every(({ coupons }) => coupons === 0);
  const shownFlags = flags.slice(0, isBare || isBeforeFlag ? 0 : height > 100 ? 2 : 1);
  const overflow = length - first - SLOTS;
  const refused = facts.readers.find(({ task }) => task?.commit === "refused")?.task;
  const stale =
    focus === "generations" && you === null && entries.find(({ key }) => key === refused?.name);
  const parcel = end / 5.5;
  return (
    <>
      {isRed && (
        <rect
          x={2}
          y={1}
          width={width - 4}
          height={height - 1}
          rx={6}
          style={{ fill: tint("bad", 0.2) }}
        />
      )}
      <Scenery
        x={left - 4}
        y={floor}
        width={width - left - 2}
        height={height > 100 ? 7 : 3}
        rx={2}
        fill={SCENERY.wood}
      />
      <Text
        x={left / 2}
        y={floor - tall / 2}
        text={isBare ? "" : isSpelledOut ? `Partition\n${name}` : name}
        size={isWide ? 17 : 13}
        max={left - 4}
        weight={800}
      />
      {Array.from(
        {
          length: Math.min(isPlanning ? MAX_BATCH : isBare ? SLOTS : batch, slots - entries.length),
        },
        (_, i) => (
          <rect
            key={i}
            x={left + pitch * (entries.length + i) + 4}
            y={floor - tall}
            width={pitch - 8}
            height={tall - 1}
            rx={3}
            strokeWidth={1.2}
            strokeDasharray="5 4"
            style={{ fill: SURFACE, fillOpacity: 0.45, stroke: FAINT }}
          />
        ),
      )}
      {isNumbered && !isPlanning && entries.length < SLOTS && (
        <Text
          x={xAt(length) + pitch / 2}
          y={floor - numberHeight}
          text={String(length)}
          size={size}
          hue="gray"
        />
      )}
      {isSpelledOut && length < 4 && (
        <Text
          x={width - 90}
          y={floor - tall / 2 - 6}
          text={`Names that start\nwith ${partition === 0 ? "A, C, E" : "B, D, F"}…`}
          hue="brown"
          size={16}
        />
      )}
      {name === "Log" && isWide && lag > (isChallenge ? 0 : 1) && (
        <At y={floor + 17}>
          <path
            d={`M${xAt(committed) + 3} -7 V0 H${xAt(length) - 3} V-7`}
            strokeWidth={2.5}
            style={{ fill: "none", stroke: color("warning") }}
          />
          <Chip
            x={(xAt(committed) + xAt(length)) / 2}
            text={`Lag: ${lag}`}
            hue="warning"
            look="solid"
            size={13}
          />
        </At>
      )}
      {(isPlanningRush || (batch > 1 && (lag > 0 || isPlain))) &&
        committed + batch <= first + SLOTS && (
          <Explained as="Batch: events that are fetched and committed together">
            <rect
              x={xAt(committed) + 1}
              y={floor - tall - 3}
              width={xAt(committed + batch) - xAt(committed)}
              height={tall + 5}
              rx={5}
              strokeWidth={2.5}
              strokeDasharray="7 5"
              style={{
                fill: isPlanning ? color("orange") : "none",
                fillOpacity: 0.2,
                stroke: color("orange"),
              }}
            />
          </Explained>
        )}
      {entries.map(({ offset, key }) => {
        const area = { x: 3, y: -tall, width: pitch - 6, height: tall - 1 };
        const isDone = shownFlags.length > 0 && shownFlags.every((flag) => offset < flag.offset);
        const isSkipped = orders.some(
          (one) => one.isSkipped && one.partition === partition && one.offset === offset,
        );
        return (
          <At key={offset} x={xAt(offset)} y={floor}>
            <Clickable
              subject={{ type: "choice", label: `${offset}: ${key}` }}
              x={0}
              y={-tall - 3}
              width={pitch}
              height={tall + 5}
            >
              <rect
                {...area}
                rx={3}
                strokeWidth={1.6}
                style={{
                  fill: isSkipped
                    ? tint("bad", 0.2)
                    : tint(isPlain ? "blue" : hueOf(key), isDone ? 0.08 : 0.35),
                  stroke: isSkipped ? color("bad") : isDone ? FAINT : EDGE,
                }}
              />
              {isForChild && tall > 30 && (
                <path
                  d={`M9 ${1 - tall} H${pitch - 7}`}
                  strokeWidth={7}
                  strokeLinecap="butt"
                  strokeDasharray="2 5"
                  style={{ stroke: EDGE }}
                />
              )}
              {tall > 40 && !isForChild && !isSkipped && (
                <path
                  d={`M4 ${1 - tall} L${pitch / 2} ${-0.45 * tall} L${pitch - 4} ${1 - tall}`}
                  strokeWidth={1.4}
                  style={{ fill: "none", stroke: isDone ? FAINT : EDGE }}
                />
              )}
              {(isNumbered || (isSkipped && tall > 40 && !isPlain)) && (
                <Text
                  x={pitch / 2}
                  y={isForChild || isSkipped ? -0.68 * tall : -numberHeight}
                  text={isSkipped ? (isWide ? "skipped" : "skip") : String(offset)}
                  hue={isSkipped ? "bad" : undefined}
                  size={size}
                />
              )}
              {!isPlain && (
                <Text
                  x={pitch / 2}
                  y={
                    isNumbered || (tall > 40 && (!isForChild || isSkipped))
                      ? -Math.max(9, 0.23 * tall)
                      : -tall / 2
                  }
                  text={key}
                  size={
                    isWide || isCloseUp
                      ? Math.min(
                          focus === "stalls" ? 16 : isCloseUp && isWide ? 26 : 20,
                          0.62 * tall,
                        )
                      : 13
                  }
                  weight={800}
                />
              )}
            </Clickable>
          </At>
        );
      })}
      {stale && (
        <At x={xAt(stale.offset + 1)} y={floor}>
          <Refusal height={tall} isWide={isWide} />
        </At>
      )}
      {shownFlags.map((flag, i) => (
        <At key={i} x={xAt(flag.offset)} y={floor}>
          <Pennant
            flag={flag}
            showsGeneration={focus === "generations"}
            isIdle={isRed}
            pole={i === 0 ? tall + size + (height > 45 ? 7 : 3) : -27}
            size={size}
          />
        </At>
      ))}
      {isPlanningRush && (isWide || batch > 1) && (
        <Text
          x={left + 8}
          y={floor - tall / 2}
          anchor="start"
          text={isWide ? `Batch: ${batch}` : "Batch"}
          size={size}
        />
      )}
      {isPlanningRush && (
        <At x={xAt(MAX_BATCH) + 4} y={floor - tall / 2}>
          <Shoppers partition={partition} partitions={shelves.length} pitch={pitch - 2} />
        </At>
      )}
      {isPlanningRush && partition === 0 && (
        <Handle setting="set batch" at={(count) => [xAt(count), floor - tall / 2 + 3]} isBare />
      )}
      {focus === "stalls" && !customer && overflow > 0 && (
        <Text
          x={width - end - 4}
          y={floor - tall - 9}
          anchor="end"
          text={`+${overflow} more`}
          size={13}
        />
      )}
      {customer && (
        <At x={width - 30} y={floor - 25}>
          <CustomerHead name={customer} size={40} mood={isStalled && lag > 0 ? "sad" : "happy"} />
        </At>
      )}
      {focus === "stalls" && (
        <Chip
          x={width - end / 2 - (customer ? 28 : 2)}
          y={floor - (isWide ? 13 : 8)}
          text={isStalled ? "stalled" : "reading"}
          hue={isStalled ? "bad" : "good"}
          look={isStalled ? "solid" : "soft"}
          size={13}
        />
      )}
      {focus === "lab" && (
        <Text
          x={width - end / 2 - 2}
          y={floor - (isWide ? 14 : 17)}
          text={`${isStalled ? "stalled" : "reading"}${isWide ? ", " : "\n"}${isForChild ? `${lag} left` : `lag ${lag}`}`}
          hue={isStalled ? "bad" : "good"}
          size={isWide ? 15 : 13}
        />
      )}
      {focus === "lag" && (
        <At x={width - end} y={floor}>
          {Array.from({ length: Math.max(0, Math.min(MAX_PILE, overflow)) }, (_, i) => (
            <Envelope
              key={i}
              hue={isPlain ? "blue" : "brown"}
              x={parcel * ((i % 5) + 0.7)}
              y={-Math.min(0.7 * parcel, (floor - 26) / 4) * (Math.floor(i / 5) + 0.5)}
              size={0.92 * parcel}
            />
          ))}
          <Explained as="Lag: events in the log that the mailer hasn’t committed">
            <Chip
              x={end / 2 - 3}
              y={(isWide ? 18 : 14) - floor}
              text={`Lag: ${lag}`}
              hue={lag > tolerated || isPlain ? "warning" : "good"}
              look="solid"
              size={size}
            />
          </Explained>
        </At>
      )}
    </>
  );
}
