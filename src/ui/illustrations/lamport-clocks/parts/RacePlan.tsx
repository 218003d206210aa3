/** This part draws the final challenge's plan, in which the learner drags each update along its trail. */
import { Handle, useEnvironment } from "../../kit/index.ts";
import { ExtraEvents, FinishLine } from "./PhotoFinish.tsx";
import { HEADROOM, layOutRace, START, type RaceProps } from "./race-layout.ts";
import { TripArrow, UpdateStones } from "./RaceUpdates.tsx";
import { plannedTrips } from "./trips.ts";

/** These match the script and the questions in final-challenge.md. */
const DEPOSIT = { from: "p", operation: "+$50", sent: START };
const MOVABLE = [
  { from: "r", operation: "×2" },
  { from: "q", operation: "+$10" },
];

export function RacePlan(props: RaceProps) {
  const { dialFor } = useEnvironment();
  const links = props.facts.links ?? [];
  const moves = MOVABLE.flatMap((move) => {
    const dial = dialFor(`update ${move.from}`);
    return dial ? { ...move, sent: dial.value, latest: dial.stops.at(-1)! } : [];
  });
  // The trails are long enough for every option, so that their scale holds still during a drag.
  const slowest = plannedTrips(
    moves.map((move) => ({ ...move, sent: move.latest })),
    links,
  );
  const ends = slowest.map(({ arrives }) => arrives + HEADROOM - START);
  const facts = { ...props.facts, flights: [], span: Math.max(props.facts.span, ...ends) };
  const finished = { ...props, facts, time: Infinity };
  const { xAt, yOf } = layOutRace(finished);
  const trips = plannedTrips([DEPOSIT, ...moves], links);
  return (
    <>
      <FinishLine {...finished} />
      {trips.map((trip) => (
        <TripArrow key={trip.from + trip.to} trip={trip} {...finished} />
      ))}
      <ExtraEvents {...finished} />
      <UpdateStones trips={trips} {...finished} />
      {moves.map(({ from }) => (
        <Handle key={from} setting={`update ${from}`} at={(sent) => [xAt(sent), yOf(from)]} />
      ))}
    </>
  );
}
