/** The same packages, placed by their remainders before and after a shard is added. */
import type { Modulo } from "../../../protocols/sharding/crowds.ts";
import { At, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Booth, hueOfShard, Parcel, Room } from "./parts/Booth.tsx";

const movedIn = ({ keys, before }: Modulo) =>
  keys.filter((key) => key % before !== key % (before + 1)).length;

function Picture({ facts, width, height }: PictureProps<Modulo>) {
  const { keys, before } = facts;
  const isWide = width > 500;
  const [track, half] = [width / (before + 1), height / 2];
  const [box, tall] = isWide ? [52, 38] : [29, 26];
  return [before, before + 1].map((count, row) => (
    <At key={count} y={row * half}>
      <Room width={width} height={half - 4} floor={half - 28} />
      <Text
        x={width / 2}
        y={17}
        size={isWide ? 18 : 14}
        text={
          row === 0
            ? `key mod ${count}`
            : `key mod ${count}: ${movedIn(facts)} of ${keys.length} keys move`
        }
      />
      {Array.from({ length: count }, (_, i) => (
        <Booth
          key={i}
          id={`s${i + 1}`}
          name={"ABCDE".charAt(i)}
          x={track * (i + 0.5)}
          y={34}
          width={track - 6}
          height={half - 42}
        >
          {keys
            .filter((key) => key % count === i)
            .map((key, n) => (
              <At
                key={key}
                x={((n % 2) - 0.5) * (box + 2)}
                y={half - 80 - (tall + 2) * (Math.floor(n / 2) + 0.5)}
              >
                <Parcel
                  text={String(key)}
                  width={box}
                  height={tall}
                  size={isWide ? 18 : 13}
                  hue={hueOfShard(`s${(key % before) + 1}`)}
                />
              </At>
            ))}
        </Booth>
      ))}
    </At>
  ));
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `With one more shard, ${movedIn(facts)} of ${facts.keys.length} keys move.`,
  Picture,
} satisfies Drawing<Modulo>;
