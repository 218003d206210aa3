/** A space-time diagram of the updates that race between the friends, and the piggy banks that result. */
import type { Race } from "../../../protocols/lamport-clocks/banks.ts";
import {
  Arrow,
  At,
  Explained,
  Handle,
  Mark,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
} from "../kit/index.ts";
import { hueFor } from "./parts/people.ts";
import { ExtraEvents, FinishLine } from "./parts/PhotoFinish.tsx";
import { layOutRace, START, type RaceProps } from "./parts/race-layout.ts";
import { RacePlan } from "./parts/RacePlan.tsx";
import { RaceTrail } from "./parts/RaceTrail.tsx";
import { TripArrow, UpdateStones } from "./parts/RaceUpdates.tsx";
import { firstTrips } from "./parts/trips.ts";

/** Draws what has happened so far. */
function Run(props: RaceProps) {
  const { facts, time } = props;
  const { banks, flights, applied, isSorted, deadline } = facts;
  const { isForChild } = useEnvironment();
  const { isWide, isTall, xAt, yOf, edgeOf } = layOutRace(props);
  const [first, last] = [banks[0]!.id, banks.at(-1)!.id];
  const updates = firstTrips(flights);
  const acks = isSorted || isTall ? flights.filter(({ operation }) => operation === null) : [];
  const checkSize = isTall && isWide ? 20 : 14;
  // One ack can release two updates, and the second check mark would hide the first.
  const checks = applied.map(({ id, at }, i) => {
    const earlier = applied.slice(0, i).findLast((one) => one.id === id);
    return Math.max(xAt(at), earlier ? xAt(earlier.at) + checkSize + 2 : 0);
  });
  return (
    <>
      <FinishLine {...props} />
      {acks.map(({ id, from, to, sent, arrives }) => {
        // Acks would hide the updates if they stayed after arriving.
        if (arrives <= time) return null;
        return (
          <g key={id} opacity={0.6}>
            <Explained
              as="Dashed arrow: an ack in flight"
              forChild="Dashed arrow: a card that says, “Got it!”"
            >
              <Arrow
                from={edgeOf(from, to, sent)}
                to={edgeOf(to, from, arrives)}
                progress={(time - sent) / (arrives - sent)}
                hue={hueFor(from)}
                width={2}
                isDashed
              />
            </Explained>
          </g>
        );
      })}
      {updates.map((update) => (
        <TripArrow key={update.id} trip={update} {...props} />
      ))}
      {isSorted &&
        applied.map(({ id, origin, at }, i) => (
          <At key={id + origin} x={checks[i]!} y={yOf(id)}>
            <Explained
              as={
                at > (deadline ?? Infinity)
                  ? "Late: applied after the deadline"
                  : "Applied: the wait for an update is over"
              }
            >
              <Mark kind={at > (deadline ?? Infinity) ? "alert" : "check"} size={checkSize} />
            </Explained>
          </At>
        ))}
      <ExtraEvents {...props} />
      <UpdateStones trips={updates} hasStamps={(isSorted || isTall) && !isForChild} {...props} />
      <Handle setting="set delay" at={(value) => edgeOf(last, first, START + value)} isBare />
    </>
  );
}

function Picture(props: RaceProps) {
  const { facts, width, height } = props;
  const { isPlanning } = useEnvironment();
  const { left, right, half, yOf } = layOutRace(props);
  // A plan has no waits yet, and its trails have their own scale.
  const shown = isPlanning ? { ...facts, flights: [] } : facts;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Scenery
        x={left - half - 4}
        width={right - left + half + 13}
        height={height}
        fill={SCENERY.grass}
      />
      {facts.banks.map((bank) => (
        <At key={bank.id} y={yOf(bank.id)}>
          <RaceTrail bank={bank} {...props} facts={shown} />
        </At>
      ))}
      {isPlanning ? <RacePlan {...props} /> : <Run {...props} />}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
    [720, 450],
    [720, 326],
    [370, 330],
  ],
  describe: ({ facts: { banks } }) =>
    banks
      .map(({ id, balance, entries }) => {
        const updates = entries.map(({ operation, ts }) => `${operation} with stamp ${ts}`);
        return `${id} has ${balance}. Updates: ${updates.join(", ") || "none"}.`;
      })
      .join(" "),
  Picture,
} satisfies Drawing<Race>;
