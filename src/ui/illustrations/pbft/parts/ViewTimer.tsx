import { Explained, Timer, useEnvironment } from "../../kit/index.ts";

interface ViewTimerProps {
  readonly id: string;
  readonly time: number;
  readonly x: number;
  readonly size: number;
}

/** Draws a stopwatch on a bank's roof while the bank is waiting for its primary. */
export function ViewTimer({ id, time, x, size }: ViewTimerProps) {
  const timer = useEnvironment()
    .nodeOf(id)
    ?.timers.find(({ label }) => /view/i.test(label));
  if (!timer) return null;
  return (
    <Explained
      as="Timeout: the time left until this bank asks for a new primary"
      forChild="Stopwatch: counting to ten"
    >
      <Timer
        x={x}
        y={-14}
        size={size}
        left={(timer.due - time) / Math.max(1, timer.due - timer.set)}
      />
    </Explained>
  );
}
