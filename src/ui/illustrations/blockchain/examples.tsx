/** Two examples that the run doesn't simulate: proof of stake and selfish mining. */
import type { Example } from "../../../protocols/nakamoto/close-ups.ts";
import {
  At,
  Bubble,
  EDGE,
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
import { Earnings } from "./parts/Earnings.tsx";
import { Cube } from "./parts/Props.tsx";

const DESCRIPTIONS = {
  stake:
    "A locks up five of ten coins, so it wins half of the blocks. Mallory locks up none and wins none.",
  selfish:
    "Mallory hides two blocks. When A finds a rival, she publishes both, and A’s reward is lost. With 40% of the hash power, this earns her 48% of the rewards.",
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
      <Street width={width} height={height} />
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

function Fork({ isPublished }: { readonly isPublished: boolean }) {
  return (
    <>
      <path d="M0 -26 L-54 0 L0 26 H54" strokeWidth={2.5} style={{ fill: "none", stroke: EDGE }} />
      <At x={-54}>
        <Cube size={34} hue="gray" text="1" />
      </At>
      <At y={-26}>
        <Cube size={34} hue="blue" text="2" state={isPublished ? "gone" : undefined} />
      </At>
      {!isPublished && <Emblem name="coin" x={20} y={-13} size={22} />}
      {[2, 3].map((height, i) => (
        <At key={height} x={54 * i} y={26}>
          <Cube
            size={34}
            hue={isPublished ? "bad" : "lime"}
            text={String(height)}
            state={isPublished ? undefined : "open"}
          />
          {isPublished && <Emblem name="coin" x={20} y={13} size={22} />}
        </At>
      ))}
    </>
  );
}

function Selfish({ width, height }: Area) {
  const comic = 0.63 * height;
  return (
    <>
      <Comic width={width} height={comic} />
      <At y={comic + 6}>
        <Earnings width={width} height={height - comic - 6} />
      </At>
    </>
  );
}

/** Draws the street twice: before and after Mallory publishes her blocks. */
function Comic({ width, height }: Area) {
  const panel = width / 2 - 3;
  const [scale, size] = width > 500 ? [1.3, 16] : [1, 13];
  const [left, right] = [0.24 * panel, 0.74 * panel];
  return [false, true].map((isPublished, i) => (
    <At key={i} x={i * (panel + 6)}>
      <Street width={panel} height={height} />
      <At x={panel / 2} y={54 * scale} scale={0.9 * scale}>
        <Fork isPublished={isPublished} />
      </At>
      <At x={left} y={height - 30 * scale} scale={scale}>
        <Machine id="A" width={48} height={50} hue="blue">
          <Emblem name="pick" size={22} />
        </Machine>
      </At>
      <Bubble
        x={left}
        y={height - 57 * scale}
        text={isPublished ? "Hey, my\nreward!" : "I found\nblock 2!"}
        hue={isPublished ? "bad" : undefined}
        size={size}
      />
      <Person
        id="mallory"
        x={right}
        y={height - 31 * scale}
        size={54 * scale}
        mood={isPublished ? "happy" : "neutral"}
      />
      <Bubble
        x={right}
        y={height - 57 * scale}
        text={isPublished ? "Ha! Mine’s\nlonger." : "Shh. I’m\nhiding two."}
        size={size}
      />
    </At>
  ));
}

function Picture({ facts, width, height }: PictureProps<Example>) {
  const Topic = facts.topic === "stake" ? Stake : Selfish;
  return (
    <g>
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
