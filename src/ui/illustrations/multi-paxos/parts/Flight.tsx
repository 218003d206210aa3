/** This file draws the seating chart as a plane. Rival leaders each get a plane of their own. */
import type { Airport } from "../../../../protocols/multi-paxos/airport.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Explained,
  Head,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Speech,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Seat } from "./Luggage.tsx";
import { seatsOn, type Seating } from "./seating.ts";

/** These are the sky's height and the runway's top edge, before scaling. */
const [SKY, RUNWAY] = [117, 92];

const BOOKINGS = [
  { id: "c1", name: "Alice" },
  { id: "c2", name: "Bob" },
];

function Window({ id, state, isUpset }: Seating & { readonly isUpset: boolean }) {
  const hue = state === "missing" ? "bad" : isUpset || state === "empty" ? null : "good";
  return (
    <>
      <rect
        x={-21}
        y={-22}
        width={42}
        height={44}
        rx={14}
        strokeWidth={hue ? 3 : 1.5}
        style={{ fill: hue ? tint(hue, 0.25) : SURFACE, stroke: hue ? color(hue) : EDGE }}
      />
      {state === "empty" && (
        <At scale={0.7}>
          <Seat fill={SCENERY.water} />
        </At>
      )}
      {state === "seated" && <Head id={id} mood={isUpset ? "worried" : "happy"} size={36} />}
      {hue === "good" && <Mark kind="check" x={18} y={-20} />}
      {state === "missing" && (
        <Explained as="Crossed out: a confirmed passenger who isn’t on this leader’s chart">
          <At opacity={0.5}>
            <Head id={id} mood="sad" size={36} />
          </At>
          <path
            d="M-15 -16 L15 16 M15 -16 L-15 16"
            strokeWidth={4}
            style={{ stroke: color("bad") }}
          />
        </Explained>
      )}
    </>
  );
}

interface AirlinerProps {
  readonly seats: readonly Seating[];
  readonly length: number;
  readonly isFlying: boolean;
  readonly isUpset: boolean;
}

/** Draws a plane that is centered on the origin. Its front window is the first seat. */
function Airliner({ seats, length, isFlying, isUpset }: AirlinerProps) {
  const end = length / 2;
  return (
    <>
      <g strokeWidth={2} style={{ fill: SCENERY.stone, stroke: EDGE }}>
        {isFlying ? (
          <path d={`M${-end - 8} -12 h-36 M${-end} 2 h-56 M${14 - end} 16 h-40`} />
        ) : (
          [-26, 30].map((x) => (
            <circle key={x} cx={x} cy={32} r={6} style={{ fill: SCENERY.metal }} />
          ))
        )}
        <path d={`M${5 - end} -24 l-5 -25 h14 l22 25 Z`} style={{ fill: SCENERY.sun }} />
        <path
          d={`M${-end} -28 H${end - 40} q30 0 40 36 q0 20 -32 20 H${40 - end} q-32 -4 -40 -56 Z`}
        />
        <path d="M22 24 L-8 39 H-26 L-14 24 Z" style={{ fill: SCENERY.metal }} />
        <path
          d={`M${end - 19} -14 h8 l7 13 h-15 Z`}
          strokeWidth={1}
          style={{ fill: SCENERY.water }}
        />
      </g>
      {seats.map((seat, i) => (
        <At key={seat.id} x={2 + (0.5 - i) * (24 + 0.16 * length)} y={-1}>
          <Window {...seat} isUpset={isUpset} />
        </At>
      ))}
    </>
  );
}

interface FlightProps {
  readonly facts: Airport;
  readonly width: number;
  readonly height: number;
}

export function Flight({ facts: { desks, members }, width, height }: FlightProps) {
  const { nodeOf, isCutEitherWay } = useEnvironment();
  const scale = height / SKY;
  const [room, isWide] = [width / scale, width > 500];
  const bookings = BOOKINGS.map((one) => ({
    ...one,
    isConfirmed: nodeOf(one.id)?.outcomes?.latest.note === "confirmed",
  }));
  const leaders = desks.filter(({ role }) => role === "leader");
  const hasRivals = leaders.length > 1;
  // A crash takes no one off the plane, so the fullest chart counts.
  const owners = hasRivals ? leaders : desks.toSorted((a, b) => b.applied - a.applied).slice(0, 1);
  const isSplit = isCutEitherWay(desks[0]!.id, desks.at(-1)!.id);
  const isBoarding = !bookings[0]!.isConfirmed;
  // Bob arrives when a takeover follows Alice's booking, and the plane waits for him.
  const hasBob = hasRivals || (!isBoarding && members.promised.length > 0);
  const passengers = hasBob ? bookings : bookings.slice(0, 1);
  const isFlying =
    !isSplit &&
    leaders.length === 1 &&
    seatsOn(leaders[0]!, passengers).every(({ state }) => state === "seated");
  const planes = hasRivals ? [0.2, isWide ? 0.7 : 0.64] : [isBoarding && !isWide ? 0.68 : 0.5];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <At scale={scale}>
        <rect y={RUNWAY} width={room} height={SKY - RUNWAY} style={{ fill: tint("gray", 0.3) }} />
        {owners.slice(0, 2).map((desk, i) => {
          const seats = seatsOn(desk, bookings);
          const missing = seats.find(({ state }) => state === "missing");
          return (
            <At key={i} x={planes[i]! * room}>
              <At y={isFlying ? 46 : RUNWAY - 38} rotate={isFlying ? -9 : 0}>
                <Airliner
                  seats={seats}
                  length={hasRivals ? (isWide ? 180 : 136) : 200}
                  isFlying={isFlying}
                  isUpset={hasRivals}
                />
              </At>
              {hasRivals && (
                <Chip
                  y={SKY - 12}
                  text={`${desk.id}’s chart${missing ? `: no ${missing.name}!` : ""}`}
                  hue={missing ? "bad" : "gray"}
                  look={missing ? "solid" : "soft"}
                  size={13}
                />
              )}
              {isFlying && hasBob && (
                <Chip
                  y={SKY - 12}
                  text={`${leaders[0]!.id}’s chart: ${leaders[0]!.bags.flatMap((bag, k) => (bag ? `${bag.name} (slot ${k + 1})` : [])).join(", ")}`}
                  hue="good"
                  look="solid"
                  size={13}
                />
              )}
            </At>
          );
        })}
        {passengers.map(
          ({ id, isConfirmed }, i) =>
            !isConfirmed && (
              <At key={id} x={i === 0 ? 30 : room - 30} y={RUNWAY - 28}>
                <Person id={id} size={56} />
                <Text y={40} text={id} size={13} />
                {!hasBob && <Speech id={id} x={24} y={-8} side="right" max={80} size={13} />}
              </At>
            ),
        )}
      </At>
    </>
  );
}
