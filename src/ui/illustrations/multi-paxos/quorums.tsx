/** Three servers above a bar for each quorum's size. The bars start at opposite ends and still overlap. */
import type { Airport } from "../../../protocols/multi-paxos/airport.ts";
import {
  At,
  color,
  Explained,
  Handle,
  Machine,
  Person,
  SCENERY,
  Scenery,
  Speech,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { ROLE_HUES } from "./parts/hues.ts";
import { Suitcase } from "./parts/Luggage.tsx";
import { ServerFace } from "./parts/ServerFace.tsx";

const MARGIN = 16;
const ROW = 33;

function Picture({ facts: { desks, quorums }, width, height }: PictureProps<Airport>) {
  const isWide = width > 500;
  const [phase1, phase2] = quorums;
  const running = desks.filter(({ role }) => role !== "down");
  const leader = running.find(({ role }) => role === "leader");
  const isStuck = running.length < (leader ? phase2 : Math.max(phase1, phase2));
  const floor = height - 2 * ROW - 4;
  const middle = floor / 2 + 8;
  const [person, pitch] = isWide ? [70, 160] : [50, 63];
  const edgeOf = (count: number) => width - MARGIN - (desks.length - count) * pitch;
  const groups = [
    { name: "Phase 2 (to book)", size: phase2, first: 0, hue: "orange" },
    { name: "Phase 1 (to take over)", size: phase1, first: desks.length - phase1, hue: "purple" },
  ] as const;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery width={width} height={floor - 3} rx={12} fill={SCENERY.sky} />
      <At x={0.56 * person} y={middle - 14}>
        <Person id="c1" size={person} mood={isStuck ? "worried" : undefined} />
        <Text y={person / 2 + 8} text="c1" size={13} />
        <Speech id="c1" x={0.42 * person} side="right" max={isWide ? 200 : 80} size={13} />
      </At>
      {desks.map(({ id, role, bags: [bag] }, i) => (
        <Machine
          key={id}
          id={id}
          x={edgeOf(i + 0.5)}
          y={middle}
          width={isWide ? 142 : 58}
          height={60}
          hue={ROLE_HUES[role]}
          isLeader={role === "leader"}
        >
          {(isWide || !bag) && <ServerFace state={role} x={bag ? -39 : 0} scale={0.9} />}
          {bag && (
            <At x={isWide ? 28 : 0}>
              <Suitcase bag={bag} hasBallots={false} width={isWide ? 70 : 48} height={24} />
            </At>
          )}
        </Machine>
      ))}
      {groups.map(({ name, size, first, hue }, row) => {
        const isShort = running.length < size;
        const shortage =
          row === 1 && leader
            ? `${leader.id} did this earlier`
            : `needs ${size}, has ${running.length}`;
        return (
          <At key={name} y={floor + (row + 0.5) * ROW}>
            <Text x={edgeOf(0) - 8} anchor="end" text={name} hue={hue} size={isWide ? 16 : 13} />
            <rect
              x={edgeOf(first) + 3}
              y={4 - ROW / 2}
              width={size * pitch - 6}
              height={ROW - 8}
              rx={8}
              strokeWidth={2.5}
              strokeDasharray={isShort ? "6 5" : undefined}
              style={{ fill: tint(hue, 0.25), stroke: color(hue) }}
            />
            <Text
              x={edgeOf(row === 0 ? 0 : desks.length) + (row === 0 ? 11 : -11)}
              anchor={row === 0 ? "start" : "end"}
              text={isShort ? shortage : `any ${size}`}
              size={isWide ? 16 : 13}
            />
          </At>
        );
      })}
      {phase1 + phase2 > desks.length && (
        <Explained as="Overlap: even from opposite ends, the quorums share a server">
          <rect
            x={edgeOf(desks.length - phase1)}
            y={floor}
            width={(phase1 + phase2 - desks.length) * pitch}
            height={2 * ROW}
            rx={10}
            strokeWidth={2.5}
            style={{ fill: "none", stroke: color("good") }}
          />
        </Explained>
      )}
      <Handle setting="set quorum" at={(size) => [edgeOf(size), floor + ROW / 2]} isBare />
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { desks, quorums } }) =>
    `Servers running: ${desks.filter(({ role }) => role !== "down").length}. A booking needs ${quorums[1]}, and a takeover needs ${quorums[0]}.`,
  Picture,
} satisfies Drawing<Airport>;
