/** The final challenge's plan: the copies of each photo that must exist before the primary says “Saved.” */
import { At, color, Explained, Handle, Text, tint, useEnvironment } from "../../kit/index.ts";
import { slotsOf } from "./Book.tsx";
import { Photo } from "./Photo.tsx";

/** These match the first three questions in final-challenge.md, where an option's index is its number of backups. */
export const PLANNED = ["Beach", "Cake", "Wedding"];

interface PlanProps {
  /** The size of an album. */
  readonly width: number;
  readonly height: number;
  /** Returns the vertical center of an album. */
  readonly row: (i: number) => number;
}

/** Draws a strip for each unlocked photo, which the learner pulls down over the albums. The origin is their left edge. */
export function Plan({ width, height, row }: PlanProps) {
  const { plan, dialFor } = useEnvironment();
  const { xOf, size } = slotsOf(width, height, PLANNED.length + 1);
  const top = row(0) - height / 2 + 8;
  const endOf = (backups: number) => row(backups) + height / 2 - 3;
  return PLANNED.map((photo, i) => {
    const setting = `copies ${photo}`;
    if (!dialFor(setting)) return null;
    const backups = plan?.[i] ?? 0;
    return (
      <At key={photo} x={xOf(i + 1)}>
        <rect
          x={-size / 2}
          y={top}
          width={size}
          height={endOf(backups) - top}
          rx={6}
          strokeWidth={2}
          strokeDasharray="6 4"
          style={{ fill: tint("blue", 0.25), stroke: color("blue") }}
        />
        {Array.from({ length: backups + 1 }, (_, album) => (
          <Explained key={album} as="Planned copy: “Saved” will wait until it’s stored">
            <At y={row(album)} opacity={0.75}>
              <Photo photo={photo} size={size - 4} />
            </At>
          </Explained>
        ))}
        {width > 200 && <Text y={top - 20} text={photo} size={13} />}
        {width > 200 && (
          <Text
            y={endOf(backups) + 24}
            text={["None", "One", "Both"][backups]!}
            size={13}
            hue="blue"
            weight={500}
          />
        )}
        <Handle setting={setting} at={(count) => [0, endOf(count)]} isBare />
      </At>
    );
  });
}
