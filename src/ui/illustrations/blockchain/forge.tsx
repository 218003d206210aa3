/** The learner mines three edited blocks. Each block’s hash depends on the one before it. */
import { useState } from "react";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Cube } from "./parts/Props.tsx";

const NONCES = Array.from({ length: 16 }, (_, i) => i);
const TARGET = 1000;
/** Mallory says these after zero, one, and two blocks are mined in order. */
const REMARKS = [
  "Every hash has\nto start with 0.",
  "One down! Do I really\nhave to redo the rest?",
  "One more. Don’t\ntouch the others!",
];

/** Returns a toy hash. Its constants give the puzzle exactly one solution, the nonces 15, 14, and 5. */
const hashOf = (previous: number, nonce: number): number =>
  (previous + 137 * nonce + 18) ** 3 % 9973;
const digitsOf = (hash: number): string => String(hash).padStart(4, "0");
const hueOfHash = (hash: number): Hue => (hash < TARGET ? "good" : "warning");

function Picture({ width, height }: PictureProps<null>) {
  const [nonces, setNonces] = useState<readonly number[]>([0, 0, 0]);
  const [tries, setTries] = useState(0);
  const hashes = nonces.reduce((all, nonce) => all.concat(hashOf(all.at(-1)!, nonce)), [0]);
  const isForged = hashes.every((hash) => hash < TARGET);
  const size = width > 500 ? 19 : 13;
  const row = 0.245 * height;
  const yOf = (block: number): number => 0.255 * height + row * (block + 0.5);
  /** Each block's other input, which is the edit or the previous hash, starts here. */
  const input = (width > 500 ? 0.52 : 0.56) * width;
  const mined = hashes.findIndex((hash) => hash >= TARGET) - 1;
  function tryNonce(block: number, nonce: number): void {
    if (nonce === nonces[block]) return;
    setNonces((old) => old.with(block, nonce));
    setTries((old) => old + 1);
  }
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Person
        id="mallory"
        x={0.1 * width}
        y={0.13 * height}
        size={0.19 * height}
        mood={isForged ? "happy" : "worried"}
      />
      <Bubble
        x={0.18 * width}
        y={0.13 * height}
        side="right"
        size={size}
        hue={isForged ? "good" : undefined}
        text={isForged ? `Forged in ${tries} tries!\nMy arm hurts.` : REMARKS[mined]!}
      />
      <Cheer when={isForged} />
      <ExampleTag x={width - 8} y={0.13 * height} anchor="end" size={13} />
      {nonces.map((nonce, i) => {
        const hash = hashes[i + 1]!;
        const hue = hueOfHash(hash);
        return (
          <At key={i} y={yOf(i)}>
            <Panel
              x={6}
              y={3 - row / 2}
              width={width - 12}
              height={row - 6}
              hue={hash < TARGET ? "good" : undefined}
            />
            <At x={0.09 * width} y={3}>
              <Cube
                size={2.8 * size}
                hue={hue}
                text={String(i + 1)}
                state={hash < TARGET ? undefined : "open"}
              />
            </At>
            <Text
              x={0.2 * width}
              y={-0.22 * row}
              anchor="start"
              text={`nonce ${nonce}`}
              size={size}
            />
            <Text
              x={input - 6}
              y={-0.22 * row}
              anchor="end"
              text={i === 0 ? "+" : "+ previous"}
              size={size}
              weight={500}
            />
            <Chip
              x={input}
              y={-0.22 * row}
              anchor="start"
              text={i === 0 ? "pay Mallory" : digitsOf(hashes[i]!)}
              hue={i === 0 ? "lime" : hueOfHash(hashes[i]!)}
              size={size}
            />
            <Text x={0.87 * width} y={-0.27 * row} text="hash" size={size} weight={500} />
            <Chip
              x={0.87 * width}
              y={0.12 * row}
              text={digitsOf(hash)}
              hue={hue}
              look={hash < TARGET ? "solid" : "soft"}
              size={1.4 * size}
            />
            <Thumb
              dial={createDial(
                `Block ${i + 1}’s nonce`,
                NONCES,
                [nonce, (k) => tryNonce(i, k)],
                (k) => `hash ${digitsOf(hashOf(hashes[i]!, k))}`,
              )}
              at={(k) => [width * (0.22 + 0.034 * k), 0.18 * row]}
            />
          </At>
        );
      })}
      {[1, 2].map((i) => (
        <Arrow
          key={i}
          from={[0.87 * width - size, yOf(i - 1) + 0.12 * row + 1.1 * size]}
          to={[input + 3.7 * size + 4, yOf(i) - 0.24 * row]}
          bend={0.7 * size}
          hue={hueOfHash(hashes[i]!)}
          width={3}
        />
      ))}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Three blocks each need a nonce that makes their hash start with 0. Changing one block changes every later hash.",
  Picture,
} satisfies Drawing<null>;
