/** Attempts that overlap in time, as a sequence diagram in which time runs down and the arrows can cross. */
import type { Attempt, Leg } from "../../../../protocols/exactly-once/attempts.ts";
import type { Outage } from "../../../../protocols/exactly-once/street.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Envelope,
  Text,
  tint,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { Ghost, nameOf, Result } from "./Trip.tsx";

/** The least distance between two events on one side, and the least drop of an arrow, before zooming. */
const GAPS = { client: 24, bank: 50 };
const DROP = 9;
/** The least height of an outage's band. */
const BAND = 18;
/** An event that hasn't happened yet is sorted after this time. */
const FUTURE = 1e15;
/** A slow request that is still alone sinks this far, which leaves room for a retry above it. */
const SINK = GAPS.client + DROP + GAPS.bank;
/** It gets there after this fraction of its trip. */
const SUNK_AT = 0.3;

/** Returns whether a request was sent while an earlier one, or its response, was still going to get through. */
export function isOverlapping(attempts: readonly Attempt[]): boolean {
  return attempts.slice(1).some(({ sent }, i) => {
    const { request, response, isClosed, result } = attempts[i]!;
    if (result === "old") return true;
    const last = response ?? request;
    if (last.fate === "lost" || isClosed) return false;
    return !response || (last.ended ?? Infinity) > sent;
  });
}

/** Returns the height of each attempt's send, arrival, and answer, and of an outage's ends. Only their order is to scale. */
function levelsOf(attempts: readonly Attempt[], outage: Outage | null) {
  const levels = attempts.map(() => [0, 0, 0]);
  const events = attempts.flatMap(({ sent, request, response }, i) =>
    [sent, request.ended, ...(response ? [response.ended] : [])].map((time, step) => ({
      i,
      step,
      // The oldest request is the slowest, so it will end last.
      time: time ?? FUTURE + attempts.length - i,
    })),
  );
  const ends = (outage ? [outage.from, outage.until] : []).map((time, step) => ({
    i: null,
    step,
    time: time ?? FUTURE,
  }));
  const band: number[] = [];
  const last = { client: -Infinity, bank: -Infinity };
  let level = 0;
  for (const { i, step } of [...ends, ...events].toSorted((a, b) => a.time - b.time)) {
    if (i === null) {
      level = Math.max(level, step === 0 ? last.bank + GAPS.bank / 2 : band[0]! + BAND);
      band.push(level);
      last.bank = level - GAPS.bank / 2;
      continue;
    }
    const side = step === 1 ? "bank" : "client";
    const cause = step > 0 ? levels[i]![step - 1]! + DROP : 0;
    level = Math.max(level, cause, last[side] + GAPS[side]);
    levels[i]![step] = last[side] = level;
  }
  return { levels, band, span: level };
}

interface CrossingProps {
  readonly client: string;
  readonly attempts: readonly Attempt[];
  readonly outage: Outage | null;
  readonly left: number;
  readonly right: number;
  readonly height: number;
  readonly messages: readonly Traveler[];
  readonly isGhost: (attempt: Attempt) => boolean;
}

/** Draws the diagram, centered on y = 0. */
export function Crossing({
  client,
  attempts,
  outage,
  left,
  right,
  height,
  messages,
  isGhost,
}: CrossingProps) {
  const { isForChild } = useEnvironment();
  const { levels, band, span } = levelsOf(attempts, outage);
  const isWide = right - left > 200;
  const zoom = isWide ? 1.25 : 1;
  const stretch = Math.min(2.6, (height - 110) / span);
  const yOf = (level: number): number => 55 - height / 2 + level * stretch;
  const [near, far] = [left + (isWide ? 80 * zoom : 46), right - 52 * zoom];
  const size = isWide ? 15 : 13;
  const flight = (
    leg: Leg,
    from: Point,
    to: Point,
    hue: "blue" | "green" | "purple",
    isHaunted = false,
  ) => {
    const flown = messages.find(({ id }) => id === leg.message)?.progress ?? 0;
    const progress = { arrived: 1, lost: 0.5, flying: flown, stalled: flown }[leg.fate];
    if (progress < 0.02) return null;
    // A slow request is drawn below the messages that overtake it, and it stops at the bank's door.
    const isAlone = attempts.length === 1;
    const isDrifting =
      isHaunted ||
      isAlone ||
      (leg.fate === "flying" && attempts.slice(0, -1).some(({ request }) => request === leg));
    const [x, level] = isDrifting
      ? along([near + 11, to[1]], [far - 18 * zoom, to[1]], progress)
      : along(from, to, progress);
    const y = isAlone ? yOf(SINK * Math.min(1, progress / SUNK_AT)) : level;
    return (
      <>
        {isDrifting ? (
          <Arrow from={from} to={[x, y]} hue={hue} width={3} />
        ) : (
          <Arrow {...{ from, to, hue, progress }} width={3} isLost={leg.fate === "lost"} />
        )}
        {isHaunted && (
          <Ghost
            x={x}
            y={y}
            size={32 * zoom}
            isBusted={attempts.some(({ request, result }) => request === leg && result === "old")}
          />
        )}
        {!isHaunted && leg.fate === "flying" && x > near + 10 && <Envelope x={x} y={y} hue={hue} />}
      </>
    );
  };
  const [top = 0, bottom = 0] = band.map(yOf);
  return (
    <>
      {outage && (
        <>
          <rect
            x={far}
            y={top}
            width={right - far + 4}
            height={bottom - top}
            rx={4}
            style={{ fill: tint("bad", 0.25) }}
          />
          <Text
            x={(far + right + 4) / 2}
            y={(top + bottom) / 2}
            text={isForChild ? "asleep" : outage.status}
            size={size}
            hue="bad"
            weight={800}
          />
        </>
      )}
      {[near, far].map((x) => (
        <Arrow key={x} from={[x, 32 - height / 2]} to={[x, height / 2 - 30]} width={1.5} />
      ))}
      <Text x={near} y={20 - height / 2} text={client} size={size} />
      <Text x={far} y={20 - height / 2} text="bank" size={size} />
      <Text x={(near + far) / 2} y={height / 2 - 18} text="time ↓" hue="gray" />
      {attempts.map((attempt, i) => {
        const { id, request, response } = attempt;
        const [sent, arrived, answered] = levels[i]!.map(yOf) as [number, number, number];
        const hue = isGhost(attempt) ? "purple" : "blue";
        const name = isWide ? nameOf(attempt) : id === null ? "pay" : `#${id}`;
        return (
          <g key={request.message}>
            {response && flight(response, [far, arrived + 6], [near, answered], "green")}
            {flight(request, [near, sent], [far, arrived], hue, isGhost(attempt))}
            <Chip x={near - 2} y={sent} anchor="end" text={name} hue={hue} size={size} />
            {response?.fate === "arrived" && (
              <Chip
                x={near - 2}
                y={answered}
                anchor="end"
                text={response.answer}
                hue="green"
                size={size}
              />
            )}
            <At x={right - 25 * zoom} y={arrived} scale={zoom}>
              <Result attempt={attempt} />
            </At>
          </g>
        );
      })}
    </>
  );
}
