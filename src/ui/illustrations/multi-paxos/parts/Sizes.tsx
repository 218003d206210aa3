/** This file draws the sizes that the learner drags in the final challenge. */
import type { Airport } from "../../../../protocols/multi-paxos/airport.ts";
import { At, Chip, color, Explained, Handle, Text, tint, useEnvironment } from "../../kit/index.ts";

/** This is the largest cluster in final-challenge.md. */
export const MOST_SERVERS = 5;

interface Column {
  readonly width: number;
  readonly yOf: (row: number) => number;
}

/** Draws each quorum's size as a bar beside the servers. The bars start at opposite ends, which is the worst case. */
export function QuorumSizes({
  facts: {
    desks,
    quorums: [phase1, phase2],
  },
  width,
  yOf,
}: Column & { readonly facts: Airport }) {
  const span = (width - 8) / 2;
  const edgeOf = (count: number) => yOf(count - 0.5);
  const bars = [
    { name: "Phase 2", size: phase2, first: 0, label: -0.1, hue: "orange" },
    {
      name: "Phase 1",
      size: phase1,
      first: desks.length - phase1,
      label: desks.length - 0.9,
      hue: "purple",
    },
  ] as const;
  return (
    <>
      {bars.map(({ name, size, first, label, hue }, i) => (
        <At key={name} x={4 + (i + 0.5) * span}>
          <Text y={edgeOf(0) - 10} text={name} hue={hue} size={span > 70 ? 16 : 13} />
          <rect
            x={4 - span / 2}
            y={edgeOf(first)}
            width={span - 8}
            height={yOf(size) - yOf(0)}
            rx={10}
            strokeWidth={2.5}
            style={{ fill: tint(hue, 0.3), stroke: color(hue) }}
          />
          <Text y={yOf(label)} text={`any ${size}`} size={span > 70 ? 20 : 13} />
        </At>
      ))}
      {phase1 + phase2 > desks.length && (
        <Explained as="Overlap: even from opposite ends, the quorums share a server">
          <rect
            x={4}
            y={edgeOf(desks.length - phase1)}
            width={width - 8}
            height={yOf(phase1 + phase2 - desks.length) - yOf(0)}
            rx={10}
            strokeWidth={3.5}
            fillOpacity={0.12}
            style={{ fill: color("good"), stroke: color("good") }}
          />
        </Explained>
      )}
      <Handle setting="set quorum" at={(size) => [4 + 0.5 * span, edgeOf(size)]} isBare />
    </>
  );
}

/** Draws the places for more servers, and the handle that fills them. */
export function ClusterSize({
  count,
  x,
  width,
  edge,
  yOf,
}: Column & { readonly count: number; readonly x: number; readonly edge: number }) {
  const { isPlanning, dialFor } = useEnvironment();
  if (!isPlanning || !dialFor("set servers")) return null;
  return (
    <>
      {Array.from({ length: MOST_SERVERS - count }, (_, i) => (
        <Chip
          key={i}
          x={x + width / 2}
          y={yOf(count + i)}
          width={width}
          text="unused"
          look="open"
          size={13}
        />
      ))}
      <Text
        x={edge - 4}
        y={yOf(count - 0.5) + 16}
        anchor="end"
        text={`${count} servers`}
        hue="blue"
        size={14}
      />
      <Handle setting="set servers" at={(size) => [edge + 15, yOf(size - 0.5)]} />
    </>
  );
}
