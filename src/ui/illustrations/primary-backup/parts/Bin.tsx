import { At, Emblem, Explained } from "../../kit/index.ts";
import { ErasedPhoto } from "./Photo.tsx";

/** Draws a trash can with the photos that a server erased sticking out of it. */
export function Bin({
  photos,
  size,
}: {
  readonly photos: readonly string[];
  readonly size: number;
}) {
  return (
    <Explained as="Erased: this server threw away a “Saved” photo">
      {photos.map((photo, i) => {
        const side = i - (photos.length - 1) / 2;
        return (
          <At key={photo} x={0.62 * side * size} y={-0.46 * size} rotate={28 * side + 6}>
            <ErasedPhoto photo={photo} size={(photos.length > 1 ? 0.66 : 0.85) * size} />
          </At>
        );
      })}
      <Emblem name="wastebasket" y={0.28 * size} size={size} />
    </Explained>
  );
}
