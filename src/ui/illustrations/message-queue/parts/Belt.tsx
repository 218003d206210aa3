/** The inside of the broker: a conveyor belt with the oldest job at its front, and the bin for dead letters. */
import type { DeadLetter, Mailroom, Queued } from "../../../../protocols/message-queue/mailroom.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Mark,
  SCENERY,
  Text,
  Timer,
  tint,
  Token,
  useEnvironment,
} from "../../kit/index.ts";
import { Box, BOX_HEIGHT, gripOf, TornBox } from "./Box.tsx";
import { Crate } from "./Plan.tsx";

/** A role-play offers one of these choices when a job's timeout is about to expire. */
export const FATES = ["Redeliver it", "Dead-letter it"];

interface BinProps {
  readonly dead: readonly DeadLetter[];
  /** The number of fans whose jobs are in the bin, or 0 if it's unknown. */
  readonly count: number;
  readonly width: number;
  readonly isDeciding: boolean;
}

/** Draws the dead-letter queue, standing on y = 0. */
function Bin({ dead, count, width, isDeciding }: BinProps) {
  const [half, height] = [width / 2, 0.55 * width];
  return (
    <Clickable
      subject={{ type: "choice", label: "Dead-letter it" }}
      x={-half - 3}
      y={-height - 6}
      width={width + 6}
      height={height + 9}
    >
      {dead.slice(-1).map((parcel) => (
        <At key={parcel.name} y={-height - 0.27 * width}>
          <Box parcel={parcel} width={0.8 * width} isDeciding={isDeciding} />
          <Text
            y={-0.29 * width - 9}
            text={count > 1 ? `${count} jobs` : `${parcel.tries} tries`}
            size={13}
            hue="warning"
          />
        </At>
      ))}
      <Explained as="DLQ: the dead-letter queue, where a person can inspect a job">
        <path
          d={`M${-half} ${-height} H${half} L${half - 5} 0 H${5 - half} Z`}
          strokeWidth={2}
          style={{ fill: tint("warning", 0.3), stroke: EDGE }}
        />
        <Text y={-height / 2} text="DLQ" size={Math.max(13, 0.25 * width)} weight={800} />
      </Explained>
    </Clickable>
  );
}

interface CountdownProps {
  readonly job: Queued;
  readonly hasTimer: boolean;
  readonly visibility: number;
  readonly time: number;
  readonly isWide: boolean;
  /** The only job in the queue has room for its seconds, even on a phone. */
  readonly isAlone: boolean;
}

/** Draws a hidden job's visibility timeout, and its number of deliveries once that's more than one, or marks a job that timed out. */
function Countdown({
  job: { visibleAt, tries },
  visibility,
  time,
  isWide,
  hasTimer,
  isAlone,
}: CountdownProps) {
  const { actionOn, isForChild } = useEnvironment();
  const left = visibleAt === null || !hasTimer ? null : Math.max(0, visibleAt - time);
  const size = isWide ? 22 : 16;
  const hasSeconds = (isWide || isAlone) && !isForChild;
  const seconds = `${((left ?? 0) / 1e6).toFixed(1)} s`;
  // On a phone, the seconds move past the grip of a job that the learner can drag.
  const hasGrip = FATES.some((label) => actionOn({ type: "choice", label }));
  const count = tries > 1 ? `try ${tries}` : null;
  if (hasTimer && tries > 0 && visibleAt === null)
    return isWide && !isForChild ? (
      <Text text="timed out" hue="bad" size={13} />
    ) : (
      <Explained
        as="Timed out: no ack arrived, so the job is ready again"
        forChild="Time’s up: the egg timer ran out"
      >
        <Mark kind="cross" size={size} />
      </Explained>
    );
  return (
    <>
      {left !== null && (
        <Explained
          as="Visibility timeout: how much longer the broker waits for a worker’s ack"
          forChild="Egg timer: how much longer Rosa waits for the bell"
        >
          <Timer x={hasSeconds && isWide ? -21 : 0} left={left / visibility} size={size} />
        </Explained>
      )}
      {left !== null && hasSeconds && (
        <Text x={isWide ? -7 : hasGrip ? 38 : 13} text={seconds} anchor="start" hue="orange" />
      )}
      {count && !isForChild && (
        <Text
          y={left === null ? 0 : isWide ? -22 : -18}
          x={left !== null && isWide ? 8 : 0}
          text={isWide || left === null ? count : `×${tries}`}
          size={13}
        />
      )}
    </>
  );
}

interface BeltProps {
  readonly facts: Mailroom;
  readonly width: number;
  readonly height: number;
  readonly time: number;
  readonly isDeciding: boolean;
  /** This is true while a job is on its way to a worker. */
  readonly isDelivering?: boolean;
}

