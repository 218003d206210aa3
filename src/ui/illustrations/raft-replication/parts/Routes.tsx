/** The routes of the messages that leave their own track. */
import { Arrow, color, type Point, type Traveler } from "../../kit/index.ts";

/** Draws the line that takes a message around the end of the tracks to its receiver. */
export function Route({ from, to, turn }: { from: Point; to: Point; turn: number }) {
  const bend = 10 * Math.sign(to[1] - from[1]);
  return (
    <>
      <path
        d={`M${from.join(" ")} H${turn - 10} q10 0 10 ${bend} V${to[1] - bend} q0 ${bend} -10 ${bend}`}
        strokeWidth={1.5}
        style={{ fill: "none", stroke: color("gray") }}
      />
      <Arrow from={[turn - 10, to[1]]} to={to} width={1.5} />
    </>
  );
}

interface BookingProps {
  readonly message: Traveler;
  readonly x: number;
  readonly clientY: number;
  readonly serverY: number;
}

/** Draws a booking on its way down to the leader, or the confirmation on its way back up. */
export function Booking({ message, x, clientY, serverY }: BookingProps) {
  const isDone = message.label === "done";
  const [from, to] = isDone ? [serverY, clientY] : [clientY, serverY];
  return (
    <Arrow
      from={[x, from]}
      to={[x, to]}
      hue={isDone ? "good" : "blue"}
      width={3}
      progress={message.progress}
    />
  );
}
