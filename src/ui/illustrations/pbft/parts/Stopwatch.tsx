import type { Banks } from "../../../../protocols/pbft/banks.ts";
import { Emblem, Panel, Text } from "../../kit/index.ts";

interface StopwatchProps {
  readonly wait: NonNullable<Banks["wait"]>;
  readonly time: number;
  readonly isWide: boolean;
}

/** Draws how long the first client has waited, around the origin. */
export function Stopwatch({ wait: { asked, answered }, time, isWide }: StopwatchProps) {
  const seconds = `${(Math.max(0, (answered ?? time) - asked) / 1e6).toFixed(1)} s`;
  if (!isWide) return <Text text={`Wait: ${seconds}`} size={15} weight={800} />;
  return (
    <>
      <Panel x={-96} y={-36} width={192} height={72} />
      <Emblem name="stopwatch" x={-58} size={54} />
      <Text x={30} y={-18} text="c1’s wait" size={15} />
      <Text x={30} y={12} text={seconds} size={32} weight={800} />
    </>
  );
}
