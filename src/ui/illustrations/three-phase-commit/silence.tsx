/** A what-if: what the hall concludes from its timeout, with or without a limit on delays. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Mark,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Good } from "../two-phase-commit/parts/Goods.tsx";

/** Each message's `reach` is a fraction of the picture's width. */
const RUNNING = {
  title: "Running: always in time",
  reach: 0.5,
  verdict: "It’s up.",
  isRight: true,
};
const CRASHED = { title: "Crashed: silent", reach: null, verdict: "It crashed.", isRight: true };
const SLOW = { title: "Running, but slow", reach: 0.72, verdict: "It crashed.", isRight: false };
const casesOf = (isSynchronous: boolean) => [CRASHED, isSynchronous ? RUNNING : SLOW];

function Picture({ facts, width, height }: PictureProps<boolean>) {
  const [band, zoom] = [(height - 34) / 2, width > 500 ? 1.45 : 1];
  return (
    <>
      <ExampleTag x={4} y={16} anchor="start" size={13} />
      {casesOf(facts).map(({ title, reach, verdict, isRight }, i) => (
        <At key={title} y={34 + band * i}>
          <Panel x={2} y={0} width={width - 4} height={band - 8} hue={isRight ? "blue" : "bad"} />
          <Text x={14} y={20 * zoom} anchor="start" text={title} size={15 * zoom} weight={800} />
          <At y={0.62 * band}>
            <Person
              look={3}
              x={0.12 * width}
              size={84 * zoom}
              mood={reach ? "neutral" : "asleep"}
            />
            {reach && (
              <Arrow from={[0.22 * width, 16]} to={[reach * width, 16]} hue="purple" width={5} />
            )}
            <Emblem
              name={reach ? (isRight ? "envelope" : "snail") : "collision"}
              x={((reach ?? 0.3) - 0.04) * width}
              y={-14 * zoom}
              size={42 * zoom}
            />
            <Good index={0} x={0.85 * width} y={6} size={62 * zoom} />
            <Bubble
              x={0.85 * width}
              y={-32 * zoom}
              text={verdict}
              hue={isRight ? "good" : "bad"}
              size={14 * zoom}
            />
            <Mark
              kind={isRight ? "check" : "cross"}
              x={0.95 * width}
              y={28 * zoom}
              size={22 * zoom}
            />
          </At>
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
