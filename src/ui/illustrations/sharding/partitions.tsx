/** An example in which the learner moves fixed partitions to a new shard until the load is even. */
import { useState } from "react";
import {
  At,
  Chip,
  EDGE,
  ExampleTag,
  Explained,
  Person,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Booth, Card, hueOfShard, Room } from "./parts/Booth.tsx";
import { FAIR_SHARE, loadsAfter, NEW_SHARD, PARTITIONS, toggle } from "./parts/partitions.ts";

const NAMES = "ABCDE";

interface CrateProps {
  readonly width: number;
  readonly height: number;
  readonly hue: Hue;
}

/** Draws a partition as a crate with cards sticking out of it, centered on the origin. */
function Crate({ width, height, hue }: CrateProps) {
  const rim = -0.22 * height;
  return (
    <>
      {[-1, 0, 1].map((i) => (
        <At key={i} x={0.27 * width * i} y={rim} rotate={6 * i}>
          <Card width={0.3 * width} height={0.42 * height} />
        </At>
      ))}
      <path
        d={`M${-width / 2} ${rim} h${width} l-3 ${0.7 * height} h${6 - width} Z`}
        strokeWidth={1.8}
        style={{ fill: tint(hue, 0.35), stroke: EDGE }}
      />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [moved, setMoved] = useState<readonly number[]>([]);
  const loads = loadsAfter(moved);
  const isSolved = Math.max(...loads) <= FAIR_SHARE;
  const isWide = width > 500;
  const [size, top, row, clerk] = isWide ? [18, 42, 48, 76] : [13, 32, 37, 42];
  const [track, booth] = [width / loads.length, 5 * row + 40];
  return (
    <>
      <Room width={width} height={height} floor={top + booth - 6} />
      <Text
        x={12}
        y={top / 2}
        anchor="start"
        text={
          isSolved
            ? `Only ${moved.length} of ${PARTITIONS.length} moved${isWide ? ". Key mod N would move 16!" : ", not 16!"}`
            : `Goal: ${FAIR_SHARE} reads on every shard`
        }
        hue={isSolved ? "good" : "ink"}
        size={size + 1}
      />
      <ExampleTag x={width - 6} y={top / 2} anchor="end" size={13} />
      {loads.map((load, i) => {
        const [id, x] = [`s${i + 1}`, track * (i + 0.5)];
        return (
          <g key={id}>
            <Booth id={id} name={NAMES.charAt(i)} x={x} y={top} width={track - 6} height={booth} />
            <Person
              look={i + 1}
              shirt={hueOfShard(id)}
              mood={load > FAIR_SHARE ? "worried" : load > 0 ? "happy" : "asleep"}
              x={x}
              y={top + booth + clerk / 2 + 4}
              size={clerk}
            />
            <Chip
              x={x}
              y={height - 1.15 * size}
              text={`${load} reads`}
              hue={load > FAIR_SHARE ? "bad" : load === FAIR_SHARE ? "good" : "gray"}
              size={size}
            />
          </g>
        );
      })}
      {PARTITIONS.map(({ home, slot, reads }, i) => {
        const gaps = moved.filter((other) => other < i && PARTITIONS[other]!.home === home).length;
        const [shard, level] = moved.includes(i)
          ? [NEW_SHARD, moved.indexOf(i)]
          : [home, slot - gaps];
        return (
          <At key={i} x={track * (shard + 0.5)} y={top + booth - 9 - row * (level + 0.5)}>
            <Pressable
              label={`Partition ${NAMES.charAt(home)}${slot + 1}: ${reads} per second`}
              onPress={() => setMoved(toggle(moved, i))}
            >
              <Explained as="Partition: a fixed group of keys, and the reads that it draws">
                <Crate width={0.72 * track} height={row} hue={hueOfShard(`s${home + 1}`)} />
                <Text
                  y={0.13 * row}
                  text={isWide ? `${reads} read${reads > 1 ? "s" : ""}` : String(reads)}
                  size={isWide ? 17 : 15}
                />
              </Explained>
            </Pressable>
          </At>
        );
      })}
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `An example: four shards hold ${PARTITIONS.length} partitions. Move some to a new shard, so that each shard gets ${FAIR_SHARE} reads.`,
  Picture,
} satisfies Drawing<null>;
