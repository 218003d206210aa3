import {
  Chip,
  Clickable,
  Emblem,
  Text,
  Token,
  type Point,
  type Traveler,
} from "../../kit/index.ts";

export const RULINGS = ["Accept it", "Reject it"] as const;

interface RulingProps {
  readonly write: Traveler;
  /** Where the write waits. */
  readonly at: Point;
  readonly bus: Readonly<Record<"x" | "y" | "width" | "height", number>>;
  readonly isLarge: boolean;
}

/** Draws a write that the learner can carry onto the bus or into a wastebasket. */
export function Ruling({ write, at: [x, y], bus, isLarge }: RulingProps) {
  const [size, half] = isLarge ? [16, 44] : [13, 34];
  const bin = isLarge
    ? { x: 546, y: 84, width: 130, height: 56 }
    : { x: 262, y: 116, width: 100, height: 42 };
  const middle = bin.y + bin.height / 2;
  return (
    <>
      <Chip x={bus.x + bus.width / 2} y={bus.y + 0.89 * bus.height} text="Accept" size={size} />
      <Clickable
        subject={{ type: "choice", label: RULINGS[0] }}
        {...bus}
        x={bus.x - 4}
        y={bus.y - 4}
        width={bus.width + 8}
        height={bus.height + 8}
      />
      <Clickable subject={{ type: "choice", label: RULINGS[1] }} {...bin}>
        <Emblem
          name="wastebasket"
          x={bin.x + 0.55 * bin.height}
          y={middle}
          size={0.75 * bin.height}
        />
        <Text x={bin.x + bin.height} y={middle} anchor="start" text="Reject" size={size} />
      </Clickable>
      <Token choices={RULINGS} x={x - half} y={y - 1.6 * size} width={2 * half} height={3.2 * size}>
        <Text x={x} y={y} text={write.label.replace(", ", "\n")} size={size} />
      </Token>
    </>
  );
}
