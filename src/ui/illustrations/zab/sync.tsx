/** An example of a read that follows a sync, as a sequence of messages from top to bottom. */
import type { Booth as BoothFacts } from "../../../protocols/zab/box-office.ts";
import {
  Arrow,
  At,
  Bubble,
  ExampleTag,
  FAINT,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booth } from "./parts/Booth.tsx";

/** The picture's height before scaling. */
const HEIGHT = 330;
/** Each party's column. */
const [LEADER, FOLLOWER, BOB] = [-1, 0, 1];
const STEPS = [
  { from: BOB, to: FOLLOWER, text: "sync, then read", hue: "purple" },
  { from: FOLLOWER, to: LEADER, text: "catch me up", hue: "purple" },
  { from: LEADER, to: FOLLOWER, text: "c1’s sale", hue: "cyan" },
  { from: FOLLOWER, to: BOB, text: "fresh answer", hue: "good" },
] as const;

/** Returns the booth in a column after the sync, when both servers have Alice's sale. */
const boothIn = (column: number): BoothFacts => ({
  id: column === LEADER ? "n1" : "n2",
  state: column === LEADER ? "broadcast" : "following",
  promised: 1,
  synchronized: 1,
  sales: [{ seat: 1, zxid: "1:1", buyer: "c1", state: "applied" }],
  gaps: [],
  last: 1,
  skipped: 0,
  hasCaughtUp: column === FOLLOWER,
  discarded: [],
});

function Picture({ width, height }: PictureProps<null>) {
  const pitch = width > 500 ? 176 : 124;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery y={0.43 * height} width={width} height={0.57 * height} rx={12} fill={SCENERY.sand} />
      <ExampleTag x={width / 2} y={16} />
      <g transform={`translate(${width / 2} 0) scale(${height / HEIGHT})`}>
        {[LEADER, FOLLOWER, BOB].map((column) => (
          <path
            key={column}
            d={`M${column * pitch} 146 V320`}
            strokeWidth={3}
            style={{ stroke: FAINT }}
          />
        ))}
        {[LEADER, FOLLOWER].map((column) => (
          <At key={column} x={column * pitch} y={48}>
            <Booth
              booth={boothIn(column)}
              first={1}
              seats={1}
              width={width > 500 ? 146 : 108}
              height={100}
              isShuttered={false}
              isCompared={false}
            />
          </At>
        ))}
        <Person id="c2" x={pitch} y={110} size={76} mood="happy" />
        <Bubble x={pitch} y={68} text="1 seat sold" hue="good" size={15} />
        {STEPS.map(({ from, to, text, hue }, i) => (
          <At key={text} y={190 + 40 * i}>
            <Text
              x={((from + to) * pitch) / 2}
              y={-17}
              text={`${i + 1}. ${text}`}
              hue={hue}
              size={width > 500 ? 17 : 13}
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
