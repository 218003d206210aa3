/** This what-if compares a phone that calls two services in turn with one whose gateway merges their responses. */
import {
  Arrow,
  At,
  Chip,
  EDGE,
  Emblem,
  ExampleTag,
  Machine,
  Panel,
  Person,
  Text,
} from "../kit/index.ts";
import type { Drawing, PictureProps, Point } from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";
import { Stand } from "./parts/Stand.tsx";

const SERVICES = [
  { name: "Tickets", emblem: "admission-tickets", side: -1 },
  { name: "Films", emblem: "clapper-board", side: 1 },
];
/** These are the round-trip times, in milliseconds, from the phone and inside the theater. */
const [SLOW, FAST] = [100, 5];

/** Draws both services' data, one above the other. */
function Merged({ size }: { readonly size: number }) {
  return SERVICES.map(({ emblem, side }) => (
    <Emblem key={emblem} name={emblem} y={0.55 * size * side} size={size} />
  ));
}

/** Draws a request, its response, and the time that they take together. */
function RoundTrip({ from, to, duration }: { from: Point; to: Point; duration: number }) {
  const hue = duration === SLOW ? "orange" : "blue";
  const shifted = ([x, y]: Point, dy: number): Point => [x, y + dy];
  const [x, y] = [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2];
  // A label would hide short arrows, so it moves to their outer side.
  const offset = to[0] - from[0] > 60 ? 0 : 24 * Math.sign(y);
  return (
    <>
      <Arrow from={shifted(from, -6)} to={shifted(to, -6)} gap={3} hue={hue} width={3} />
      <Arrow from={shifted(to, 6)} to={shifted(from, 6)} gap={3} hue={hue} width={3} />
      <Chip x={x} y={y + offset} text={`${duration} ms`} hue={hue} look="solid" size={13} />
    </>
  );
}

/** Draws one way to load the home screen. The origin is the top left corner. */
function Row({ width, height, isMerged }: { width: number; height: number; isMerged: boolean }) {
  const isWide = width > 500;
  const [box, icon, size, person] = isWide ? [86, 30, 16, 70] : [70, 20, 13, 42];
  const [phone, wall, booth] = [person + icon + 8, 0.58 * width, width - box / 2 - 6];
  const [reach, stand] = [0.235 * height, 0.42 * height];
  const gate = isWide ? 86 : 68;
  const total = isMerged ? SLOW + SERVICES.length * FAST : SERVICES.length * SLOW;
  return (
    <>
      <Building width={width} height={height} wall={wall} half={0.3 * gate} />
      <Text
        x={10}
        y={17}
        anchor="start"
        text={isMerged ? "With aggregation" : "Two calls in a row"}
        size={size}
      />
      <Chip
        x={10}
        y={height - 20}
        anchor="start"
        text={
          isMerged ? `${SLOW} + ${FAST} + ${FAST} = ${total} ms` : `${SLOW} + ${SLOW} = ${total} ms`
        }
        hue={isMerged ? "good" : "bad"}
        look="solid"
        size={size}
      />
      <At y={height / 2}>
        <Person id="alice" x={person / 2 + 6} size={person} mood={isMerged ? "happy" : "asleep"} />
        <At x={phone}>
          <rect
            x={-0.85 * icon}
            y={-1.5 * icon}
            width={1.7 * icon}
            height={3 * icon}
            rx={8}
            style={{ fill: EDGE }}
          />
          <Panel x={-0.72 * icon} y={-1.25 * icon} width={1.44 * icon} height={2.5 * icon} />
          <Merged size={icon} />
        </At>
        {isMerged && (
          <>
            <RoundTrip from={[phone + icon, 0]} to={[wall - gate / 2, 0]} duration={SLOW} />
            <Machine id="Gateway" x={wall} width={gate} height={0.62 * height} hue="orange">
              <Merged size={1.15 * icon} />
            </Machine>
          </>
        )}
        {SERVICES.map(({ name, emblem, side }) => (
          <g key={name}>
            <Stand id={name} x={booth} y={reach * side} width={box} height={stand}>
              <Emblem name={emblem} size={1.2 * icon} />
            </Stand>
            <RoundTrip
              from={isMerged ? [wall + gate / 2, 26 * side] : [phone + icon, 14 * side]}
              to={[booth - box / 2, reach * side]}
              duration={isMerged ? FAST : SLOW}
            />
          </g>
        ))}
      </At>
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const row = { width, height: height / 2 - 4 };
  return (
    <>
      <Row {...row} isMerged={false} />
      <ExampleTag x={0.58 * width} y={16} size={13} />
      <At y={height / 2 + 4}>
        <Row {...row} isMerged />
      </At>
    </>
  );
}

export default {
  sizes: [
    [600, 375],
    [370, 330],
  ],
  describe: () =>
    "This is a made-up example. A phone that calls Tickets and Films in turn waits 200 ms. If Gateway calls them and sends the phone one merged response, it waits 110 ms.",
  Picture,
} satisfies Drawing<null>;
