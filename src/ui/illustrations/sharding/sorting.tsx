/** Consecutive packages on a conveyor, each with its way to a counter, through the hash function if there is one. */
import type { Sorting } from "../../../protocols/sharding/crowds.ts";
import {
  Arrow,
  At,
  Chip,
  EDGE,
  Emblem,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booth, hueOfShard, Card, Ranges, Room } from "./parts/Booth.tsx";

function Picture({ facts: { counters, parcels, isHashed }, width, height }: PictureProps<Sorting>) {
  const isWide = width > 500;
  const [belt, mixer, slots, top] = [0.17 * height, 0.29 * height, 0.41 * height, 0.66 * height];
  const [box, size] = isWide ? [70, 20] : [44, 14];
  const track = width / 4;
  return (
    <>
      <Room width={width} height={height} floor={height - 40} />
      <rect
        x={10}
        y={belt}
        width={width - 20}
        height={16}
        rx={8}
        strokeWidth={2}
        style={{ fill: SCENERY.metal, stroke: EDGE }}
      />
      <path
        d={`M20 ${belt + 8} H${width - 18}`}
        strokeWidth={7}
        strokeDasharray="0 24"
        style={{ stroke: EDGE }}
      />
      {parcels.map(({ key, slot, owner }, i) => {
        const x = (width * (i + 1)) / (parcels.length + 1);
        const hue = hueOfShard(owner);
        const target =
          track * (counters.findIndex(({ id }) => id === owner) + 0.5) + (x - width / 2) / 7;
        return (
          <g key={key}>
            <At x={x} y={belt - 0.36 * box}>
              <Card text={String(key)} width={box} height={0.7 * box} size={size} />
            </At>
            {isHashed && <Arrow from={[x, belt + 18]} to={[x, slots - 14]} />}
            <Arrow
              from={[x, isHashed ? slots + 10 : belt + 20]}
              to={[target, top - 6]}
              hue={hue}
              width={3.5}
            />
            {isHashed && (
              <Chip
                x={x}
                y={slots}
                text={String(slot)}
                hue={hue}
                size={size - 1}
                width={2.5 * size}
              />
            )}
          </g>
        );
      })}
      {isHashed && (
        <At x={width / 2} y={mixer - 4}>
          <rect
            x={-0.42 * width}
            y={-13}
            width={0.84 * width}
            height={26}
            rx={6}
            strokeWidth={2}
            style={{ fill: SCENERY.stone, stroke: EDGE }}
          />
          {[-1, 1].map((side) => (
            <Emblem key={side} name="gear" x={side * 0.42 * width} size={40} />
          ))}
          <Text text="hash function" size={16} />
        </At>
      )}
      {counters.map((counter, i) => {
        const isUsed = parcels.some(({ owner }) => owner === counter.id);
        return (
          <Booth
            key={counter.id}
            id={counter.id}
            x={track * (i + 0.5)}
            y={top}
            width={track - (isWide ? 16 : 4)}
            height={height - top - 14}
            mood={isUsed ? "happy" : "asleep"}
          >
            <Text y={12} text={isHashed ? "hashes" : "keys"} size={13} hue="gray" />
            <At y={20}>
              <Ranges counter={counter} size={isWide ? 16 : 13} step={isWide ? 29 : 21} />
            </At>
          </Booth>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `${facts.parcels.map(({ key, owner }) => `${key} is on ${owner}`).join(", ")}.`,
  Picture,
} satisfies Drawing<Sorting>;
