/** This file draws the two quorums as outlines around their servers. */
import type { Airport } from "../../../../protocols/multi-paxos/airport.ts";
import { At, Chip, color, Explained, Panel, Text, useEnvironment } from "../../kit/index.ts";
import { QuorumSizes } from "./Sizes.tsx";

interface QuorumsProps {
  readonly facts: Airport;
  /** These are the servers' left and right edges, and each one's vertical center. */
  readonly x: number;
  readonly reach: number;
  readonly yOf: (row: number) => number;
}

/** Outlines the servers that accepted slot 1 in its first ballot, and the phase 1 quorum of a later one. */
export function Quorums({ facts, x, yOf, reach }: QuorumsProps) {
  const { desks, quorums } = facts;
  const { isCut, isChallenge, isPlanning } = useEnvironment();
  const isWide = x > 150;
  const candidate = desks.find(({ role }) => role === "candidate");
  const accepted = desks.map(({ id }) => facts.members.accepted.includes(id));
  const promised = desks.map((desk) =>
    candidate ? desk.promised === candidate.promised : facts.members.promised.includes(desk.id),
  );
  const groups = [
    { members: accepted, verb: "accepted", needed: quorums[1], hue: "orange" },
    { members: promised, verb: "promised", needed: quorums[0], hue: "purple" },
  ] as const;
  const rows = [accepted.indexOf(true), promised.lastIndexOf(true)];
  // Each label needs a row of its own.
  if (rows[0] === rows[1]) rows[1] = -1;
  const shared = promised.findIndex((is, row) => is && accepted[row] && !rows.includes(row));
  const pitch = yOf(1) - yOf(0);
  // The planned sizes stay until the run has a real quorum to show.
  if (isPlanning || (isChallenge && rows.every((row) => row < 0)))
    return <QuorumSizes facts={facts} width={x} yOf={yOf} />;
  // The scene with the partition asks for the size of phase 1, so it gets no signs.
  if (isWide && !isCut(desks[0]!.id, desks.at(-1)!.id) && rows.every((row) => row < 0))
    return groups.map(({ needed, hue }, k) => (
      <At key={hue} x={x / 2 - 3} y={yOf((desks.length - 1) / 2) + (0.5 - k) * 84}>
        <Panel x={-74} y={-34} width={148} height={68} hue={hue} />
        <Text y={-12} text={`Phase ${2 - k}`} hue={hue} size={18} />
        <Text y={13} text={`needs ${needed} of ${desks.length}`} size={16} />
      </At>
    ));
  return groups.map(({ members, verb, needed, hue }, k) => {
    const count = members.filter(Boolean).length;
    const left = 8 + 10 * k;
    return (
      <g key={verb}>
        {members.map((isMember, row) => {
          if (!isMember || members[row - 1]) return null;
          const length = [...members.slice(row), false].indexOf(false);
          return (
            <Explained
              key={row}
              as={
                k === 0
                  ? "Phase 2: the servers that accepted the first proposal for slot 1"
                  : "Phase 1: the servers that promised a later ballot"
              }
            >
              <rect
                x={left}
                y={yOf(row - 0.5) + 3}
                width={reach + 3 - left}
                height={length * pitch - 6}
                rx={10}
                fillOpacity={0.16}
                strokeWidth={2}
                strokeDasharray={count < needed ? "6 5" : undefined}
                style={{ fill: color(hue), stroke: color(hue) }}
              />
            </Explained>
          );
        })}
        {isWide && rows[k]! >= 0 && (
          <At x={x / 2 + 8} y={yOf(rows[k]!)}>
            <Text y={-10} text={`Phase ${2 - k}`} size={18} />
            <Text y={12} text={`${count} ${verb}, ${needed} needed`} size={13} />
          </At>
        )}
        {!isWide && isChallenge && rows[k]! >= 0 && (
          <Text x={x / 2 + 4} y={yOf(rows[k]!)} text={`Phase ${2 - k}`} size={13} />
        )}
        {isWide && k === 1 && shared >= 0 && (
          <Chip
            x={x / 2 + 8}
            y={yOf(shared)}
            text={`${desks[shared]!.id} is in both`}
            hue="good"
            look="solid"
            size={16}
          />
        )}
      </g>
    );
  });
}
