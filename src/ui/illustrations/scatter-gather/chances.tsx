/** The formula for slow searches, as three libraries of growing size. */
import type { Chances } from "../../../protocols/scatter-gather/metrics.ts";
import {
  At,
  Bubble,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Room, SmallBookcase } from "./parts/props.tsx";
import { slowHue } from "./parts/slow-hue.ts";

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
  return `${slow}\nChance of a fast ${copies === 1 ? "leaf" : "shard"}: ${fastShare(facts)}`;
}

/** Draws a grid of bookcases around the origin, with any spare copies behind them. */
function Leaves({ count, copies, side }: Readonly<Record<"count" | "copies" | "side", number>>) {
  const columns = Math.ceil(Math.sqrt(count));
  const rows = Math.ceil(count / columns);
  const cell = side / Math.max(columns, 2);
  return Array.from({ length: count }, (_, i) => (
    <At
      key={i}
      x={cell * ((i % columns) - (columns - 1) / 2)}
      y={cell * (Math.floor(i / columns) - (rows - 1) / 2)}
    >
      {copies > 1 && (
        <At x={0.2 * cell} y={-0.12 * cell}>
          <SmallBookcase size={0.75 * cell} hue="orange" />
        </At>
      )}
      <SmallBookcase size={0.78 * cell} hue="blue" />
    </At>
  ));
}

function Picture({ facts, width, height }: PictureProps<Chances>) {
  const [size, side] = width > 500 ? [20, 160] : [13, 104];
  const [one, many] = facts.copies === 1 ? ["leaf", "leaves"] : ["shard", "shards"];
  return (
    <>
      <Room width={width} height={height} />
      <Text x={width / 2} y={0.08 * height} text={ruleOf(facts)} size={size} />
      {FAN_OUTS.map(([fanOut, power], column) => {
        const fast = percentFast(facts, fanOut);
        const hue = slowHue(100 - fast);
        return (
          <At key={fanOut} x={(width * (column + 0.5)) / 3}>
            <Panel
              x={5 - width / 6}
              y={0.16 * height}
              width={width / 3 - 10}
              height={0.59 * height}
            />
            <Text
              y={0.205 * height}
              text={fanOut === 1 ? `1 ${one}` : `${fanOut} ${many}`}
              size={size}
            />
            <At y={0.425 * height}>
              <Leaves count={fanOut} copies={facts.copies} side={side} />
            </At>
            <Text
              y={0.675 * height}
              text={`${fastShare(facts)}${power}\n≈ ${fast}% fast`}
              hue={hue}
              size={size}
            />
            <Person
              id="c1"
              x={-2.2 * size}
              y={0.88 * height}
              size={4.5 * size}
              mood={fast < 50 ? "sad" : fast < 95 ? "neutral" : "happy"}
            />
            <Bubble
              x={-0.3 * size}
              y={0.85 * height}
              side="right"
              text={`${fast === 100 ? "<1" : 100 - fast}%\nslow`}
              hue={hue}
              size={size + 2}
            />
          </At>
        );
      })}
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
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
