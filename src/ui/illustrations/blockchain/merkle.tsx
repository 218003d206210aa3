/** A Merkle tree joins the payments' hashes in pairs, so editing any payment changes its root. */
import { useState } from "react";
import type { Merkle } from "../../../protocols/nakamoto/merkle.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
  shade,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";

/** Draws the block that holds the tree, with its front open. */
function Block({ width, height, hue }: Record<"width" | "height", number> & { readonly hue: Hue }) {
  return (
    <g strokeWidth={2} style={{ stroke: shade(hue) }}>
      <path
        d={`M0 0 l10 -10 h${width} v${height} l-10 10 Z M${width} 0 l10 -10`}
        style={{ fill: tint(hue, 0.55) }}
      />
      <rect width={width} height={height} style={{ fill: tint(hue, 0.08) }} />
    </g>
  );
}

function Payment({
  text,
  isEdited,
  size,
}: {
  readonly text: string;
  readonly isEdited: boolean;
  readonly size: number;
}) {
  const hue = isEdited ? "bad" : undefined;
  return (
    <>
      <Panel x={-2.5 * size} y={-1.7 * size} width={5 * size} height={3.4 * size} hue={hue} />
      {isEdited ? (
        <Text text={`${text.slice(0, -2)}\nMallory`} hue={hue} size={size} />
      ) : (
        <>
          <Emblem name="coin" y={-0.7 * size} size={1.6 * size} />
          <Text y={0.85 * size} text={text} size={size} />
        </>
      )}
    </>
  );
}

function Picture({ facts: { payments, levels, edits }, width, height }: PictureProps<Merkle>) {
  // The first position is beside the tree, where Mallory edits nothing.
  const [position, setPosition] = useState(0);
  const [size, left] = width > 500 ? [20, 112] : [13, 4];
  const isEditing = position > 0;
  const isOnRight = position > 2;
  const xOf = (depth: number, i: number): number =>
    width * (0.175 + (0.77 * (i + 0.5)) / 2 ** depth);
  const yOf = (depth: number): number => height * (0.115 + 0.17 * depth);
  const placeOf = (index: number): number => xOf(levels.length - 1, index - 1);
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={0.68 * height} width={width} height={0.32 * height} rx={12} fill={SCENERY.sand} />
      <At x={left} y={18}>
        <Block
          width={0.96 * width - left}
          height={0.7 * height - 18}
          hue={isEditing ? "bad" : "blue"}
        />
      </At>
      <ExampleTag x={10} y={42} anchor="start" size={13} />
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
        <At key={text} x={placeOf(i + 1)} y={0.59 * height}>
          <Payment text={text} isEdited={position === i + 1} size={size} />
        </At>
      ))}
      <Person
        id="mallory"
        x={placeOf(position)}
        y={0.81 * height}
        size={0.19 * height}
        mood={isEditing ? "worried" : "happy"}
      />
      <Bubble
        x={placeOf(position) + (isOnRight ? -2 : 2) * size}
        y={0.8 * height}
        side={isOnRight ? "left" : "right"}
        text={isEditing ? "Rats. The root changed!" : "Who’d notice one little edit?"}
        size={size}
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
