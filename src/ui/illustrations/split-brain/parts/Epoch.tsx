import { At, Chip, Explained, hueOf } from "../../kit/index.ts";
import { Photo } from "../../primary-backup/parts/Photo.tsx";

/** Draws an epoch's badge, which has the same color on a server, on a write, and on the fence. */
export function Epoch({ epoch, size }: { readonly epoch: number; readonly size: number }) {
  return (
    <Explained
      as="Epoch: goes up with each election, and is stamped on every write"
      forChild="Number: a newer keeper gets a bigger one"
    >
      <Chip text={`e${epoch}`} hue={hueOf(epoch)} look="solid" size={size} />
    </Explained>
  );
}

interface StampedPhotoProps {
  readonly photo: string;
  /** The epoch that the write carries. An upload has none. */
  readonly epoch?: number | undefined;
  readonly size: number;
}

/** Draws a photo at the origin, with its epoch on the corner. */
export function StampedPhoto({ photo, epoch, size }: StampedPhotoProps) {
  return (
    <>
      <Photo photo={photo} size={size} />
      {epoch !== undefined && (
        <At x={size / 2 - 6} y={2 - size / 2}>
          <Epoch epoch={epoch} size={size > 45 ? 15 : 13} />
        </At>
      )}
    </>
  );
}
