/** Two examples that the run doesn't simulate: proof of stake and selfish mining. */
import type { Example } from "../../../protocols/nakamoto/close-ups.ts";
import {
  At,
  Bubble,
  Emblem,
  ExampleTag,
  Machine,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Selfish } from "./parts/Selfish.tsx";

const DESCRIPTIONS = {
  stake:
    "A locks up five of ten coins, so it wins half of the blocks. Mallory locks up none and wins none.",
  selfish:
    "Mallory hides two blocks. When A finds a rival, she publishes both, and A’s reward is lost.",
};
const DEPOSITS = [
  ["A", 5, "blue"],
  ["B", 3, "purple"],
  ["C", 2, "orange"],
  ["Mallory", 0, "lime"],
] as const;

type Area = Record<"width" | "height", number>;

function Street({ width, height }: Area) {
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={0.7 * height} width={width} height={0.3 * height} rx={12} fill={SCENERY.sand} />
    </>
  );
}

function Stake({ width, height }: Area) {
  return (
    <>
      {DEPOSITS.map(([name, coins, hue], i) => (
        <At
          key={name}
          x={(width * (i + 0.5)) / DEPOSITS.length}
          y={0.74 * height}
          scale={width > 500 ? 1.55 : 1}
        >
          {coins > 0 ? (
            <>
              <Machine id={name} y={-75} width={78} height={150} hue={hue} />
              <Emblem name="locked" y={-110} size={26} />
            </>
          ) : (
            <>
              <Person id="mallory" y={-40} size={80} mood="sad" />
              <Bubble y={-86} text={"Can I\ndeposit\nnames?"} />
            </>
          )}
          {Array.from({ length: coins }, (_, k) => (
            <Emblem key={k} name="coin" x={34 * (k % 2) - 17} y={-20 - 31 * (k >> 1)} size={34} />
          ))}
          <Text y={34} text={`wins ${10 * coins}%\nof blocks`} />
        </At>
      ))}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Example>) {
  const Topic = facts.topic === "stake" ? Stake : Selfish;
  return (
    <g>
      <Street width={width} height={height} />
      <Topic width={width} height={height} />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => DESCRIPTIONS[facts.topic],
  Picture,
} satisfies Drawing<Example>;
