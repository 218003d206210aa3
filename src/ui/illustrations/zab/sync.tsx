/** An example of a read that follows a sync, as a sequence of messages from top to bottom. */
import {
  Arrow,
  At,
  ExampleTag,
  FAINT,
  Machine,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

/** The picture's height before scaling. */
const HEIGHT = 330;
/** Each party's column. */
const [LEADER, FOLLOWER, BOB] = [-1, 0, 1];
const STEPS = [
  { from: BOB, to: FOLLOWER, text: "sync, then read", hue: "purple" },
  { from: FOLLOWER, to: LEADER, text: "catch me up", hue: "purple" },
  { from: LEADER, to: FOLLOWER, text: "c1’s sale", hue: "cyan" },
  { from: FOLLOWER, to: BOB, text: "one seat sold", hue: "good" },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const pitch = width > 500 ? 190 : 138;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <ExampleTag x={width / 2} y={16} />
      <g transform={`translate(${width / 2} 0) scale(${height / HEIGHT})`}>
        {[LEADER, FOLLOWER, BOB].map((column) => (
          <path
            key={column}
            d={`M${column * pitch} 100 V316`}
            strokeWidth={3}
            style={{ stroke: FAINT }}
          />
        ))}
        <Machine id="n1" x={-pitch} y={76} width={80} height={60} hue="orange" isLeader>
          <Text text="1 sold" />
        </Machine>
        <Machine id="n2" y={76} width={80} height={60}>
          <Text text="0 → 1 sold" />
        </Machine>
        <Person id="c2" x={pitch} y={70} size={76} mood="happy" />
        {STEPS.map(({ from, to, text, hue }, i) => (
          <At key={text} y={150 + 48 * i}>
            <Text
              x={((from + to) * pitch) / 2}
              y={-17}
              text={`${i + 1}. ${text}`}
              hue={hue}
              size={width > 500 ? 17 : 14}
            />
            <Arrow from={[from * pitch, 0]} to={[to * pitch, 0]} gap={4} hue={hue} width={4} />
          </At>
        ))}
      </g>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example: c2 sends sync before his read, so n2 gets c1’s sale from n1 and then answers that 1 seat is sold.",
  Picture,
} satisfies Drawing<null>;
