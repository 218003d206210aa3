import { At, Chip, EDGE, SCENERY } from "../../kit/index.ts";
import { ErasedPhoto } from "../../primary-backup/parts/Photo.tsx";

interface TrashProps {
  readonly photos: readonly string[];
  readonly isWide: boolean;
}

/** Draws erased photos sticking out of a trash can, whose rim is at the origin. */
export function Trash({ photos, isWide }: TrashProps) {
  const [size, half, depth] = isWide ? [72, 52, 76] : [36, 31, 52];
  const ribs = [-0.5, 0, 0.5].map((at) => `M${at * half} 10 L${0.8 * at * half} ${depth - 8}`);
  return (
    <>
      {photos.map((photo, i) => {
        const offset = i - (photos.length - 1) / 2;
        return (
          <At key={photo} x={0.94 * size * offset} y={-0.56 * size} rotate={10 * offset}>
            <ErasedPhoto photo={photo} size={size} />
          </At>
        );
      })}
      <g strokeWidth={2} style={{ fill: SCENERY.metal, stroke: EDGE }}>
        <path d={`M${4 - half} 0 L${-0.72 * half} ${depth} H${0.72 * half} L${half - 4} 0 Z`} />
        <path d={ribs.join(" ")} />
        <rect x={-half} y={-4} width={2 * half} height={9} rx={4} />
      </g>
      <Chip y={0.52 * depth} text="erased" hue="bad" look="solid" size={isWide ? 18 : 13} />
    </>
  );
}
