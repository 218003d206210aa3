/** Ten departure boards in a chain that folds into two rows, with a number on each hop of a write and of a read. */
import type { Board } from "../../../protocols/chain-replication/airport.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Envelope,
  Explained,
  hueOf,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Display } from "./parts/Display.tsx";
import { Gate, Plane } from "./parts/Hall.tsx";

const COLUMNS = 5;

const isWrite = ({ label, to }: Traveler) => to !== "c2" && /^(write gate|gate =|done)/.test(label);
const isRead = ({ from, to }: Traveler) => from === "c2" || to === "c2";
/** Returns how far along its link a message in flight is drawn, so that it stays clear of both ends. */
const shareOf = ({ progress }: Traveler) => 0.25 + 0.55 * progress;
const hasArrived = ({ fate }: Traveler) => fate === "arrived";

function Picture({ facts: boards, width, height, messages }: PictureProps<readonly Board[]>) {
  const isWide = width > 500;
  const [board, tall, person, font] = isWide ? [96, 92, 70, 16] : [50, 70, 46, 13];
  const margin = isWide ? 18 : 8;
  const pitch = (width - 2 * margin - board) / (COLUMNS - 1);
  const centerOf = (i: number): Point => [
    margin + board / 2 + pitch * (i < COLUMNS ? i : 2 * COLUMNS - 1 - i),
    i < COLUMNS ? margin + tall / 2 : height - margin - tall / 2,
  ];
  const clients: Readonly<Record<string, Point>> = {
    c1: [margin + board / 2, height / 2],
    c2: [0.5 * width, height / 2],
  };
  const placeOf = (id: string) => clients[id] ?? centerOf(boards.findIndex((one) => one.id === id));
  /** Returns where the line toward `other` leaves a board or a person. */
  const edgeOf = (id: string, other: string): Point => {
    const [[x, y], [toX, toY]] = [placeOf(id), placeOf(other)];
    if (id === "c2") return [x - 0.45 * person, y + 0.3 * person];
    if (other === "c2") return [x + board / 2, y - tall / 2];
    if (y === toY) return [x + (Math.sign(toX - x) * board) / 2, y];
    return [x, y + (Math.sign(toY - y) * (id === "c1" ? person + 6 : tall)) / 2];
  };
  const endsOf = (a: string, b: string) => ({ from: edgeOf(a, b), to: edgeOf(b, a) });
  const trips = [
    { client: "c1", hops: messages.filter(isWrite), hue: hueOf("43"), bend: 0 },
    { client: "c2", hops: messages.filter(isRead), hue: "blue", bend: isWide ? 18 : 12 },
  ] as const;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {isWide && (
        <At x={0.785 * width} y={height / 2 - 46}>
          <Gate gate="43" width={116} height={92} />
          {boards.at(-1)?.committed?.gate === "43" && (
            <At y={60} scale={0.8}>
              <Explained as="Plane: waits at the official (committed) gate">
                <Plane />
              </Explained>
            </At>
          )}
        </At>
      )}
      {boards.map((one, i) => (
        <g key={one.id}>
          {i > 0 && <Arrow {...endsOf(boards[i - 1]!.id, one.id)} width={4} gap={2} />}
          <At x={centerOf(i)[0]} y={centerOf(i)[1] - tall / 2}>
            <Display
              board={one}
              width={board}
              height={tall}
              isCraq={false}
              isCrowded
              isHidden={false}
            />
          </At>
        </g>
      ))}
      {messages
        .filter(({ label, fate }) => fate === "flying" && label.startsWith("ack"))
        .map((ack) => {
          const { from, to } = endsOf(ack.from, ack.to);
          return (
            <At key={ack.id} {...(from[1] === to[1] ? { y: 18 } : { x: -20 })}>
              <Arrow from={from} to={to} hue="good" width={3} progress={shareOf(ack)} />
            </At>
          );
        })}
      {trips.map(({ client, hops, hue, bend }) => {
        const [x, y] = clients[client]!;
        const count = hops.filter(hasArrived).length;
        return (
          <g key={client}>
            <Person id={client} x={x} y={y} size={person} />
            <Text
              x={x + 0.5 * person}
              y={y - 0.38 * person}
              text={client}
              anchor="start"
              size={font}
            />
            {count > 0 && (
              <Chip
                x={x + 0.5 * person}
                y={y + 2}
                text={`${count} ${count === 1 ? "delay" : "delays"}`}
                anchor="start"
                hue={hue}
                look="solid"
                size={isWide ? 20 : 13}
              />
            )}
            {hops.map((hop, i) => {
              const ends = endsOf(hop.from, hop.to);
              const [left, top] = along(
                ends.from,
                ends.to,
                hasArrived(hop) ? 0.5 : shareOf(hop),
                bend,
              );
              const lift = ends.from[1] === ends.to[1] ? -20 : 0;
              return (
                <g key={hop.id}>
                  <Arrow
                    {...ends}
                    bend={bend}
                    hue={hue}
                    width={4}
                    gap={2}
                    progress={hasArrived(hop) ? 1 : shareOf(hop)}
                  />
                  {hasArrived(hop) ? (
                    <Explained as="Hop count: each message adds one network delay">
                      <Chip
                        x={left + (hop.from === "c1" || hop.to === "c1" ? 22 : 0)}
                        y={top + lift}
                        text={`${i + 1}`}
                        hue={hue}
                        size={font}
                      />
                    </Explained>
                  ) : (
                    <Envelope
                      x={left + (lift === 0 && client === "c1" ? 21 : 0)}
                      y={top + lift}
                      hue={hue}
                    />
                  )}
                </g>
              );
            })}
          </g>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, messages }) =>
    `The chain has ${facts.length} servers. Hops so far: ${messages.filter(isWrite).filter(hasArrived).length} for the write, and ${messages.filter(isRead).filter(hasArrived).length} for the read.`,
  Picture,
} satisfies Drawing<readonly Board[]>;
