/** The first client's lease as a pier that the learner can stretch, next to the bus that shows the outcome. */
import type { Freeze } from "../../../protocols/lease-lock/depot.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Handle,
  Person,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Bus, Jar } from "./parts/Bus.tsx";
import { Ice, seconds, Ticket } from "./parts/Props.tsx";

/** The time that the timeline covers, in simulated µs. */
const SPAN = 12_000_000;

/** The pier runs from `left` to at most `right`, and the shore starts at `shore`. */
const WIDE = {
  left: 50,
  right: 690,
  deck: 130,
  shore: 250,
  person: 84,
  font: 19,
  bus: { x: 440, y: 262, width: 268, height: 184 },
};
const NARROW = {
  left: 30,
  right: 350,
  deck: 84,
  shore: 166,
  person: 52,
  font: 13,
  bus: { x: 220, y: 172, width: 144, height: 154 },
};

/** Says what became of the first client's write, once it has arrived. */
function verdictOf({ firstWrite, granted, lease, tickets }: Freeze) {
  if (!firstWrite || granted === null) return null;
  if (firstWrite.time <= granted + lease) return { text: "Writes in time", hue: "good" } as const;
  return new Set(tickets.map(({ seat }) => seat)).size < tickets.length
    ? ({ text: "Writes too late!", hue: "bad" } as const)
    : ({ text: "Writes late", hue: "warning" } as const);
}

function Picture({ facts, width, height, time }: PictureProps<Freeze>) {
  const { isForChild } = useEnvironment();
  const { lease, firstWrite } = facts;
  const { left, right, deck, shore, person, font, bus } = width > 500 ? WIDE : NARROW;
  const [walker, waiter] = [facts.riders[0]!, facts.riders[1]!];
  const granted = facts.granted ?? time;
  const xAfter = (elapsed: number) => left + (right - left) * Math.min(1, elapsed / SPAN);
  const xOf = (at: number) => xAfter(Math.max(0, at - granted));
  const pause = facts.pauses[walker.id];
  const thaw = pause?.to ?? time;
  const verdict = verdictOf(facts);
  const [x, end] = [xOf(firstWrite?.time ?? time), xAfter(lease)];
  const isDouble = verdict?.hue === "bad";
  const sea = deck + 2.6 * font;
  const Storage = isForChild ? Jar : Bus;
  const ticket = (seat: number | null) =>
    seat !== null &&
    !isForChild && <Ticket x={0.75 * person} size={0.54 * person} {...{ seat, isDouble }} />;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.night} />
      <Scenery y={sea} width={width} height={shore - sea + 12} fill={SCENERY.water} />
      <Scenery y={shore} width={width} height={height - shore} rx={12} fill={SCENERY.sand} />
      <g strokeWidth={2} style={{ fill: SCENERY.wood, stroke: EDGE }}>
        {Array.from({ length: Math.ceil(lease / 1e6) }, (_, second) => (
          <rect key={second} x={xAfter(second * 1e6) - 4} y={deck} width={8} height={3.1 * font} />
        ))}
        <rect y={deck} width={end} height={1.7 * font} rx={4} />
      </g>
      <Text
        x={8}
        y={deck + 0.85 * font}
        anchor="start"
        text={isForChild ? "Her turn" : `Lease: ${seconds(lease)}`}
        size={font}
      />
      {pause && (
        <>
          <path
            d={`M${xOf(pause.from)} ${shore - 1.2 * font} H${xOf(thaw)}`}
            strokeWidth={6}
            style={{ stroke: color("cyan") }}
          />
          <Chip
            x={xOf(pause.from) - 4}
            y={shore - 1.2 * font}
            anchor="start"
            text={isForChild ? "Her nap" : `frozen ${seconds(thaw - pause.from)}`}
            hue="cyan"
            look="solid"
            size={font}
          />
        </>
      )}
      {x > end && !isForChild && (
        <Emblem
          name="shark"
          x={x + 0.55 * person}
          y={isDouble ? deck + 0.6 * person : shore - 0.4 * person}
          size={0.8 * person}
        />
      )}
      <At x={x} y={deck - person / 2}>
        <Person
          id={walker.id}
          size={person}
          mood={
            walker.status !== "up" ? "asleep" : isDouble ? "sad" : x > end ? "worried" : "happy"
          }
        />
        {walker.status === "paused" && !isForChild && <Ice size={person} />}
        {ticket(walker.seat)}
        {verdict && <Chip y={-0.5 * person - font} {...verdict} look="solid" size={font} />}
      </At>
      <At x={0.3 * bus.x} y={(shore + height) / 2 - font}>
        <Person
          id={waiter.id}
          size={1.2 * person}
          mood={isDouble ? "sad" : waiter.seat === null ? "neutral" : "happy"}
        />
        <At x={0.1 * person}>{ticket(waiter.seat)}</At>
      </At>
      <Chip
        x={0.3 * bus.x}
        y={(shore + height) / 2 + 0.6 * person}
        text={`${waiter.id} ${waiter.seat !== null ? "is done" : waiter.token === null ? "is waiting" : "has the lock"}`}
        size={font}
      />
      <At x={bus.x} y={bus.y}>
        <Storage facts={facts} name="storage" {...bus} />
      </At>
      <Handle setting="set lease" at={(value) => [xAfter(value), deck + 0.85 * font]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `The lease lasts ${seconds(facts.lease)}. ${verdictOf(facts)?.text ?? "The first write hasn’t arrived"}. The count is ${facts.sold}.`,
  Picture,
} satisfies Drawing<Freeze>;
