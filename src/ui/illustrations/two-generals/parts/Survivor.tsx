import { At, Chip, Mark, useEnvironment } from "../../kit/index.ts";
import { Messenger } from "./Messenger.tsx";

interface SurvivorProps {
  /** How many copies of the ack got through. */
  readonly count: number;
  readonly scale: number;
  readonly hasLabel: boolean;
}

/** Draws a messenger who got Bob's ack to Alice although others were captured. He stands on the origin. */
export function Survivor({ count, scale, hasLabel }: SurvivorProps) {
  const { isForChild } = useEnvironment();
  return (
    <>
      <At scale={scale}>
        <Messenger hue="blue" direction={-1} hasArrived />
        <Mark kind="check" x={17} y={-47} size={17} />
      </At>
      {hasLabel && (
        <Chip y={24} text={`${count} ${isForChild ? "landed" : "arrived"}`} hue="good" />
      )}
    </>
  );
}
