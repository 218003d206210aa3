/** A what-if: what the hall concludes from its timeout, with or without a limit on delays. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop, PosedShop } from "../two-phase-commit/parts/Vignette.tsx";

/** Each message's `reach` is a fraction of the picture's width. */
const RUNNING = {
  title: "Running: always in time",
  reach: 0.5,
  verdict: "It’s up.",
  isRight: true,
};
const CRASHED = { title: "Crashed: silent", reach: null, verdict: "It crashed.", isRight: true };
const SLOW = { title: "Running, but slow", reach: 0.68, verdict: "It crashed.", isRight: false };
const casesOf = (isSynchronous: boolean) => [CRASHED, isSynchronous ? RUNNING : SLOW];

function Picture({ facts, width, height }: PictureProps<boolean>) {
  const [band, zoom] = [(height - 34) / 2, width > 500 ? 1.45 : 1];
  const isWide = width > 500;
  const [ground, shopHeight] = isWide ? [band - 26, 114] : [band - 12, 94];
  return (
    <>
      <ExampleTag x={4} y={16} anchor="start" size={13} />
      {casesOf(facts).map(({ title, reach, verdict, isRight }, i) => (
        <At key={title} y={34 + band * i}>
          <Backdrop width={width} height={band - 8} ground={ground} />
          <Text x={14} y={20 * zoom} anchor="start" text={title} size={15 * zoom} weight={800} />
          <At x={0.14 * width} y={ground - 12}>
            <At y={-36 * zoom} rotate={reach ? 0 : 16}>
              <Person
                look={3}
                size={66 * zoom}
                mood={reach ? (isRight ? "happy" : "worried") : "asleep"}
              />
            </At>
            <Chip text="Coordinator" hue={reach ? "brown" : "bad"} size={13 * zoom} />
          </At>
          {!isRight && (
            <Bubble
              x={0.21 * width}
              y={0.4 * band}
              side="right"
              text="I’m right here!"
              size={13 * zoom}
            />
          )}
          {reach && (
            <Arrow
              from={[0.28 * width, ground - 10]}
              to={[reach * width, ground - 10]}
              hue="purple"
              width={5}
            />
          )}
          <Emblem
            name={reach ? (isRight ? "envelope" : "snail") : "collision"}
            x={Math.min(0.53, (reach ?? 0.36) - 0.06) * width}
            y={ground - 36 * zoom}
            size={42 * zoom}
          />
          <PosedShop
            index={0}
            x={0.84 * width}
            ground={ground}
            width={106 * zoom}
            height={shopHeight}
            state={reach && isRight ? "committable" : "uncertain"}
          />
          <Bubble
            x={0.84 * width}
            y={ground - shopHeight - 5}
            text={verdict}
            hue={isRight ? "good" : "bad"}
            size={13 * zoom}
          />
        </At>
      ))}
      <path
        d={`M${0.6 * width} 30 V${height - 8}`}
        strokeWidth={4}
        strokeDasharray="8 8"
        style={{ stroke: color("orange") }}
      />
      <Chip x={0.6 * width} y={16} text="Hall’s timeout" hue="orange" look="solid" size={14} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    casesOf(facts)
      .map(({ title, verdict }) => `${title}. The hall concludes: ${verdict}`)
      .join(" "),
  Picture,
} satisfies Drawing<boolean>;
