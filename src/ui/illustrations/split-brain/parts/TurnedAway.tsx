import type { Snapshot } from "../../../../protocols/fenced-failover/pictures.ts";
import { At, Chip, useEnvironment } from "../../kit/index.ts";
import { StampedPhoto } from "./Epoch.tsx";
import { fenceLine } from "./Lawn.tsx";

interface TurnedAwayProps {
  readonly write: Snapshot;
  readonly fence: number;
  readonly width: number;
}

/** Draws A's rejected write where it hit the fence, with the reason beside it. */
export function TurnedAway({ write: { photo, epoch }, fence, width }: TurnedAwayProps) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  return (
    <At x={width / 2 - (isWide ? 104 : 46)} y={fenceLine(width) - (isWide ? 50 : 30)}>
      <StampedPhoto photo={photo} epoch={epoch} size={isWide ? 62 : 32} />
      <Chip
        x={isWide ? -38 : -20}
        y={isWide ? 12 : 6}
        anchor="end"
        text={isWide && !isForChild ? `rejected: e${epoch} < e${fence}` : "rejected"}
        hue="warning"
        look="solid"
        size={isWide ? 18 : 13}
      />
    </At>
  );
}
