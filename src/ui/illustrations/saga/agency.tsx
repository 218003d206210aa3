/** A travel agency above a road with a plane, a hotel, and a car, which the traveler fills one at a time. */
import type { Agency } from "../../../protocols/saga/trip.ts";
import {
  along,
  Chip,
  color,
  EDGE,
  Envelope,
  Link,
  SCENERY,
  Scenery,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { portOf } from "./parts/Bookings.tsx";
import { DESK_HEIGHT, layoutOf, ROAD } from "./parts/layout.ts";
import { Desk, Log, Receipt, Traveler } from "./parts/Office.tsx";
import { Land } from "./parts/Scenery.tsx";
import { COPIED, RoadSnail, Snail } from "./parts/Snail.tsx";
import { Legs, Price, Service, Step } from "./parts/Stops.tsx";
import { isBusy } from "./parts/traffic.ts";

function Backdrop(props: PictureProps<Agency>) {
  const { width, height } = props;
  const { ground, deskTop, isFull, hasRoad } = layoutOf(props);
  const floor = deskTop + DESK_HEIGHT;
  return (
    <>
      <Land width={width} height={height} ground={ground} />
      {isFull && <Scenery width={width} height={floor + 4} fill={SCENERY.wall} />}
      {hasRoad && (
        <Scenery y={height - ROAD - 4} width={width} height={ROAD + 4} fill={SCENERY.sand} />
      )}
    </>
  );
}

/** Gives a booking request the value whose color is orange, so that it differs from a blue cancellation. */
const painted = (message: PictureProps<Agency>["messages"][number]) =>
  message.label.startsWith("book") ? { ...message, value: "2" } : message;

/** Says that a message's ID names a trip, because a bare “A1” looks like a step, such as T1. */
const spelledOut = (message: PictureProps<Agency>["messages"][number]) => ({
  ...message,
  label: message.label.replace(/\b[AB]\d+\b/, "trip $&"),
});

interface WiresProps extends PictureProps<Agency> {
  readonly side: number;
  /** Both agents' lines are drawn first, so that they pass under every message. */
  readonly layer: "lines" | "messages";
}

/** Draws an agent's wires. Of the messages that have ended, only the latest and the latest loss stay. A node that is deciding can't see losses. */
function Wires({ side, layer, ...props }: WiresProps) {
  const { facts, deciding } = props;
  const { desks, clients, deskTop, deskWidth, person, ground, scale, xOf, isNarrow, isContest } =
    layoutOf(props);
  const { id, client } = facts.agents[side]!;
  const { isCutEitherWay, isForChild, isPlanning, plan, you } = useEnvironment();
  // A role-play quotes the short labels, and a crowded picture has no room for longer ones.
  const isSpelledOut = !isForChild && you === null && !isContest && facts.stops.length <= 3;
  const own = props.messages
    .map(painted)
    .map((message) => (isSpelledOut ? spelledOut(message) : message))
    .filter(
      ({ from, to, fate }) =>
        (from === id || to === id) &&
        (!facts.isLab || fate === "flying") &&
        (deciding === null || (fate === "flying" && (to === deciding || from === deciding))),
    );
  const latest = own.at(-1);
  const messages = own
    .filter((message) => message.fate === "flying" || message === latest)
    // A reply that is only just leaving would distract from the contest for the seat.
    .filter(({ progress }) => !isContest || progress > 0);
  const loss = own.findLast(({ fate }) => fate === "lost");
  const losses = own.filter(
    ({ fate, from, label }) => fate === "lost" && from === loss?.from && label === loss.label,
  );
  const hasSeat = facts.stops[0]!.guests.includes(client);
  // The two agents' wires cross, so only the second agent's message has a label while both are in flight.
  const isYielding =
    isContest &&
    side === 0 &&
    facts.stops.some((stop) => isBusy(props.messages, facts.agents[1]!.id, stop.id));
  const inward = side === 0 ? 1 : -1;
  const [desk, level] = [desks[side]!, deskTop + 10];
  const wires = facts.stops
    .slice(0, side === 0 || facts.isLab || hasSeat ? undefined : 1)
    .map((stop, i) => {
      const spread = (0.8 * deskWidth * (i + 0.5)) / facts.stops.length - 0.4 * deskWidth;
      // In the lab, a wire ends at the traveler's own copy, and it starts where the two agents' buttons stay apart.
      const start = facts.isLab ? -inward * (isNarrow ? 2 : 14) : spread;
      const from: Point = [desk + start, deskTop + DESK_HEIGHT + 2];
      const isHidden = deciding !== null && deciding !== stop.id;
      const [x, y] = portOf(i, side, facts.isLab ? 2 : isHidden ? 1 : stop.guests.length, scale);
      const to: Point = [xOf(i) + x, ground + y];
      const isOnWire = (message: (typeof own)[number]) =>
        [message.from, message.to].includes(stop.id);
      const isCovered = messages.some((message) => message !== loss && isOnWire(message));
      const lost = loss && isOnWire(loss) && !isCovered && loss;
      return { stop: stop.id, from, to, lost };
    });
  const slow = isPlanning && plan ? wires.find(({ stop }) => stop === COPIED[plan[1]!]) : undefined;
  if (layer === "lines")
    return wires.map(({ stop, from, to }) => (
      <g key={stop}>
        {!isCutEitherWay(id, stop) && (
          <path
            d={`M${from.join(" ")} L${to.join(" ")}`}
            strokeWidth={2}
            style={{ stroke: color("gray") }}
          />
        )}
        <circle cx={to[0]} cy={to[1]} r={4} style={{ fill: EDGE }} />
      </g>
    ));
  return (
    <>
      <Link
        a={client}
        b={id}
        from={[clients[side]! + 0.42 * inward * person, level]}
        to={[desk - (inward * deskWidth) / 2, level]}
        messages={messages.filter(({ fate }) => fate !== "arrived")}
        hasLabel={false}
      />
      {wires.map(({ stop, from, to, lost }) => (
        <Link
          isBare
          key={stop}
          a={id}
          b={stop}
          from={from}
          to={to}
          messages={messages}
          hasLabel={
            !lost && !facts.isLab && !isYielding && stop !== slow?.stop && !(slow && isNarrow)
          }
        />
      ))}
      {slow && isNarrow && <RoadSnail service={slow.stop} y={props.height - ROAD / 2} />}
      {slow && !isNarrow && (
        <Snail
          from={slow.from}
          to={slow.to}
          hasLabel={!wires.some(({ stop }) => isBusy(messages, stop))}
        />
      )}
      {wires.map(({ stop, from, to, lost }) => {
        if (!lost) return null;
        const isAtDesk =
          lost.to === id && lost.progress > 0.9 && !isNarrow && !isCutEitherWay(id, stop);
        const opposite = lost.progress < 0.5 === (lost.from === id) ? 0.8 : 0.2;
        const [x, y] = along(from, to, isAtDesk ? 0.38 : opposite);
        const what = isForChild ? (lost.to === id ? " answer" : " call") : `: ${lost.label}`;
        const text = `Lost${isNarrow ? "" : what}${losses.length > 1 ? ` ×${losses.length}` : ""}`;
        return <Chip key={stop} x={x} y={y} text={text} hue="bad" size={isNarrow ? 13 : 14} />;
      })}
    </>
  );
}

/** Draws the agent's next message under its desk, while the learner has to choose a recipient. */
function Letter(props: PictureProps<Agency>) {
  const { isOffered } = useEnvironment();
  const { desks, deskTop } = layoutOf(props);
  const choices = props.facts.stops.map(({ id }) => id);
  if (!choices.some((label) => isOffered(label))) return null;
  const [x, y] = [desks[0]!, deskTop + DESK_HEIGHT + 34];
  return (
    <Token choices={choices} x={x - 30} y={y - 20} width={60} height={40}>
      <Envelope x={x} y={y} size={36} />
    </Token>
  );
}

/** Marks the step that the agent repeated after its restart, once the service's own remark is gone. */
function Repeats(props: PictureProps<Agency>) {
  const { xOf, ground, isNarrow } = layoutOf(props);
  return props.facts.stops.map(
    ({ id, repeats, charges, ignored }, i) =>
      repeats === 1 &&
      charges === 1 &&
      !ignored && (
        <Chip
          key={id}
          x={xOf(i)}
          y={ground + (isNarrow ? 33 : 37)}
          text="asked twice, booked once"
          hue="good"
          look="solid"
          size={isNarrow ? 13 : 15}
        />
      ),
  );
}

function Picture(props: PictureProps<Agency>) {
  const { facts, deciding } = props;
  const { isFull, isPair, hasRoad } = layoutOf(props);
  const { you, isPlanning } = useEnvironment();
  const Paper = facts.entries && you === null ? Log : Receipt;
  const Progress = facts.isLab ? Legs : isPlanning ? Price : Step;
  return (
    <>
      <Backdrop {...props} />
      {facts.stops.map(({ id }, index) => (
        <Service key={id} index={index} {...props} />
      ))}
      {!isPair && deciding === null && <Paper {...props} />}
      {facts.agents.slice(0, isFull ? undefined : 1).map(({ id }, side) => (
        <g key={id}>
          {isFull && <Desk side={side} {...props} />}
          <Traveler side={side} {...props} />
        </g>
      ))}
      {isFull &&
        (["lines", "messages"] as const).map((layer) =>
          facts.agents.map(({ id }, side) => (
            <Wires key={id} side={side} layer={layer} {...props} />
          )),
        )}
      {hasRoad &&
        facts.stops.map(({ id }, index) => <Progress key={id} index={index} {...props} />)}
      {Paper === Log && <Repeats {...props} />}
      <Letter {...props} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [720, 180],
    [370, 330],
    [360, 170],
  ],
  describe: ({ facts: { agents, stops, paid, isLab }, deciding }) =>
    [
      ...agents.map(({ id, log }) => (deciding ?? id) === id && `The log at ${id} says: ${log}.`),
      ...stops.map(
        ({ id, records }) =>
          (deciding ?? id) === id && `${id}: ${records.join(", ") || "no record"}.`,
      ),
      deciding === null && !isLab && `c1 has paid ${paid} dollars.`,
    ]
      .filter(Boolean)
      .join(" "),
  Picture,
} satisfies Drawing<Agency>;
