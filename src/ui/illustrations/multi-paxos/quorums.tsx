/** Three servers above the seats of the two quorums. A seat that one quorum gives up goes to the other. */
import type { Airport } from "../../../protocols/multi-paxos/airport.ts";
import {
  At,
  Chip,
  color,
  Handle,
  Machine,
  Person,
  SCENERY,
  Speech,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { ROLE_HUES } from "./parts/hues.ts";
import { Suitcase } from "./parts/Luggage.tsx";
import { ServerFace } from "./parts/ServerFace.tsx";

const MARGIN = 6;
const BAND = 42;

function Picture({ facts: { desks, quorums }, width, height }: PictureProps<Airport>) {
  const isWide = width > 500;
  const [phase1, phase2] = quorums;
  const running = desks.filter(({ role }) => role !== "down");
  const isStuck =
    running.length <
    (running.some(({ role }) => role === "leader") ? phase2 : Math.max(phase1, phase2));
  const seat = (width - 2 * MARGIN) / (phase1 + phase2);
  const floor = height - BAND - MARGIN;
  const middle = floor / 2 - 2;
  const [person, pitch] = isWide ? [70, 164] : [50, 66];
  const groups = [
    { name: "Phase 2 (to book)", size: phase2, first: 0, hue: "orange" },
    { name: "Phase 1 (to take over)", size: phase1, first: phase2, hue: "purple" },
  ] as const;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <rect width={width} height={floor - 26} rx={12} style={{ fill: SCENERY.sky }} />
      <At x={0.56 * person} y={middle - 14}>
        <Person id="c1" size={person} mood={isStuck ? "worried" : undefined} />
        <Text y={person / 2 + 8} text="c1" size={13} />
        <Speech id="c1" x={0.42 * person} side="right" max={isWide ? 200 : 80} size={13} />
      </At>
      {desks.map(({ id, role, bags: [bag] }, i) => (
        <Machine
          key={id}
          id={id}
          x={width - 6 - (desks.length - i - 0.5) * pitch}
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
      {groups.map(({ name, size, first, hue }, k) => (
        <g key={name}>
          <Text
            x={k === 0 ? MARGIN + 2 : width - MARGIN - 2}
            y={floor - 12}
            anchor={k === 0 ? "start" : "end"}
            text={`${name}: ${size}`}
            hue={hue}
            size={isWide ? 15 : 13}
          />
          <rect
            x={MARGIN + first * seat + 2}
            y={floor}
            width={size * seat - 4}
            height={BAND}
            rx={10}
            strokeWidth={2.5}
            strokeDasharray={running.length < size ? "6 5" : undefined}
            style={{ fill: tint(hue, 0.25), stroke: color(hue) }}
          />
          {Array.from({ length: size }, (_, i) => (
            <Chip
              key={i}
              x={MARGIN + (first + i + 0.5) * seat}
              y={floor + BAND / 2}
              width={0.6 * seat}
              text={running[i]?.id ?? "no one"}
              hue={running[i] ? hue : "bad"}
              look={running[i] ? "solid" : "open"}
              size={isWide ? 16 : 13}
            />
          ))}
        </g>
      ))}
      <Handle setting="set quorum" at={(size) => [MARGIN + size * seat, floor + BAND / 2]} isBare />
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
