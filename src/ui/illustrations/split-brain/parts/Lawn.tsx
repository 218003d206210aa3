import type { ComponentProps } from "react";
import { At, SCENERY, Scenery, useEnvironment } from "../../kit/index.ts";
import { Yard } from "./Yard.tsx";

type LawnProps = Omit<ComponentProps<typeof Yard>, "size"> & { readonly height: number };

/** Returns the height at which the fence crosses a picture. */
export const fenceLine = (width: number) => (width > 500 ? 298 : 226);

/** Draws a picture's background, with the disk on the ground below the fence's line. */
export function Lawn({ height, ...yard }: LawnProps) {
  const { isForChild } = useEnvironment();
  const { width } = yard;
  const fence = fenceLine(width);
  return (
    <>
      <Scenery
        width={width}
        height={height}
        rx={12}
        fill={isForChild ? SCENERY.sky : SCENERY.wall}
      />
      <Scenery
        y={fence + 6}
        width={width}
        height={height - fence - 6}
        rx={12}
        fill={isForChild ? SCENERY.water : SCENERY.grass}
      />
      <At y={fence}>
        <Yard {...yard} size={width > 500 ? 74 : 44} />
      </At>
    </>
  );
}
