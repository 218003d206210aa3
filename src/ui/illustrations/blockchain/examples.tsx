/** Two examples that the run doesn't simulate: proof of stake and selfish mining. */
import type { Example } from "../../../protocols/nakamoto/close-ups.ts";
import {
  At,
  EDGE,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cube } from "./parts/Props.tsx";

const DESCRIPTIONS = {
  stake:
    "A locks up five of ten coins, so it wins half of the blocks. Mallory locks up none and wins none.",
  selfish:
    "Mallory hides two blocks. When A finds a rival, she publishes both, and A’s reward is lost.",
};
const DEPOSITS = [
  ["A", 5],
  ["B", 3],
  ["C", 2],
  ["Mallory", 0],
] as const;

function Stake() {
  return DEPOSITS.map(([name, coins], i) => (
    <At key={name} x={88 * (i - 1.5)}>
      <Text y={-92} text={name} size={17} />
      <Panel x={-38} y={-62} width={76} height={124} hue={coins > 0 ? "orange" : "gray"} />
      <Emblem name="locked" y={-64} size={28} />
      {Array.from({ length: coins }, (_, k) => (
        <Emblem key={k} name="coin" x={34 * (k % 2) - 17} y={42 - 33 * (k >> 1)} size={36} />
      ))}
      {coins === 0 && <Person id="mallory" y={30} size={58} mood="sad" />}
      <Text y={88} text={`wins ${10 * coins}%\nof blocks`} />
    </At>
  ));
}

function Selfish() {
  return [false, true].map((isOut, row) => (
    <At key={row} y={124 * row - 56}>
      <Panel x={-176} y={-56} width={352} height={116} />
      <Text
        x={-166}
        anchor="start"
        text={
          isOut
            ? "She publishes, and\nA’s work is wasted."
            : "Mallory hides two\nblocks, so A mines\na doomed one."
        }
      />
      <path d="M60 -24 L0 2 L60 30 H120" strokeWidth={2.5} style={{ fill: "none", stroke: EDGE }} />
      <At y={2}>
        <Cube size={34} hue="gray" text="1" />
      </At>
      <At x={60} y={-24}>
        <Cube size={34} hue="blue" text="2" state={isOut ? "gone" : undefined} />
      </At>
      <Text
        x={90}
        y={-26}
        anchor="start"
        text={isOut ? "no reward" : "by A"}
        hue={isOut ? "bad" : "blue"}
      />
      {[2, 3].map((height) => (
        <At key={height} x={60 * (height - 1)} y={30}>
          <Cube size={34} hue="lime" text={String(height)} state={isOut ? undefined : "open"} />
          {isOut && <Emblem name="coin" x={22} y={15} size={22} />}
        </At>
      ))}
    </At>
  ));
}

function Picture({ facts, width, height }: PictureProps<Example>) {
  return (
    <g>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <ExampleTag x={width / 2} y={20} size={13} />
      <At x={width / 2} y={0.51 * height} scale={width > 500 ? 1.65 : 1}>
        {facts.topic === "stake" ? <Stake /> : <Selfish />}
      </At>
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
