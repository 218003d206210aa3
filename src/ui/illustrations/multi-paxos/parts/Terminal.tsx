/** The airport's window with the plane outside, or the school fair, and the two clients in front of it. */
import type { Airport } from "../../../../protocols/multi-paxos/airport.ts";
import {
  At,
  Bubble,
  Clickable,
  EDGE,
  Emblem,
  Head,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Speech,
  Text,
  useEnvironment,
} from "../../kit/index.ts";
import { Countdown } from "./Countdown.tsx";

/** A client worries after this many simulated µs, which is a little longer than a normal booking takes. */
const LONG_WAIT = 420_000;

export const CLIENTS = ["c1", "c2"];

/** Draws the plane, with the clients who have seats at its windows. A cross marks a confirmed seat that was lost. */
export function Plane({
  isFlying,
  aboard,
  lostSeat,
}: {
  readonly isFlying: boolean;
  readonly aboard: readonly { readonly id: string; readonly x: number }[];
  readonly lostSeat?: number | undefined;
}) {
  return (
    <At rotate={isFlying ? -9 : 0}>
      <g strokeWidth={2} style={{ fill: SCENERY.stone, stroke: EDGE }}>
        <path
          d={
            isFlying
              ? "M-128 -2 h26 M-120 9 h30 M-108 20 h36"
              : "M-125 38 H125 M-54 16 V30 M62 16 V30"
          }
        />
        {!isFlying &&
          [-54, 62].map((x) => (
            <circle key={x} cx={x} cy={31} r={6} style={{ fill: SCENERY.metal }} />
          ))}
        <path d="M-88 -8 L-100 -40 H-84 L-58 -12 Z" style={{ fill: SCENERY.sun }} />
        <path d="M-98 -13 H58 Q88 -13 100 6 Q98 16 70 16 H-52 Q-78 12 -98 -13 Z" />
        <path d="M22 6 L-26 34 H-44 L-16 6 Z" style={{ fill: SCENERY.metal }} />
        {[-50, -34, -18, -2, 14, 30, 46].map((x) => (
          <circle key={x} cx={x} cy={-3} r={3.5} strokeWidth={1} style={{ fill: SCENERY.water }} />
        ))}
        <path d="M70 -6 h11 l7 7 h-18 Z" strokeWidth={1} style={{ fill: SCENERY.water }} />
      </g>
      {aboard.map(({ id, x }) => (
        <Head key={id} id={id} mood="happy" x={x} y={-6} size={30} />
      ))}
      {lostSeat !== undefined && <Mark kind="cross" x={lostSeat} y={-4} size={30} />}
    </At>
  );
}

interface TerminalProps {
  readonly width: number;
  readonly height: number;
  readonly facts: Airport;
  readonly time: number;
}

