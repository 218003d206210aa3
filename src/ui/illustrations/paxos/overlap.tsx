/** The majority that accepted the first ballot, the one that promised the last, and the acceptor that is in both. */
import type { Rounds } from "../../../protocols/paxos/factory.ts";
import {
  At,
  Bubble,
  color,
  hueOf,
  Machine,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Fruit } from "./parts/Fruit.tsx";

function Picture({ facts: { acceptors, rounds }, width, height }: PictureProps<Rounds>) {
  const [first, last] = [rounds[0], rounds.at(-1)];
  if (!first?.value || !last) return null;
  const { value } = first;
  const span = (width - 30) / acceptors.length;
  const xOf = (id: string) => 15 + (acceptors.indexOf(id) + 0.5) * span;
  const [middle, size] = [0.42 * height, width > 500 ? 19 : 13];
  const loops = [
    {
      id: "p1",
      members: first.accepted,
      hue: hueOf(value),
      text: `${first.accepted.toSorted().join(" and ")} accepted\np1’s ${value}`,
    },
    {
      id: "p2",
      members: last.promised,
      hue: "orange",
      text: `${last.promised.toSorted().join(" and ")} promised\np2’s ballot ${last.ballot}`,
    },
  ] as const;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {loops.map(({ id, members, hue, text }, i) => {
        if (members.length === 0) return null;
        const [from, to] = [Math.min(...members.map(xOf)), Math.max(...members.map(xOf))];
        const x = width / 2 + (i - 0.5) * 0.84 * width;
        return (
          <g key={id}>
            <ellipse
              cx={(from + to) / 2}
              cy={middle}
              rx={(to - from + span) / 2 + 6}
              ry={0.32 * height}
              fillOpacity={0.16}
              strokeWidth={4}
              style={{ fill: color(hue), stroke: color(hue) }}
            />
            <Person id={id} x={x} y={0.86 * height} size={0.2 * height} />
            <Text
              x={x + (0.5 - i) * 0.18 * height}
              y={0.86 * height}
              anchor={i === 0 ? "start" : "end"}
              text={text}
              hue={hue}
              size={size}
            />
          </g>
        );
      })}
      {acceptors.map((id) => (
        <At key={id} x={xOf(id)} y={middle}>
          <Machine id={id} width={0.52 * span} height={0.22 * height}>
            {first.accepted.includes(id) ? (
              <Fruit value={value} size={0.12 * height} />
            ) : (
              <Text text="nothing" hue="gray" size={size} />
            )}
          </Machine>
          {loops.every(({ members }) => members.includes(id)) && (
            <Bubble y={-0.12 * height} text={`I have ${value}!`} hue="good" size={size} />
          )}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { rounds } }) =>
    `${rounds[0]?.accepted.join(" and ") || "No one"} accepted the first ballot, and ${rounds.at(-1)?.promised.join(" and ") || "no one"} promised the last.`,
  Picture,
} satisfies Drawing<Rounds>;
