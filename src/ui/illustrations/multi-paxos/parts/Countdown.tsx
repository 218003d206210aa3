/** This file draws a timer that is about to make a node send its message again. */
import { Explained, shareLeft, Timer } from "../../kit/index.ts";

interface CountdownProps {
  readonly x: number;
  readonly y: number;
  readonly timer: { readonly set: number; readonly due: number } | null | undefined;
  readonly time: number;
}

/** Draws a stopwatch during the second half of the wait. A normal response arrives before that. */
export function Countdown({ x, y, timer, time }: CountdownProps) {
  const left = timer ? shareLeft(timer, time) : 1;
  return (
    left < 0.5 && (
      <Explained
        as="Timer: the time left until a message is resent"
        forChild="Clock: almost time to ask again"
      >
        <Timer x={x} y={y} left={left} size={24} />
      </Explained>
    )
  );
}
