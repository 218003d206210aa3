/** A role-play's spare copy of the request, and the places where it can go. */
import { At, Chip, Clickable, Emblem, Token, useEnvironment, type Point } from "../../kit/index.ts";
import { Note } from "./props.tsx";

const PLACES = {
  "Keep waiting": "hourglass-not-done",
  "Give up": "wastebasket",
  Retry: "inbox-tray",
};

interface Props {
  /** The two ends of the link, from the phone to the booth. */
  readonly from: Point;
  readonly to: Point;
  readonly isWide: boolean;
}

export function Dilemma({ from: [left, y], to: [right], isWide }: Props) {
  const { actionOn } = useEnvironment();
  const offered = Object.entries(PLACES).filter(([label]) => actionOn({ type: "choice", label }));
  if (offered.length === 0) return null;
  const [size, half] = isWide ? [54, 56] : [32, 36];
  const places: Readonly<Record<string, Point>> = {
    "Keep waiting": [(left + right) / 2, y - 2.6 * size],
    "Give up": [(left + right) / 2, y + 2.3 * size],
    // A phone has no room beside the booth, so the tray hangs on its front.
    Retry: isWide ? [right - half - 4, y] : [right + 52, y + 2.3 * size],
  };
  return (
    <>
      {offered.map(([label, emblem]) => (
        <At key={label} x={places[label]![0]} y={places[label]![1]}>
          <Clickable
            subject={{ type: "choice", label }}
            x={-half}
            y={-0.75 * size}
            width={2 * half}
            height={1.25 * size + 32}
          >
            <Emblem name={emblem} y={-0.1 * size} size={size} />
            <Chip y={0.5 * size + 13} text={label} max={2 * half} size={isWide ? 14 : 13} />
          </Clickable>
        </At>
      ))}
      <At x={left + 0.7 * size} y={y}>
        <Token
          choices={Object.keys(PLACES)}
          x={-0.65 * size}
          y={-0.55 * size}
          width={1.3 * size}
          height={1.1 * size}
        >
          <Note size={size} isRetry={false} />
        </Token>
      </At>
    </>
  );
}
