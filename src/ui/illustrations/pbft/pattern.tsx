/** The textbook diagram of PBFT: a line for each node, and a colored band for each phase. */
import type { Pattern } from "../../../protocols/pbft/banks.ts";
import {
  Arrow,
  At,
  Chip,
  FAINT,
  Person,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";
import { kindOf } from "./parts/letters.ts";

const HUES = ["gray", "blue", "blue", "blue", "gray"] as const;

function Picture({ facts, width, height, messages }: PictureProps<Pattern>) {
  const { nodes } = facts;
  // A message's arrow grows while it's in flight.
  const phases = facts.phases.map(({ name, hops }) => {
    const flying = messages.filter(
      (one) =>
        one.fate === "flying" &&
        name === (one.from === nodes[0] ? "request" : one.to === nodes[0] ? "reply" : kindOf(one)),
    );
    const all = [...hops.map(([from, to]) => ({ from, to, progress: 1 })), ...flying];
    return { name, hops: [...new Map(all.map((hop) => [hop.from + hop.to, hop])).values()] };
  });
  const isWide = width > 500;
  const left = isWide ? 80 : 48;
  const band = (width - left) / phases.length;
  const size = isWide ? 18 : 13;
  const rowOf = (id: string): number =>
    60 + (nodes.indexOf(id) * (height - 140)) / (nodes.length - 1);
  return (
    <g>
      {phases.map(({ name, hops }, i) => {
        const [x, hue] = [left + i * band, HUES[i]!];
        return (
          <g key={name}>
            <rect
              x={x + 1}
              y={2}
              width={band - 2}
              height={height - 4}
              rx={10}
              style={{ fill: tint(hue, 0.13) }}
            />
            <Text
              x={x + band / 2}
              y={26}
              text={isWide ? name : name.replace("-", "-\n")}
              hue={hue}
              size={size}
            />
            {nodes.map((id) => (
              <path
                key={id}
                d={`M${x} ${rowOf(id)} h${band}`}
                strokeWidth={2}
                style={{ stroke: FAINT }}
              />
            ))}
            {hops.map(({ from, to, progress }) => (
              <Arrow
                key={from + to}
                from={[x + 5, rowOf(from)]}
                to={[x + band - 8, rowOf(to)]}
                gap={4}
                progress={progress}
                hue={hue}
                width={isWide ? 2 : 1.3}
              />
            ))}
            <Chip
              x={x + band / 2}
              y={height - 28}
              text={String(hops.length)}
              hue={hue}
              look="solid"
              width={40}
              size={size + 4}
            />
          </g>
        );
      })}
      {phases.map(({ name }, i) => (
        <Text
          key={name}
          x={i === 0 ? left / 2 + 2 : left + i * band}
          y={height - 28}
          text={i === 0 ? `${phases.flatMap(({ hops }) => hops).length} =` : "+"}
          size={size + 2}
        />
      ))}
      {nodes.map((id, i) => (
        <At key={id} x={left / 2} y={rowOf(id)} scale={isWide ? 1.4 : 1}>
          {i === 0 ? (
            <Person id={id} y={-8} size={44} />
          ) : (
            <At y={-8}>
              <Building width={36} height={20} roof={14} hasHorns={false} />
              <Text y={10} text={id} size={13} />
            </At>
          )}
        </At>
      ))}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `Messages by phase: ${facts.phases.map(({ name, hops }) => `${name}, ${hops.length}`).join("; ")}.`,
  Picture,
} satisfies Drawing<Pattern>;
