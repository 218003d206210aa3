/** The stream processor's two steps for each payment, with the gap in which a crash does harm. */
import { Arrow, At, color, Emblem, Mark, SURFACE, Text, tint } from "../../kit/index.ts";
import { isFinished, type Adder } from "./adder.ts";

interface ProgramProps {
  readonly adder: Adder;
  readonly isAtomic: boolean;
  readonly width: number;
  readonly font: number;
}

/** Draws the steps from x = 0, centered on y = 0. The next step is blue. */
export function Program({ adder, isAtomic, width, font }: ProgramProps) {
  const { isHalfway, isInterrupted } = adder;
  const steps = isAtomic
    ? ["1. Add it, and\nemail Carol", "2. Transaction:\ntotal + offset"]
    : ["1. Add it, and\nsave the total", "2. Save\nthe offset"];
  const [gap, half] = [3.6 * font, 1.5 * font];
  const card = (width - gap) / 2;
  return (
    <>
      {steps.map((text, i) => {
        const isNext = !isFinished(adder) && !isInterrupted && i === Number(isHalfway);
        const isDone = i === 0 && (isHalfway || isInterrupted);
        const isLost = i === 1 && isInterrupted;
        const hue = isLost ? "bad" : isDone ? "good" : isNext ? "blue" : "gray";
        return (
          <At key={text} x={i * (card + gap)}>
            <path
              d={`M0 ${-half} H${card - font} L${card} 0 L${card - font} ${half} H0 Z`}
              strokeWidth={isNext ? 3 : 1.5}
              strokeDasharray={isLost ? "6 5" : undefined}
              style={{ fill: hue === "gray" ? SURFACE : tint(hue), stroke: color(hue) }}
            />
            <Text x={card / 2 + 0.3 * font} text={text} size={font} />
            {(isDone || isLost) && (
              <Mark kind={isDone ? "check" : "cross"} x={1.1 * font} size={1.4 * font} />
            )}
          </At>
        );
      })}
      {isInterrupted ? (
        <Emblem name="collision" x={width / 2} size={3.2 * font} />
      ) : (
        <Arrow from={[card + 8, 0]} to={[card + gap - 8, 0]} hue="gray" width={3} />
      )}
    </>
  );
}
