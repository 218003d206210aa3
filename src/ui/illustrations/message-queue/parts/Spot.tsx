import { At, Chip, Clickable, Emblem, useEnvironment, type Point } from "../../kit/index.ts";

interface SpotProps {
  /** The label of a role-play's choice. */
  readonly label: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** The center of the label, from the area's top left corner. */
  readonly tag: Point;
  readonly emblem?: string;
}

/** Marks a place to which the learner can carry a job, for as long as it's one of their choices. */
export function Spot({ label, x, y, tag, emblem, ...size }: SpotProps) {
  const subject = { type: "choice", label } as const;
  if (!useEnvironment().actionOn(subject)) return null;
  return (
    <At x={x} y={y}>
      <Clickable subject={subject} x={0} y={0} {...size}>
        {emblem && (
          <Emblem name={emblem} x={size.width / 2} y={tag[1] / 2 - 4} size={tag[1] - 14} />
        )}
        <Chip x={tag[0]} y={tag[1]} text={label} hue="blue" size={13} />
      </Clickable>
    </At>
  );
}