export function Terminal({
  width,
  height,
  time,
  facts: { desks, verdicts, isLab },
}: TerminalProps) {
  const { isForChild, isChallenge, you, nodeOf } = useEnvironment();
  // A crash takes no one off the plane, so the chart of a crashed server counts until another one catches up.
  const [newest] = desks.toSorted(
    (a, b) =>
      b.applied - a.applied ||
      b.promised - a.promised ||
      Number(a.role === "down") - Number(b.role === "down"),
  );
  const isSeated = (id: string) =>
    newest?.chart.some(({ passenger }) => passenger === (id === "c1" ? "Alice" : "Bob"));
  // If the learner lets a second command win a slot, the passenger who had it protests.
  // In the final challenge, that's Alice, and the round can stop before any chart has changed.
  const isRobbed = (id: string) =>
    (isChallenge ? id === "c1" : you !== null && !isSeated(id)) &&
    verdicts[0] === "two values" &&
    !nodeOf(id)?.waitingSince &&
    nodeOf(id)?.outcomes?.latest.note === "confirmed";
  const isErased = (id: string) =>
    !isLab &&
    verdicts[0] === "two values" &&
    !nodeOf(id)?.waitingSince &&
    nodeOf(id)?.annotation === "stale";
  const aboard = CLIENTS.filter(
    (id) => !isLab && !isRobbed(id) && isSeated(id) && nodeOf(id)?.outcomes,
  );
  const inFront = newest?.chart[0]?.passenger === "Bob" ? "c2" : "c1";
  // The front window is seat 12F.
  const windowOf = (id: string) => (id === inFront ? 38 : -42);
  const windows = aboard.map((id) => ({ id, x: windowOf(id) }));
  const bumped = CLIENTS.find((id) => (isRobbed(id) || isErased(id)) && !aboard.includes(id));
  const hasHandedOver = (id: string) =>
    !isLab && id === "c1" && desks.some(({ chart }) => chart[0]?.passenger === "Bob");
  const isOutdated = (id: string) =>
    hasHandedOver(id) &&
    !nodeOf(id)?.waitingSince &&
    nodeOf(id)?.outcomes?.latest.note === "confirmed";
  // Bob books last, so the plane leaves once he's aboard and Alice has her answer, even if she has no seat.
  // After a crash or a rival booking, that answer has to come from her check-in.
  const needsCheckIn = hasHandedOver("c1") || desks.some(({ role }) => role === "down");
  const answer = nodeOf("c1")?.outcomes?.latest;
  // The plane waits for a passenger who gave up her seat on purpose.
  const isRebooking = hasHandedOver("c1") && verdicts[0] !== "two values";
  const hasChecked = (id: string) =>
    id === "c1" &&
    isRebooking &&
    !nodeOf(id)?.waitingSince &&
    answer?.text.endsWith("Bob") === true;
  const isFlying =
    !isRebooking &&
    aboard.includes("c2") &&
    !!answer &&
    (!needsCheckIn || answer.note !== "confirmed");
  // Alice's check-in after a crash shows that the new leader kept her booking.
  const isRescued = (id: string) =>
    id === "c1" &&
    isFlying &&
    needsCheckIn &&
    aboard.includes(id) &&
    !nodeOf(id)?.waitingSince &&
    answer?.text.endsWith("Alice") === true;
  const moodOf = (id: string) => {
    if (isRobbed(id) || isErased(id)) return "sad";
    const since = nodeOf(id)?.waitingSince?.[0];
    if (since !== undefined) return time - since > LONG_WAIT ? "worried" : "neutral";
    // No one grins next to a passenger who just lost her seat.
    if (isOutdated(id) || bumped !== undefined) return "neutral";
    return hasHandedOver(id) ? "neutral" : undefined;
  };
  // Until anyone has booked, the passengers say what they came for.
  const isEarly =
    !isLab &&
    !isChallenge &&
    you === null &&
    CLIENTS.every((id) => !nodeOf(id)?.waitingSince && !nodeOf(id)?.outcomes);
  const isWide = width > 500;
  const size = height - 22;
  const half = isWide ? 32 : 21;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      {(isWide || (!isLab && !isChallenge && !isForChild)) && (
        <At x={width / 2} y={height / 2 + 2} scale={isWide ? height / 100 : 0.36}>
          {isForChild ? (
            ["balloon", "tent", "high-speed-train"].map((name, i) => (
              <Emblem key={name} name={name} x={70 * (i - 1)} size={62} />
            ))
          ) : (
            <Plane
              isFlying={isFlying}
              aboard={windows}
              lostSeat={bumped === undefined ? undefined : windowOf(bumped)}
            />
          )}
        </At>
      )}
      {CLIENTS.map((id, i) => (
        <At key={id} x={width / 2 + (i - 0.5) * (width - (isWide ? 110 : 44))} y={size / 2 + 6}>
          {isLab ? (
            <Clickable
              subject={{ type: "node", id }}
              x={-half}
              y={-size / 2 - 4}
              width={2 * half}
              height={height - 2}
            >
              <Person id={id} size={size} />
            </Clickable>
          ) : (
            <Person id={id} size={size} mood={moodOf(id)} />
          )}
          <Text y={size / 2 + 6} text={id} size={13} />
          {isWide && !isLab && nodeOf(id)?.waitingSince && (
            <Countdown
              x={(i - 0.5) * 78}
              y={-12}
              timer={nodeOf(id)?.timers.toSorted((a, b) => a.due - b.due)[0]}
              time={time}
            />
          )}
          {(isRobbed(id) || isErased(id)) && (
            <Bubble
              x={(0.5 - i) * 0.85 * size}
              y={2}
              side={i === 0 ? "right" : "left"}
              text={
                isErased(id)
                  ? `My ${isForChild ? "ride" : "booking"}\nis gone!`
                  : "But it was\nconfirmed!"
              }
              hue="bad"
              size={isWide ? 15 : 13}
            />
          )}
          {isRescued(id) && (
            <Bubble
              x={0.425 * size}
              y={2}
              side="right"
              text={`My ${isForChild ? "ride" : "booking"}\nis safe!`}
              hue="good"
              size={isWide ? 15 : 13}
            />
          )}
          {hasChecked(id) && (
            <Bubble
              x={0.425 * size}
              y={2}
              side="right"
              text={isForChild ? "It’s Ben’s\nturn!" : "Good, Bob\nhas 12F."}
              hue="good"
              size={isWide ? 15 : 13}
            />
          )}
          {isEarly && (
            <Bubble
              x={(0.5 - i) * 0.85 * size}
              y={2}
              side={i === 0 ? "right" : "left"}
              text={i === 0 ? `I need\na ${isForChild ? "ride" : "seat"}.` : "Me too."}
              size={isWide ? 15 : 13}
            />
          )}
          {!isOutdated(id) &&
            !isRobbed(id) &&
            !isErased(id) &&
            !isRescued(id) &&
            !hasChecked(id) && (
              <Speech
                id={id}
                x={(0.5 - i) * 0.85 * size}
                y={2}
                side={i === 0 ? "right" : "left"}
                size={isWide ? 15 : 13}
              />
            )}
        </At>
      ))}
    </>
  );
}
