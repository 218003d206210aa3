/** Two rounds of votes side by side, with the rule that leads each hiker from one vote to the next. */
import type { Loop } from "../../../protocols/consensus-impossibility/close-ups.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Panel,
  Person,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { hueFor, Imp, nameOf, Token } from "./parts/Places.tsx";

const REASONS = {
  proposal: { text: "One proposal:\nfollow it", forChild: "Heard who won:\nvote for that" },
  fallback: { text: "No proposal:\nfall back", forChild: "No news:\nuse the sign" },
};

const isRepeat = ({ hikers }: Loop): boolean =>
  hikers.every(({ before, after }) => after !== null && after === before);

function Picture({ facts, width, height }: PictureProps<Loop>) {
  const { isForChild } = useEnvironment();
  const [scale, size] = width > 500 ? [1, 17] : [0.64, 13];
  const [left, right] = [0.29 * width, 0.86 * width];
  const [middle, column] = [(left + right) / 2, 110 * scale];
  const [bottom, track] = [0.73 * height, 0.85 * height];
  const hasLooped = isRepeat(facts);
  return (
    <g>
      <Backdrop width={width} height={height} horizon={0.13 * height} />
      {[left, right].map((x, k) => (
        <g key={k}>
          <Panel x={x - column / 2} y={10} width={column} height={bottom - 10} />
          <Text x={x} y={30} text={`Round ${facts.round + k}`} size={size} />
        </g>
      ))}
      {facts.hikers.map(({ id, before, after, reason }, i) => (
        <At key={id} y={height * (0.21 + 0.2 * i)}>
          <Person
            id={id}
            x={0.1 * width}
            y={-4}
            size={62 * scale}
            mood={hasLooped ? "worried" : "neutral"}
          />
          <Chip x={0.1 * width} y={31 * scale + 4} text={id} size={13} />
          {[before, after].map((value, k) => (
            <At key={k} x={k === 0 ? left : right}>
              <Token value={value ?? undefined} size={50 * scale} />
              {value !== null && (
                <Text y={25 * scale + 12} text={nameOf(value)} hue={hueFor(value)} size={size} />
              )}
            </At>
          ))}
          {reason !== null && (
            <>
              <Arrow
                from={[left + column / 2 + 6, 22]}
                to={[right - column / 2 - 6, 22]}
                hue={hueFor(after)}
                width={4 * scale}
              />
              <Token
                x={middle - 78 * scale}
                y={-6}
                value={reason === "proposal" ? after : null}
                size={36 * scale}
                isProposal
              />
              <Text
                x={middle - 50 * scale}
                y={-6}
                text={REASONS[reason][isForChild ? "forChild" : "text"]}
                anchor="start"
                size={size}
              />
            </>
          )}
        </At>
      ))}
      {hasLooped && (
        <>
          <path
            d={`M${right} ${bottom + 6} V${track - 16} q0 16 -16 16 H${left + 16} q-16 0 -16 -16 V${bottom + 8} m-9 10 l9 -10 l9 10`}
            strokeWidth={7 * scale}
            style={{ fill: "none", stroke: color("orange") }}
          />
          <Chip
            x={middle}
            y={0.94 * height}
            text="Right back where they started"
            hue="bad"
            look="solid"
            size={size}
          />
        </>
      )}
      <At x={middle} y={0.795 * height} scale={scale}>
        <Imp isBeaten={false} />
      </At>
      {hasLooped && (
        <Bubble
          x={middle + 26 * scale}
          y={0.775 * height}
          side="right"
          text="Again!"
          hue="orange"
          size={size}
        />
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    isRepeat(facts)
      ? `Every vote in round ${facts.round + 1} is the same as in round ${facts.round}.`
      : `The hikers are choosing their votes for round ${facts.round + 1}.`,
  Picture,
} satisfies Drawing<Loop>;
