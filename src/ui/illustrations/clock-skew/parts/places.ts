/** The street’s layout, which all of its parts share. */
import type { Street } from "../../../../protocols/hybrid-logical-clocks/street.ts";
import type { PictureProps } from "../../kit/index.ts";
import { heightOf, SHOP } from "./Shop.tsx";

export type Props = PictureProps<Street>;

export const TOP = 9;
/** How wrong an exercise can make a clock, in simulated µs. */
export const OFFSETS = Array.from({ length: 61 }, (_, i) => (i - 30) * 100_000);

export function placesOf({ width, height }: Props) {
  const isStrip = height < 250;
  const isSmall = isStrip || width < 500;
  const measures = isSmall ? SHOP.small : SHOP.large;
  const [half, margin] = [measures.width / 2, isSmall ? 6 : 16];
  const ground = TOP + heightOf(measures);
  const curb = isStrip ? ground + 12 : height - (isSmall ? 80 : 112);
  const xs = [margin + half, width - margin - half];
  return { isStrip, isSmall, measures, half, xs, curb, ground };
}
