import { At, color, Explained, WHITE } from "../../kit/index.ts";
import { Photo } from "./Photo.tsx";

/** Draws a photo that has bounced off a backup, under a “do not enter” sign. */
export function Rejected({ photo, size }: { readonly photo: string; readonly size: number }) {
  return (
    <Explained
      as="Rejected: this server refused the old primary’s photo"
      forChild="Red sign: this photo came too late to get in"
    >
      <At rotate={12}>
        <Photo photo={photo} size={size} />
      </At>
      <At x={-0.42 * size} y={0.42 * size}>
        <circle r={0.26 * size} strokeWidth={2} style={{ fill: color("bad"), stroke: WHITE }} />
        <path
          d={`M${-0.13 * size} 0 H${0.13 * size}`}
          strokeWidth={0.11 * size}
          style={{ stroke: WHITE }}
        />
      </At>
    </Explained>
  );
}
