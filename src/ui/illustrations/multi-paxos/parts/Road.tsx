/** This file draws the link between two gates as a road, with its traffic. */
import type { Desk } from "../../../../protocols/multi-paxos/airport.ts";
import {
  along,
  At,
  Chip,
  color,
  Link,
  SCENERY,
  SURFACE,
  tint,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { ballotHue } from "./hues.ts";
import { entriesOf, verbOf } from "./labels.ts";
import { Truck } from "./Truck.tsx";

/** A road runs from one gate to another. Trucks use the stretch between its inner points, which is clear of both. */
export type Route = readonly [gate: Point, start: Point, end: Point, gate: Point];

interface RoadProps {
  readonly a: Desk;
  readonly b: Desk;
  readonly route: Route;
  readonly isWide: boolean;
}

/** Draws the road itself, which is a string in the child's story. */
export function Road({ a, b, route, isWide }: RoadProps) {
  const { isForChild, isCutEitherWay } = useEnvironment();
  const isCut = isCutEitherWay(a.id, b.id);
  return (
    <>
      {!isForChild && (
        <polyline
          points={route.join(" ")}
          strokeWidth={isWide ? 36 : 22}
          strokeLinecap="butt"
          style={{ fill: "none", stroke: isCut ? tint("bad") : SCENERY.metal }}
        />
      )}
      <polyline
        points={route.join(" ")}
        strokeWidth={isForChild ? 3 : 2}
        strokeDasharray={isCut ? "3 7" : isForChild ? undefined : "10 10"}
        style={{
          fill: "none",
          stroke: isCut ? color("bad") : isForChild ? color("brown") : SURFACE,
        }}
      />
    </>
  );
}

/** Draws the link's icon. It goes on top of the traffic, because a truck on a slope would hide it. */
export function Scissors({ a, b, route }: Omit<RoadProps, "isWide">) {
  const { isForChild } = useEnvironment();
  const [x, y] = along(route[1], route[2], 0.5);
  const icon: Point = [x, y + (isForChild ? 6 : 10)];
  return <Link a={a.id} b={b.id} from={icon} to={icon} isBare />;
}

/** Draws the oldest message in flight on a road. An idle road shows its latest loss or round trip, unless that was only a read. */
export function Traffic({
  a,
  b,
  route: [, start, end],
  isWide,
  messages,
}: RoadProps & { readonly messages: readonly Traveler[] }) {
  const { isForChild, isCutEitherWay, actionOn } = useEnvironment();
  const isOpen = a.role !== "down" && b.role !== "down";
  const receiverOf = ({ to }: Traveler) => (to === a.id ? a : b);
  const isOldNews = (one: Traveler) =>
    verbOf(one) === "chosen" &&
    one.fate === "flying" &&
    entriesOf(one).every(({ slot }) => slot <= receiverOf(one).applied);
  const own = messages.filter(
    (one) =>
      [a, b].every(({ id }) => id === one.from || id === one.to) &&
      verbOf(one) !== "heartbeat" &&
      !isOldNews(one) &&
      (isOpen || (one.fate === "flying" && receiverOf(one).role !== "down")),
  );
  const talk = own.filter((one) => verbOf(one) !== "chosen");
  const [request, reply] = [talk.at(-2), talk.at(-1)];
  // On a cut road, a lost proposal stays in view, instead of the notice that is lost after it.
  const pool = reply?.fate === "lost" && isCutEitherWay(a.id, b.id) ? talk : own;
  const shown = [...talk, ...pool].find(({ fate }) => fate === "flying") ?? pool.at(-1);
  const headingOf = ({ from }: Traveler) => Math.sign(end[0] - start[0]) * (from === a.id ? 1 : -1);
  if (shown && shown.fate !== "arrived") {
    const isOutbound = shown.from === a.id;
    // A truck on a cut road slows down, so that it stops in front of the scissors.
    // It stops sooner in an exercise, because the button that heals the link is larger.
    const isPlayable = actionOn({ type: "link", from: a.id, to: b.id }) !== null;
    const speed = isPlayable ? 0.1 : 0.4;
    const progress =
      shown.progress * (isCutEitherWay(a.id, b.id) && shown.progress <= 0.5 ? speed : 1);
    const [left, top] = along(start, end, isOutbound ? progress : 1 - progress);
    return (
      <At key={shown.id} x={left} y={top}>
        <Truck
          message={shown}
          paint={ballotHue((isOutbound ? a : b).promised)}
          heading={headingOf(shown)}
          isWide={isWide}
        />
      </At>
    );
  }
  // Only the first leader's round trips are counted in the lesson.
  if (a.promised > 1) return null;
  if (isForChild || !request || request.label.includes("read") || reply?.fate !== "arrived")
    return null;
  if (!["prepare promise", "accept accepted"].includes(`${verbOf(request)} ${verbOf(reply)}`))
    return null;
  const [x, y] = along(start, end, 0.5);
  return [request, reply].map((one, i) => (
    <Chip
      key={one.id}
      x={x}
      y={y - 17 - (1 - i) * (isWide ? 27 : 24)}
      text={verbOf(one) === "accept" ? one.label.replace(/ in slot.*/, "") : verbOf(one)}
      hue={ballotHue(a.promised)}
      points={headingOf(one) > 0 ? "right" : "left"}
      size={isWide ? 15 : 13}
    />
  ));
}
