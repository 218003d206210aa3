/** What is drawn to the left of the servers: their links with the messages, or the two quorums. */
import type { Airport } from "../../../../protocols/multi-paxos/airport.ts";
import { Chip, color, Explained, Link, Text, tint, type Traveler } from "../../kit/index.ts";
import { lastWordsOf } from "./Remark.tsx";

interface Column {
  readonly facts: Airport;
  /** The servers' left edge, and each one's vertical center. */
  readonly x: number;
  readonly yOf: (row: number) => number;
}

const PAIRS = [
  [0, 2],
  [0, 1],
  [1, 2],
] as const;

/** Draws the links among three servers, with the messages in flight and each server's latest one. */
export function Wires({
  facts: { desks },
  x,
  yOf,
  messages,
}: Column & { readonly messages: readonly Traveler[] }) {
  const latest = new Set(desks.flatMap(({ id }) => lastWordsOf(id, messages)));
  const shown = messages.filter((one) => one.fate === "flying" || latest.has(one));
  return PAIRS.map(([i, j]) => {
    const [a, b] = [desks[i]!.id, desks[j]!.id];
    const [inset, bend] =
      j - i > 1 ? [x > 100 ? -10 : -0.38 * x, 9 - 0.85 * x] : [8, -0.12 * x - 9];
    return (
      <Link
        key={a + b}
        a={a}
        b={b}
        from={[x, yOf(i) + inset]}
        to={[x, yOf(j) - inset]}
        bend={bend}
        messages={shown}
        hasLabel={false}
      />
    );
  });
}

/** Marks the servers that accepted slot 1 in its first ballot, and the phase 1 quorum of a later one. */
export function Quorums({
  facts,
  x,
  yOf,
  reach,
}: Column & {
  /** The servers' right edge, up to which each quorum is shaded. */
  readonly reach: number;
}) {
  const { desks, quorums } = facts;
  const accepted = desks.map(({ id }) => facts.members.accepted.includes(id));
  const promised = desks.map(({ id }) => facts.members.promised.includes(id));
  const groups = [
    { members: accepted, verb: "accepted", needed: quorums[1], hue: "orange" },
    { members: promised, verb: "promised", needed: quorums[0], hue: "purple" },
  ] as const;
  const pitch = yOf(1) - yOf(0);
  const span = (x - 12) / 2;
  return groups.map(({ members, verb, needed, hue }, k) => {
    const count = members.filter(Boolean).length;
    const left = 6 + k * span;
    return (
      <g key={verb}>
        {members.map((isMember, row) => {
          if (!isMember || members[row - 1]) return null;
          const length = [...members.slice(row), false].indexOf(false);
          return (
            <g key={row}>
              <rect
                x={left}
                y={yOf(row - 0.5) + 3}
                width={reach - left}
                height={length * pitch - 6}
                rx={10}
                fillOpacity={0.16}
                style={{ fill: color(hue) }}
              />
              <Explained
                as={
                  k === 0
                    ? "Phase 2: the servers that accepted the first proposal for slot 1"
                    : "Phase 1: the servers that promised a later ballot"
                }
              >
                <rect
                  x={left}
                  y={yOf(row - 0.5) + 3}
                  width={span - 4}
                  height={length * pitch - 6}
                  rx={10}
                  strokeWidth={2.5}
                  strokeDasharray={count < needed ? "6 5" : undefined}
                  style={{ fill: tint(hue, 0.25), stroke: color(hue) }}
                />
              </Explained>
            </g>
          );
        })}
        {count > 0 && x > 100 && (
          <Text
            x={left + span / 2 - 2}
            y={yOf(k === 0 ? members.indexOf(true) : members.lastIndexOf(true))}
            text={`Phase ${2 - k}\n${count} ${verb}\n${needed} needed`}
            size={13}
          />
        )}
        {k === 1 &&
          x > 100 &&
          members.map(
            (isMember, row) =>
              isMember &&
              accepted[row] && (
                <Chip key={row} x={left - 2} y={yOf(row)} text="in both" hue="good" look="solid" />
              ),
          )}
      </g>
    );
  });
}
