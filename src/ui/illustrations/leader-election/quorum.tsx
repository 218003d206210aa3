/** A puzzle in which the learner picks how many votes a payment needs, and sees what each partition costs Maya. */
import {
  At,
  Chip,
  color,
  Crown,
  EDGE,
  Emblem,
  ExampleTag,
  Head,
  Panel,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { mascotOf } from "./parts/members.ts";
import { payersOf } from "./parts/puzzle-rules.ts";

const RANKS = [1, 2, 3, 4, 5, 6];
/** Each partition has this many nodes on its left. */
const WALLS = [1, 2, 3];

/** The outcomes for no payer, one payer, and two payers. */
const OUTCOMES = [
  { text: "Late fee", hue: "warning", mood: "worried" },
  { text: "Paid once", hue: "good", mood: "happy" },
  { text: "Paid twice!", hue: "bad", mood: "sad" },
] as const;

interface SplitProps {
  readonly left: number;
  readonly quorum: number;
  readonly width: number;
}

/** Draws both sides of one partition, and Maya's reaction. The origin is the middle of the left edge. */
function Split({ left, quorum, width }: SplitProps) {
  const [pitch, height, font] = width > 500 ? [78, 92, 18] : [41, 68, 13];
  const gap = 0.4 * pitch;
  const xOf = (rank: number) => 12 + (rank - 0.5) * pitch + (rank > left ? gap : 0);
  const payers = payersOf(left, RANKS.length, quorum);
  const { text, hue, mood } = OUTCOMES[payers.filter(Boolean).length]!;
  const maya = (xOf(RANKS.length) + pitch / 2 + width) / 2;
  return (
    <>
      {[RANKS.slice(0, left), RANKS.slice(left)].map((side, i) => {
        const [first, last] = [xOf(side[0]!), xOf(side.at(-1)!)];
        const verb = payers[i] ? "pays" : "can’t";
        return (
          <g key={i}>
            <Panel
              x={first - pitch / 2}
              y={-height / 2}
              width={side.length * pitch}
              height={height}
              hue={payers[i] ? hue : "gray"}
            />
            {side.map((rank) => (
              <Emblem
                key={rank}
                name={mascotOf(rank)!}
                x={xOf(rank)}
                y={-0.03 * height}
                size={0.46 * height}
              />
            ))}
            <Crown x={last} y={-0.35 * height} size={0.3 * height} />
            <Text
              x={(first + last) / 2}
              y={0.35 * height}
              text={side.length * pitch > 150 ? `${side.length} votes: ${verb}` : verb}
              hue={payers[i] ? hue : "gray"}
              size={font}
            />
          </g>
        );
      })}
      {[0, 1, 2, 3].map((brick) => (
        <rect
          key={brick}
          x={12 + left * pitch + gap / 4}
          y={(brick / 4 - 0.5) * height}
          width={gap / 2}
          height={height / 4}
          style={{ fill: tint("bad", 0.55), stroke: EDGE }}
        />
      ))}
      <Head id="Maya" x={maya} y={-0.2 * height} size={0.58 * height} mood={mood} />
      <Chip x={maya} y={0.33 * height} text={text} hue={hue} look="solid" size={font} />
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const dial = useDial("Votes per payment", RANKS, 1);
  const isWide = width > 500;
  const font = isWide ? 20 : 13;
  const isSafe = (quorum: number) =>
    WALLS.every((left) => payersOf(left, RANKS.length, quorum).includes(false));
  const isSolved = dial.value === RANKS.find(isSafe);
  const xOf = (votes: number) => width * (0.37 + 0.11 * (votes - 1));
  const track = 0.87 * height;
  const verdict = isSolved
    ? "Four of six is a majority!"
    : isSafe(dial.value)
      ? "Safe, but late more than necessary"
      : "Both sides can still pay";
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <ExampleTag x={8} y={font + 5} anchor="start" size={13} />
      <Text
        x={width - 12}
        y={font + 5}
        anchor="end"
        text={verdict}
        hue={isSolved ? "good" : "ink"}
        size={font}
      />
      {WALLS.map((left) => (
        <At key={left} y={height * (0.228 * left - 0.005)}>
          <Split left={left} quorum={dial.value} width={width} />
        </At>
      ))}
      <Text x={0.17 * width} y={0.9 * height} text={"Votes needed\nfor a payment"} size={font} />
      <path
        d={`M${xOf(1)} ${track} H${xOf(RANKS.length)}`}
        strokeWidth={10}
        style={{ stroke: tint("blue", 0.35) }}
      />
      <path
        d={`M${xOf(1)} ${track} H${xOf(dial.value)}`}
        strokeWidth={10}
        style={{ stroke: color("blue") }}
      />
      {RANKS.map((votes) => (
        <Text key={votes} x={xOf(votes)} y={0.96 * height} text={String(votes)} size={font} />
      ))}
      <Thumb dial={dial} at={(votes) => [xOf(votes), track]} isBare />
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, you choose how many votes a payment needs. Partitions split six nodes into one and five, two and four, or three and three, and each side has a leader.",
  Picture,
} satisfies Drawing<null>;
