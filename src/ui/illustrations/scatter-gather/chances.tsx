/** The formula for slow searches, as crowds of 100 that lose a few more to each additional leaf. */
import type { Chances } from "../../../protocols/scatter-gather/metrics.ts";
import { At, Chip, Emblem, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Face } from "./parts/Face.tsx";
import { Room, SmallBookcase } from "./parts/props.tsx";

const FAN_OUTS = [
  [1, ""],
  [10, "¹⁰"],
  [100, "¹⁰⁰"],
] as const;

const fastShare = ({ risk, copies }: Chances): number => Number((1 - risk ** copies).toFixed(6));
const percentFast = (facts: Chances, fanOut: number): number =>
  Math.round(100 * fastShare(facts) ** fanOut);

function ruleOf(facts: Chances): string {
  const { risk, copies } = facts;
  const slow =
    copies === 1 ? `Chance of a slow leaf: ${risk}` : `Both copies are slow: ${risk} × ${risk}`;
  return `${slow}\nChance of a fast shard: ${fastShare(facts)}`;
}

function Picture({ facts, width, height }: PictureProps<Chances>) {
  const size = width > 500 ? 21 : 14;
  const cell = width / 36;
  const [one, many] = facts.copies === 1 ? ["leaf", "leaves"] : ["shard", "shards"];
  return (
    <>
      <Room width={width} height={height} />
      {Array.from({ length: facts.copies }, (_, i) => (
        <At key={i} x={0.26 * width - 3.6 * size * i} y={0.14 * height}>
          <SmallBookcase size={3 * size} hue="bad" />
          <Emblem name="zzz" x={size} y={-1.4 * size} size={1.8 * size} />
        </At>
      ))}
      <Text x={0.36 * width} y={0.14 * height} anchor="start" text={ruleOf(facts)} size={size} />
      {FAN_OUTS.map(([fanOut, power], column) => {
        const fast = percentFast(facts, fanOut);
        return (
          <At key={fanOut} x={(width * (column + 0.5)) / 3} y={0.34 * height}>
            <Text y={-size} text={fanOut === 1 ? `1 ${one}` : `${fanOut} ${many}`} size={size} />
            {Array.from({ length: 100 }, (_, i) => (
              <At key={i} x={cell * ((i % 10) - 4.5)} y={cell * (Math.floor(i / 10) + 0.5)}>
                <Face size={0.94 * cell} isSlow={i < 100 - fast} />
              </At>
            ))}
            <Chip
              y={10 * cell + 1.9 * size}
              text={`${fastShare(facts)}${power}\n≈ ${fast}% fast`}
              hue={fast < 50 ? "bad" : "good"}
              size={size}
            />
          </At>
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
    FAN_OUTS.map(
      ([n]) => `At a fan-out of ${n}, about ${percentFast(facts, n)}% of searches are fast.`,
    ).join(" "),
  Picture,
} satisfies Drawing<Chances>;
