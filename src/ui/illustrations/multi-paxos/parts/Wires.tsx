/** What is drawn to the left of the servers: their links with the messages, or the two quorums. */
import type { Airport } from "../../../../protocols/multi-paxos/airport.ts";
import { Chip, color, Explained, hueOf, Link, Text, tint, type Traveler } from "../../kit/index.ts";

interface Column {
  readonly facts: Airport;
  /** The servers' left edge, and each one's vertical center. */
  readonly x: number;
  readonly yOf: (row: number) => number;
}

/** Breaks a message's label into short lines. */
const wrapped = (label: string) =>
  label.includes(": ")
    ? label.replace(": ", ":\n").replace(", ", ",\n")
    : label.replace(/ (in |\(|slot)/, "\n$1");

/** Draws the links among three servers. If there's room, each gets the label of its latest message. */
export function Wires({
  facts: { desks },
  x,
  yOf,
  messages,
  hasLabels,
}: Column & { readonly messages: readonly Traveler[]; readonly hasLabels: boolean }) {
  const isWide = x > 100;
  const wires = (
    [
      [0, 2],
      [0, 1],
      [1, 2],
    ] as const
  ).map(([i, j]) => {
    const [a, b] = [desks[i]!.id, desks[j]!.id];
    const own = messages.filter(({ from, to }) => [a, b].includes(from) && [a, b].includes(to));
    return { a, b, own, top: yOf(i), bottom: yOf(j), isOuter: j - i > 1 };
  });
  return (
    <>
      {wires.map(({ a, b, own, top, bottom, isOuter }) => {
        const inset = isOuter ? -10 : 5;
        return (
          <Link
            key={a + b}
            a={a}
            b={b}
            from={[x, top + inset]}
            to={[x, bottom - inset]}
            bend={isOuter ? (isWide ? 20 : 16) - x : isWide ? -30 : -15}
            messages={own}
            hasLabel={false}
          />
        );
      })}
      {hasLabels &&
        wires.map(({ a, b, own, top, bottom, isOuter }) => {
          const last = own.at(-1);
          if (!last) return null;
          const hue =
            last.fate === "lost" || last.label.startsWith("rejected")
              ? "bad"
              : last.value === undefined
                ? "blue"
                : hueOf(last.value);
          const text =
            last.fate === "lost"
              ? `Lost “${wrapped(last.label)}”`
              : `${last.from === a ? "↓" : "↑"} ${wrapped(last.label)}`;
          return (
            <Chip
              key={a + b}
              x={isOuter ? 40 : x - 46}
              y={(top + bottom) / 2}
              anchor={isOuter ? "start" : "end"}
              text={text}
              hue={hue}
              look={last.fate === "flying" ? "solid" : "soft"}
              size={13}
            />
          );
        })}
    </>
  );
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
            text={`${count} ${verb}\n${needed} needed`}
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
