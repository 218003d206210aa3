/** This picture shows two friends' timelines, the updates that race between them, and the resulting piggy banks. */
import type { Bank, Race } from "../../../protocols/lamport-clocks/banks.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Explained,
  FAINT,
  Handle,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Face } from "./parts/Friend.tsx";
import { Piggy } from "./parts/Money.tsx";
import { hueFor } from "./parts/people.ts";

/** The length of the timelines, in simulated µs. */
const SPAN = 1_100_000;

/** Draws a friend's updates in the order that they apply them, and their balance. The origin is the piggy bank. */
function Outcome({ bank, isWide }: { readonly bank: Bank; readonly isWide: boolean }) {
  return (
    <>
      {bank.entries.map(({ origin, operation, balance }, i) => (
        <Chip
          key={origin}
          x={isWide ? 50 * i - 138 : -58}
          y={isWide ? 0 : 23 * i - 11}
          width={44}
          text={operation}
          size={13}
          hue={hueFor(origin)}
          look={balance === null ? "open" : "solid"}
        />
      ))}
      <Piggy text={bank.balance} scale={isWide ? 0.8 : 0.52} isCracked={bank.error !== 0} />
    </>
  );
}

function Picture({ facts, width, height, time }: PictureProps<Race>) {
  const { applied, delay, isSorted } = facts;
  const { isForChild } = useEnvironment();
  // The friend in the middle makes no update, so the picture leaves him out.
  const banks = [facts.banks[0]!, facts.banks.at(-1)!];
  const [first, last] = [banks[0]!.id, banks[1]!.id];
  const flights = facts.flights.filter(({ from, to }) =>
    [from, to].every((id) => id === first || id === last),
  );
  const isWide = width > 500;
  const [left, right] = isWide ? [96, width - 238] : [66, width - 122];
  const start = flights[0]?.sent ?? time;
  const placeOf = (id: string, elapsed: number): Point => [
    left + (right - left) * Math.min(1, elapsed / SPAN),
    id === first ? 48 : height - 48,
  ];
  const made = flights.filter((one, i) => flights.findIndex(({ from }) => from === one.from) === i);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Text x={right} y={height / 2} anchor="end" text="Time →" size={13} hue="gray" />
      {banks.map((bank) => {
        const { id, error, applied, waiting } = bank;
        const mood = error !== 0 ? "sad" : applied > 0 && waiting === 0 ? "happy" : "neutral";
        return (
          <At key={id} y={placeOf(id, 0)[1]}>
            <Face id={id} x={isWide ? 42 : 26} y={-8} size={isWide ? 50 : 34} mood={mood} />
            <Text x={isWide ? 42 : 26} y={isWide ? 29 : 21} text={id} size={13} hue={hueFor(id)} />
            <path d={`M${left} 0 H${right}`} strokeWidth={3} style={{ stroke: FAINT }} />
            <At x={width - (isWide ? 64 : 37)}>
              <Outcome bank={bank} isWide={isWide} />
            </At>
          </At>
        );
      })}
      {banks.flatMap(({ id }) =>
        made.map(({ from, sent }, i) => {
          const got = flights.find((one) => one.from === from && one.to === id)?.arrives ?? sent;
          const done = applied.find((one) => one.id === id && one.origin === from)?.at ?? time;
          const [x, y] = placeOf(id, got - start);
          const length = placeOf(id, done - start)[0] - x;
          const hue = hueFor(from);
          return (
            length > 2 && (
              <Explained key={id + from} as="Waiting: the update is queued until the acks arrive">
                <rect
                  x={x}
                  y={y - 14 + 14 * i}
                  width={length}
                  height={14}
                  rx={4}
                  style={{ fill: tint(hue, 0.45), stroke: color(hue) }}
                />
              </Explained>
            )
          );
        }),
      )}
      <Arrow from={placeOf(first, 0)} to={placeOf(last, delay)} gap={11} width={1.5} isDashed />
      {flights.map(({ from, to, sent, arrives }) => {
        const isKey = from === first && to === last;
        return (
          <Arrow
            key={from + to}
            from={placeOf(from, sent - start)}
            to={placeOf(to, arrives - start)}
            progress={(time - sent) / (arrives - sent)}
            gap={isKey ? 11 : 0}
            width={isKey ? 4.5 : 2.5}
            hue={hueFor(from)}
          />
        );
      })}
      {made.map(({ from, sent, operation }) => {
        const [x, y] = placeOf(from, sent - start);
        const hue = hueFor(from);
        const own = facts.banks
          .find(({ id }) => id === from)!
          .entries.find(({ origin }) => origin === from);
        return (
          <g key={from}>
            <circle cx={x} cy={y} r={6} style={{ fill: color(hue) }} />
            <Chip
              x={x - 14}
              anchor="start"
              y={y + (from === first ? -29 : 31)}
              text={
                isSorted && own && !isForChild ? `${operation} (${own.ts}, ${from})` : operation
              }
              size={13}
              hue={hue}
            />
          </g>
        );
      })}
      <Handle setting="set delay" at={(value) => placeOf(last, value)} isBare />
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { banks, delay } }) =>
    [
      `An update takes about ${delay / 1000} ms to arrive.`,
      ...banks.map(({ id, balance }) => `${id} has ${balance}.`),
    ].join(" "),
  Picture,
} satisfies Drawing<Race>;
