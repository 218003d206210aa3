/** A request to commit, which the learner carries to the whiteboard or to the wastebasket. */
import { At, Chip, Clickable, Emblem, Text, Token, useEnvironment } from "../../kit/index.ts";
import { HUES } from "./Schedule.tsx";

const COMMITS = ["Commit it", "Commit hers"];
const ABORTS = ["Abort it", "Abort hers"];
const CHOICES = [...COMMITS, ...ABORTS];

/** Returns whether the learner is choosing between a commit and an abort. */
export function useIsRuling(): boolean {
  const { actionOn } = useEnvironment();
  return CHOICES.some((label) => actionOn({ type: "choice", label }));
}

interface RequestProps {
  /** The doctor who is asking, and their side of the picture. */
  readonly from: string;
  readonly side: number;
  readonly width: number;
  readonly board: readonly [width: number, top: number, height: number];
  /** The heights of the doctors' links and of the floor. */
  readonly wire: number;
  readonly floor: number;
}

export function Request({ from, side, width, board, wire, floor }: RequestProps) {
  const isNarrow = width < 500;
  const [size, half, bin] = isNarrow ? [13, 33, 44] : [17, 48, 70];
  const x = width / 2 + (side === 0 ? -1 : 1) * (board[0] / 2 + half + (isNarrow ? 12 : 24));
  return (
    <>
      {COMMITS.map((label) => (
        <Clickable
          key={label}
          subject={{ type: "choice", label }}
          x={(width - board[0]) / 2 - 4}
          y={board[1] - 4}
          width={board[0] + 8}
          height={board[2] + 28}
        />
      ))}
      <g pointerEvents="none">
        <Chip x={width / 2} y={board[1] + board[2] + 9} text="Commit" size={isNarrow ? 13 : 15} />
      </g>
      {/* The wastebasket stands across from the doctor, whose own corner may hold a waiting patient. */}
      <At x={side === 0 ? width - bin / 2 - 5 : bin / 2 + 5} y={floor + (isNarrow ? 7 : 48)}>
        <Emblem name="wastebasket" y={-0.16 * bin} size={0.58 * bin} />
        <Text y={0.31 * bin} text="Abort" size={isNarrow ? 13 : 15} />
        {ABORTS.map((label) => (
          <Clickable
            key={label}
            subject={{ type: "choice", label }}
            x={-bin / 2}
            y={-bin / 2}
            width={bin}
            height={bin}
          />
        ))}
      </At>
      <Token
        choices={CHOICES}
        x={x - half}
        y={wire - 1.6 * size}
        width={2 * half}
        height={3.2 * size}
      >
        <Text x={x} y={wire} text={`${from}’s\nrequest`} hue={HUES[side]} size={size} />
      </Token>
    </>
  );
}
