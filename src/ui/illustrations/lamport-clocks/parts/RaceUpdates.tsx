/** These parts draw the race's updates: an arrow for each trip, and a stone where each update is made. */
import {
  along,
  Arrow,
  At,
  Chip,
  EDGE,
  Emblem,
  Explained,
  shade,
  SURFACE,
  Text,
} from "../../kit/index.ts";
import { hueFor } from "./people.ts";
import { layOutRace, type RaceProps } from "./race-layout.ts";
import { isSlow, type Trip } from "./trips.ts";

/** A snail stops at this fraction of its arrow, where no other arrow crosses. */
const SNAIL_STOP = 0.35;

/** Draws a trip as far as it has come by `time`. */
export function TripArrow({ trip, ...props }: RaceProps & { readonly trip: Trip }) {
  const { isWide, isTall, rowOf, edgeOf } = layOutRace(props);
  const { from, to, sent, arrives } = trip;
  const [start, end] = [edgeOf(from, to, sent), edgeOf(to, from, arrives)];
  const progress = (props.time - sent) / (arrives - sent);
  const [x, y] = along(start, end, Math.min(progress, SNAIL_STOP));
  const isDraggable = rowOf(to) - rowOf(from) === 2;
  return (
    <>
      <Arrow
        from={start}
        to={end}
        progress={progress}
        hue={hueFor(from)}
        width={isTall || isDraggable ? 3.5 : 2}
      />
      {isSlow(trip, props.facts.links) && (
        <g transform={`translate(${x} ${y}) scale(-1 1)`}>
          <Emblem name="snail" size={isWide ? 40 : 26} />
        </g>
      )}
    </>
  );
}

interface StonesProps extends RaceProps {
  readonly trips: readonly (Trip & { readonly ts?: number })[];
  readonly hasStamps?: boolean;
}

/** Draws the event that makes each update, with the update's label. */
export function UpdateStones({ trips, hasStamps = false, ...props }: StonesProps) {
  const { isWide, isTall, half, rowOf, xAt, yOf } = layOutRace(props);
  const made = trips.filter((one) => one === trips.find(({ from }) => from === one.from));
  return made.map(({ from, to, sent, arrives, operation, ts = 0 }) => {
    // The middle trail has arrows on both sides, so its label sits on one of them.
    const [x, y] =
      rowOf(from) === 1
        ? [(xAt(arrives) - xAt(sent)) / 2, (yOf(to) - yOf(from)) / 2]
        : [0, (rowOf(from) - 1) * (half + (isTall ? 17 : 12))];
    return (
      <At key={from} x={xAt(sent)} y={yOf(from)}>
        <Explained
          as={hasStamps && ts > 1 && "Stamp: counts earlier events too, such as sending an ack"}
        >
          <circle
            r={half + 1}
            strokeWidth={2}
            style={{ fill: shade(hueFor(from)), stroke: EDGE }}
          />
          {hasStamps && <Text text={String(ts)} size={half + 3} fill={SURFACE} />}
        </Explained>
        <Chip x={x} y={y} text={operation!} size={isTall && isWide ? 17 : 13} hue={hueFor(from)} />
      </At>
    );
  });
}
