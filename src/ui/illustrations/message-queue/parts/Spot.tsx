import { At, Clickable, Emblem, SURFACE, Text, useEnvironment } from "../../kit/index.ts";

interface SpotProps {
  /** The label of a role-play's choice. */
  readonly label: string;
  readonly emblem: string;
  /** The middle of the area's top edge. */
  readonly x: number;
  readonly y: number;
  readonly height: number;
}

const WIDTH = 108;

/** Marks a place to which the learner can carry a job, for as long as it's one of their choices. */
export function Spot({ label, emblem, x, y, height }: SpotProps) {
  const subject = { type: "choice", label } as const;
  if (!useEnvironment().actionOn(subject)) return null;
  const area = { x: -WIDTH / 2, y: 0, width: WIDTH, height };
  return (
    <At x={x} y={y}>
      <rect {...area} rx={8} style={{ fill: SURFACE }} />
      <Clickable subject={subject} {...area}>
        <Emblem name={emblem} y={height / 2 - 8} size={height - 26} />
        <Text y={height - 11} text={label} size={13} />
      </Clickable>
    </At>
  );
}