/** Draws the queue from its top left corner. Jobs beyond its capacity pile up on top of the others. */
export function Belt({ facts, width, height, time, isDeciding, isDelivering = false }: BeltProps) {
  const { isForChild, nodeOf, isPlanning } = useEnvironment();
  const { queue, capacity, dead, visibility, isOutOfMemory } = facts;
  const isWide = width > 500;
  const isDown = isOutOfMemory || nodeOf(facts.broker)?.status === "crashed";
  const bin = dead ? (isWide ? 76 : 46) : 0;
  const length = width - 16 - (bin && bin + 6);
  const slot = length / capacity;
  const box = Math.min(isWide ? 62 : 43, slot - (isWide ? 10 : 2));
  const top = height - 22;
  const tall = BOX_HEIGHT * box;
  const fullness =
    queue.length > capacity
      ? `${queue.length} ${isForChild ? "orders" : "jobs"}`
      : `${queue.length} of ${capacity}${queue.length === capacity ? ": full" : ""}`;
  const expiring = queue.find(({ visibleAt }) => visibleAt !== null);
  const namesHidden = queue.length === 1 && !facts.hasTimers && isWide && !isForChild;
  const isFull = queue.length >= capacity;
  // If the broker holds nothing, it has deleted the latest job that it handed out.
  const isEmpty = queue.length === 0 && !dead?.length && !isDown && !isDeciding && !facts.isLab;
  const latest = facts.fans.at(-1);
  const wasHandedOut =
    isDelivering ||
    (latest?.state === "lost" && latest.job === facts.lastStored) ||
    facts.desks.some(({ job }) => job?.name === latest?.name);
  const deleted = isEmpty && wasHandedOut ? latest?.name : undefined;
  const isDone = facts.waitsForAck && latest?.state === "inside";
  const hasProblem = isDown || queue.length > capacity;
  const fault = isOutOfMemory ? "Out of memory" : "Crashed";
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={10}
        strokeWidth={2}
        style={{
          fill: hasProblem ? tint("bad", 0.14) : isForChild ? SCENERY.sand : SCENERY.sky,
          stroke: hasProblem ? color("bad") : EDGE,
        }}
      />
      <rect
        x={6}
        y={top}
        width={length + 4}
        height={18}
        rx={isForChild ? 2 : 9}
        strokeWidth={2}
        style={{
          fill: isFull ? tint("orange", 0.45) : isForChild ? SCENERY.wood : SCENERY.metal,
          stroke: EDGE,
        }}
      />
      {isPlanning && (
        <At x={8} y={top - tall - 30}>
          <Crate slot={slot} height={tall + 29} />
        </At>
      )}
      {Array.from({ length: capacity }, (_, i) => (
        <At key={i} x={8 + slot * (i + 0.5)} y={top}>
          {i >= queue.length + (deleted ? 1 : 0) && (
            <rect
              x={-box / 2}
              y={-tall - 2}
              width={box}
              height={tall}
              rx={3}
              strokeWidth={1.2}
              style={{ fill: "none", stroke: FAINT }}
            />
          )}
        </At>
      ))}
      <Text
        x={16}
        y={top + 9}
        text={isWide && !isForChild ? "‹ front of the queue" : "‹ front"}
        size={13}
        anchor="start"
      />
      <Text x={length} y={top + 9} text={fullness} size={13} anchor="end" />
      {deleted && (
        <At x={8 + slot / 2} y={top - 2 - tall / 2}>
          {isDone ? (
            <Mark kind="check" size={0.9 * tall} />
          ) : (
            <TornBox name={deleted} width={box} />
          )}
          <Text
            y={-tall / 2 - 13}
            text={isForChild ? (isDone ? "done" : "gone") : "deleted"}
            size={isWide ? 16 : 13}
            hue={isDone ? "good" : undefined}
          />
        </At>
      )}
      {dead && (
        <At x={width - 6 - bin / 2} y={height - 5}>
          <Bin
            dead={dead}
            count={facts.isLab ? 0 : facts.fans.filter(({ state }) => state === "dead").length}
            width={bin}
            isDeciding={isDeciding}
          />
        </At>
      )}
      {queue.slice(0, 2 * capacity).map((job, i) => {
        const isOnTop = i >= capacity;
        const place = isOnTop ? 2 * capacity - 1 - i : i;
        const isCovered = !isOnTop && 2 * capacity - 1 - i < queue.length;
        return (
          <At key={job.id} x={8 + slot * (place + 0.5)} y={top - 2 - tall * (isOnTop ? 1.5 : 0.5)}>
            {!isOnTop && !isCovered && !isDown && (
              <At y={-tall / 2 - (isWide ? 14 : 12)}>
                {namesHidden && job === expiring && job.tries === 1 && (
                  <Text text="hidden" hue="gray" size={14} />
                )}
                <Countdown
                  {...{ job, visibility, time }}
                  hasTimer={facts.hasTimers}
                  isWide={isWide && slot > 60}
                  isAlone={queue.length === 1 && !isPlanning}
                />
              </At>
            )}
            <Token choices={job === expiring ? FATES : []} {...gripOf(box)}>
              <Explained
                as={
                  job.visibleAt !== null &&
                  !isDeciding &&
                  "Hidden job: the broker’s copy of a job that it has handed out"
                }
                forChild={
                  job.visibleAt !== null &&
                  !isDeciding &&
                  "Dashed order: Rosa gave this one to a cook"
                }
              >
                <Box
                  parcel={job}
                  width={box}
                  isHidden={job.visibleAt !== null}
                  isDeciding={isDeciding}
                />
              </Explained>
            </Token>
          </At>
        );
      })}
      {isDown && (
        <At x={width / 2} y={height - 12}>
          <Emblem
            name={isForChild ? "stop-sign" : "fire"}
            x={-78}
            y={box < 30 ? 2 : -2}
            size={box < 30 ? 20 : 26}
          />
          <Chip text={isForChild ? "Everything stops" : fault} hue="bad" look="solid" size={14} />
        </At>
      )}
    </>
  );
}
