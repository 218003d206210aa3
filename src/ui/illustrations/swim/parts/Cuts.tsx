/** The mark that shows the direction of a one-way cut. */
import { along, Arrow, Chip, useEnvironment } from "../../kit/index.ts";
import type { Path } from "./Messages.tsx";

interface OneWayCutProps {
  readonly a: string;
  readonly b: string;
  /** The path from `a` to `b`. */
  readonly path: Path;
  readonly isNamed: boolean;
}

/** Draws an arrow from the sender into the scissors, if the link is cut in only one direction. */
export function OneWayCut({ a, b, path, isNamed }: OneWayCutProps) {
  const { isCut } = useEnvironment();
  if (isCut(a, b) === isCut(b, a)) return null;
  const { from, to, bend } = path;
  const blocked = isCut(a, b) ? path : { from: to, to: from, bend: -bend };
  const [x, y] = along(from, to, 0.5, bend);
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]);
  return (
    <g>
      <Arrow {...blocked} hue="bad" progress={0.5 - 13 / length} />
      {isNamed && (
        <Chip
          x={x}
          y={y + (from[1] === to[1] ? -25 : 25)}
          text={isCut(a, b) ? `cut: ${a} to ${b}` : `cut: ${b} to ${a}`}
          hue="bad"
          size={13}
        />
      )}
    </g>
  );
}
