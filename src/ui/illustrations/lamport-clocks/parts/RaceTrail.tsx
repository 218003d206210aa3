/** This part draws one friend's row in the race. */
import type { Bank } from "../../../../protocols/lamport-clocks/banks.ts";
import {
  At,
  Chip,
  color,
  Explained,
  SCENERY,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { isLate } from "./deadline.ts";
import { Face } from "./Friend.tsx";
import { Piggy } from "./Money.tsx";
import { hueFor } from "./people.ts";
import { layOutRace, START, type RaceProps } from "./race-layout.ts";
import { Counter } from "./Timepieces.tsx";

/** Returns the periods during which a friend has at least one update queued. */
function waitsOf(id: string, { facts: { flights, applied }, time }: RaceProps) {
  const waits: { from: number; to: number }[] = [];
  const queued = flights
    .filter(({ operation, from, to }) => operation !== null && (from === id || to === id))
    .map(({ from, sent, arrives }) => ({
      from: from === id ? sent : arrives,
      to: applied.find((one) => one.id === id && one.origin === from)?.at ?? time,
    }));
  for (const wait of queued.toSorted((a, b) => a.from - b.from)) {
    const last = waits.at(-1);
    if (last && wait.from <= last.to) last.to = Math.max(last.to, wait.to);
    else if (wait.to > wait.from) waits.push(wait);
  }
  return waits;
}

/** Draws a friend, their trail with its waits, their updates in the order that they apply them, and their balance. */
export function RaceTrail({ bank, ...props }: RaceProps & { readonly bank: Bank }) {
  const { facts, width, time } = props;
  const { isForChild } = useEnvironment();
  const { isWide, isTall, left, right, half, xAt, rowOf } = layOutRace(props);
  const { id, error, applied, waiting, entries } = bank;
  const isUpset = error !== 0 || isLate(id, facts, facts.banks.length, time);
  const mood = isUpset ? "sad" : applied > 0 && waiting === 0 ? "happy" : "neutral";
  const isBig = isWide && isTall;
  const isInline = isWide && !isTall;
  // A phone's counter goes under the name.
  const lift = isTall && !isWide ? 18 : 0;
  const waits = waitsOf(id, props);
  const end = xAt(waits.at(-1)?.to ?? START);
  const own = facts.flights.find(({ from, operation }) => from === id && operation !== null);
  const waited = waits.reduce((sum, { from, to }) => sum + to - from, 0);
  // The label goes outside the arrows and clear of the friend's own update. A deadline needs that space.
  const hasLabel = rowOf(id) !== 1 && waits.length > 0 && facts.deadline === null;
  const labelEnd = Math.max(end, xAt(own?.sent ?? START) + 104);
  // A crack means that the copies diverged, so missing a target together doesn't count.
  const isCracked = error !== 0 && facts.banks.some(({ balance }) => balance !== bank.balance);
  return (
    <>
      <Face
        id={id}
        x={isBig ? 50 : 26}
        y={isInline ? 2 : -8 - lift}
        size={isBig ? 72 : isWide ? 40 : 30}
        mood={mood}
      />
      <Text
        x={isInline ? 74 : isBig ? 50 : 26}
        y={isInline ? 0 : isBig ? 42 : 16 - lift}
        text={id}
        size={isBig ? 17 : 13}
        hue={hueFor(id)}
      />
      {/* Once an update has its stamp, the counter would only distract from it. */}
      {isTall && !own && (
        <At x={isBig ? 120 : 26} y={isBig ? 0 : 30} scale={isBig ? 1 : 0.6}>
          <Explained as="Lamport clock: adds 1 for every send and receive, including acks">
            <Counter text={String(bank.clock)} hue={hueFor(id)} />
          </Explained>
        </At>
      )}
      <path
        d={`M${left - half - 4} ${-half} H${right} l8 ${half} l-8 ${half} H${left - half - 4}`}
        strokeWidth={2}
        style={{ fill: SCENERY.wall, stroke: SCENERY.wood }}
      />
      {waits.map(({ from, to }) => (
        <Explained key={from} as="Waiting: an update is queued until nothing earlier can arrive">
          <rect
            x={xAt(from)}
            y={2 - half}
            width={xAt(to) - xAt(from)}
            height={2 * half - 4}
            rx={4}
            style={{ fill: tint("warning", 0.3), stroke: color("warning") }}
          />
        </Explained>
      ))}
      {hasLabel && (
        <Text
          x={labelEnd}
          y={(rowOf(id) - 1) * (half + 11)}
          anchor="end"
          text={isTall || isForChild ? "waiting" : `waits ${(waited / 1e6).toFixed(1)} s`}
          size={13}
        />
      )}
      {entries.map(({ origin, number, operation, balance }, i) => (
        <Chip
          key={`${origin} ${number}`}
          x={right + (isBig ? 42 : 33)}
          y={(isBig ? 30 : 22) * (i - (entries.length - 1) / 2)}
          width={isBig ? 56 : 44}
          text={operation}
          size={isBig ? 17 : 13}
          hue={hueFor(origin)}
          look={balance === null ? "open" : "solid"}
        />
      ))}
      <At x={width - (isBig ? 66 : isWide ? 50 : 35)}>
        <Piggy
          text={bank.balance}
          scale={isBig ? 0.92 : isWide ? 0.62 : 0.5}
          isCracked={isCracked}
        />
      </At>
    </>
  );
}
