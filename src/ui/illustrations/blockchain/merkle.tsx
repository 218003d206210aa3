/** A Merkle tree joins the payments' hashes in pairs, so editing any payment changes its root. */
import { useState } from "react";
import type { Merkle } from "../../../protocols/nakamoto/merkle.ts";
import {
  Arrow,
  Chip,
  ExampleTag,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";

function Picture({ facts: { payments, levels, edits }, width, height }: PictureProps<Merkle>) {
  // The first position is beside the tree, where Mallory edits nothing.
  const [position, setPosition] = useState(0);
  const size = width > 500 ? 22 : 14;
  const xOf = (depth: number, i: number): number => width * (0.18 + (0.8 * (i + 0.5)) / 2 ** depth);
  const yOf = (depth: number): number => height * (0.11 + 0.19 * depth);
  const placeOf = (index: number): number => xOf(levels.length - 1, index - 1);
  return (
    <g>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <ExampleTag x={10} y={30} anchor="start" size={13} isStacked />
      {(edits[position - 1] ?? levels).map((hashes, depth) =>
        hashes.map((hash, i) => {
          const hue = hash === levels[depth]![i] ? "blue" : "bad";
          return (
            <g key={`${depth} ${i}`}>
              {depth > 0 && (
                <Arrow
                  from={[xOf(depth, i), yOf(depth) - size]}
                  to={[xOf(depth - 1, i >> 1) + (i % 2 ? 18 : -18), yOf(depth - 1) + 1.2 * size]}
                  hue={hue}
                  width={3}
                />
              )}
              <Chip
                x={xOf(depth, i)}
                y={yOf(depth)}
                text={depth === 0 ? `root: ${hash}` : hash}
                hue={hue}
                look={depth === 0 ? "solid" : "soft"}
                size={(depth === 0 ? 1.25 : 1) * size}
              />
            </g>
          );
        }),
      )}
      {payments.map((text, i) => (
        <Text
          key={text}
          x={placeOf(i + 1)}
          y={0.61 * height}
          text={position === i + 1 ? `${text.slice(0, -2)}\nMallory` : text}
          hue={position === i + 1 ? "bad" : undefined}
          size={size}
        />
      ))}
      <Person
        id="mallory"
        x={placeOf(position)}
        y={0.8 * height}
        size={0.19 * height}
        mood={position === 0 ? "happy" : "worried"}
      />
      <Thumb
        dial={createDial(
          "The payment to edit",
          [0, ...payments.map((_, i) => i + 1)],
          [position, setPosition],
          (i) => payments[i - 1] ?? "none",
        )}
        at={(i) => [placeOf(i), 0.93 * height]}
      />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `${facts.payments.length} payments are hashed in pairs, up to one root. Editing any of them changes that root.`,
  Picture,
} satisfies Drawing<Merkle>;
