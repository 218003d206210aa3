import { EDGE, hueOf, Mark, shade, SURFACE, Text, tint, type Hue } from "../../kit/index.ts";

const GATE = "43";

interface SmallBoardProps {
  readonly name: string;
  readonly hue: Hue;
  readonly isDown?: boolean;
}

/** Draws a departure board with the new gate, 36 units wide, around the origin. */
export function SmallBoard({ name, hue, isDown = false }: SmallBoardProps) {
  return (
    <>
      <rect
        x={-18}
        y={-20}
        width={36}
        height={40}
        rx={4}
        strokeWidth={1.2}
        style={{ fill: tint(isDown ? "gray" : hue, 0.35), stroke: EDGE }}
      />
      <Text y={-11} text={name} size={13} />
      <rect
        x={-15}
        y={-3}
        width={30}
        height={20}
        rx={2}
        style={{ fill: isDown ? tint("gray") : shade(hueOf(GATE)) }}
      />
      {isDown ? (
        <Mark kind="cross" y={7} size={16} />
      ) : (
        <Text y={7} text={GATE} size={15} fill={SURFACE} />
      )}
    </>
  );
}
