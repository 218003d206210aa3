/** A lock as a backstage door. The lowest ticket goes in, and the next one watches it. */
import type { Lock } from "../../../protocols/zab/box-office.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Envelope,
  ExampleTag,
  Explained,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";

const FANS = ["c1", "c2"];

/** Draws ZooKeeper with its znodes inside, from the top center. */
function Znodes({
  tickets,
  lowest,
  width,
}: {
  readonly tickets: Lock["tickets"];
  readonly lowest: number;
  readonly width: number;
}) {
  const { isForChild } = useEnvironment();
  const size = width > 200 ? 19 : 14;
  return (
    <>
      <rect
        x={-width / 2}
        width={width}
        height={5 * size}
        rx={10}
        strokeWidth={2.5}
        style={{ fill: SCENERY.paper, stroke: color("blue") }}
      />
      <Text y={size} text={isForChild ? "Tickets" : "ZooKeeper"} hue="blue" size={size} />
      {tickets.map(({ seat, holder }) => (
        <At key={seat} x={0.46 * width * (seat - 1.5)} y={2.7 * size}>
          <Explained as={seat >= lowest && "Znode: a tiny file in ZooKeeper"}>
            <Chip
              text={`lock-${seat}`}
              hue={seat === lowest ? "good" : "gray"}
              look={seat < lowest ? "gone" : "solid"}
              size={size}
            />
          </Explained>
          <Text y={1.5 * size} text={holder} size={13} />
        </At>
      ))}
    </>
  );
}

function Picture({ facts: { tickets, step }, width, height, messages }: PictureProps<Lock>) {
  const lowest = step === "lock" ? 1 : 2;
  const [floor, size] = [0.83 * height, 0.27 * height];
  const underZnodes = width > 500 ? 108 : 83;
  const overBob: Point = [0.76 * width, floor - size];
  /** Where the holder of each number stands. Fans without a ticket wait at the far end. */
  const places = [0.22 * width, 0.76 * width];
  const [door, lintel] = [0.17 * width, 0.3 * height];
  const rope = [0.48 * width, 0.58 * width] as const;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.night} />
      <Scenery y={floor} width={width} height={height - floor} rx={12} fill={SCENERY.sand} />
      <g strokeWidth={2.5} style={{ stroke: EDGE }}>
        <rect
          x={places[0]! - door}
          y={lintel}
          width={2 * door}
          height={floor - lintel}
          style={{ fill: SCENERY.sun }}
        />
        <rect
          x={places[0]! - door}
          y={lintel + 0.75 * size}
          width={2 * door}
          height={floor - lintel - 0.75 * size}
          style={{ fill: SCENERY.velvet }}
        />
        <path
          d={`M${places[0]! + door} ${lintel} l${0.35 * door} -14 V${floor + 14} l${-0.35 * door} -14 Z`}
          style={{ fill: SCENERY.wood }}
        />
      </g>
      {step === "fenced" ? (
        <Bubble
          x={places[0]! + 0.55 * door}
          y={lintel + 6}
          shift={-0.3 * door}
          text={"We’ve seen lock-2.\nlock-1 is too old!"}
          hue="purple"
          size={width > 500 ? 19 : 13}
        />
      ) : (
        <Chip x={places[0]!} y={lintel - 22} text="Backstage" hue="purple" look="solid" size={18} />
      )}
      {["guitar", "drum"].map((name, i) => (
        <At key={name} x={places[0]! + (i - 0.5) * 1.1 * door} y={lintel + 0.45 * size}>
          <Person look={4 + i} shirt="ink" mood="happy" size={0.65 * size} />
          <Emblem name={name} y={0.3 * size} size={0.45 * size} />
        </At>
      ))}
      <At x={0.75 * width} y={10}>
        <Znodes tickets={tickets} lowest={lowest} width={0.44 * width} />
      </At>
      {FANS.map((id, i) => {
        const number = tickets.find(({ holder }) => holder === id)?.seat;
        const [holdsLock, isGone] = [number === lowest, number === lowest - 1];
        const note = messages.find(
          ({ from, to, fate }) => fate === "flying" && (from === id || to === id),
        );
        const place = number && places[step === "fenced" ? 2 - number : number - 1];
        const loss = step === "fenced" ? "turned away" : "timed out, still inside";
        return (
          <At key={id} x={place ?? (0.7 + 0.19 * i) * width} y={floor}>
            <Person
              id={id}
              y={-0.42 * size}
              size={size}
              mood={holdsLock ? "happy" : isGone ? "sad" : "neutral"}
            />
            {note && !number && (
              <At
                key={note.id}
                y={
                  -size -
                  6 -
                  (floor - size - underZnodes - 24) *
                    (note.from === id ? note.progress : 1 - note.progress)
                }
              >
                {note.from === id ? (
                  <Envelope size={30} />
                ) : (
                  <Chip
                    text={`lock-${Number.parseInt(note.label, 10) || "?"}`}
                    look="solid"
                    size={width > 500 ? 20 : 14}
                  />
                )}
              </At>
            )}
            {step === "fenced" && number && (
              <At y={-0.06 * size - 6}>
                <Chip
                  text={`lock-${number}`}
                  hue={holdsLock ? "good" : "bad"}
                  look="solid"
                  size={width > 500 ? 17 : 13}
                />
              </At>
            )}
            {isGone && step === "expired" && (
              <At x={-0.72 * door} y={-0.3 * size} rotate={-12}>
                <rect
                  x={-0.12 * size}
                  y={-0.21 * size}
                  width={0.24 * size}
                  height={0.42 * size}
                  rx={5}
                  strokeWidth={2.5}
                  style={{ fill: SCENERY.stone, stroke: EDGE }}
                />
                <Mark kind="cross" size={0.17 * size} />
              </At>
            )}
            <Text y={16} text={id} />
            {number && (
              <Text
                y={38}
                hue={holdsLock ? "good" : undefined}
                text={holdsLock ? "holds the lock" : isGone ? loss : "next in line"}
              />
            )}
          </At>
        );
      })}
      <path
        d={`M${rope[0]} ${floor - 44} Q${(rope[0] + rope[1]) / 2} ${floor} ${rope[1]} ${floor - 44}`}
        strokeWidth={7}
        style={{ fill: "none", stroke: color("purple") }}
      />
      {rope.map((x) => (
        <path
          key={x}
          d={`M${x - 3} ${floor - 44} a8 8 0 1 1 6 0 v46 h9 v5 h-24 v-5 h9 Z`}
          strokeWidth={1.5}
          style={{ fill: SCENERY.sun, stroke: EDGE }}
        />
      ))}
      {step !== "lock" && <ExampleTag x={places[0]!} y={22} />}
      {step === "expired" && (
        <Arrow
          from={[0.65 * width, underZnodes]}
          to={overBob}
          hue="blue"
          label="It’s gone. Wake up!"
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.step !== "lock"
      ? `An example: lock-1 is deleted, so c2 holds the lock.${facts.step === "fenced" ? " The band turns c1 away." : ""}`
      : facts.tickets.map(({ holder, seat }) => `${holder} has lock-${seat}.`).join(" ") ||
        "No one has a ticket yet.",
  Picture,
} satisfies Drawing<Lock>;
