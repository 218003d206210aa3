import type { Booth } from "../../../../protocols/zab/box-office.ts";
import { At, Chip, color } from "../../kit/index.ts";
import { pitchOf, shelfLevel } from "./Booth.tsx";
import { disputedSeat } from "./disputed-seat.ts";

interface ConflictProps {
  readonly booths: readonly Booth[];
  readonly xOf: (index: number) => number;
  readonly top: number;
  /** The size of a booth, and its number of shelves. */
  readonly width: number;
  readonly height: number;
  readonly seats: number;
}

/** Circles the shelf on which the first two booths give the same seat to different customers. */
export function Conflict({ booths: [a, b], xOf, top, width, height, seats }: ConflictProps) {
  const seat = a && b && disputedSeat(a, b);
  if (seat === undefined) return null;
  const [span, pitch] = [xOf(1) - xOf(0) + width + 10, pitchOf(height, seats)];
  return (
    <At x={(xOf(0) + xOf(1)) / 2} y={top + shelfLevel(height, seats, seat - 1)}>
      <rect
        x={-span / 2}
        y={-pitch / 2 - 1}
        width={span}
        height={pitch + 2}
        rx={9}
        strokeWidth={3}
        style={{ fill: "none", stroke: color("bad") }}
      />
      {width > 150 && <Chip text="clash!" hue="bad" look="solid" size={15} />}
    </At>
  );
}
