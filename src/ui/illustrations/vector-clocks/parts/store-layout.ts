/** Where things go in the picture of the store. */
import type { Store } from "../../../../protocols/vector-clocks/store.ts";
import type { PictureProps, Point } from "../../kit/index.ts";

export type Props = PictureProps<Store>;

/** The sizes of a home, a person, and the store, and where the cart, the lists, and the comparison are. */
const WIDE = { home: 236, ceiling: 146, size: 76, store: 180, cart: 160, lists: 352, panel: 478 };
const NARROW = { home: 138, ceiling: 100, size: 46, store: 140, cart: 96, lists: 182, panel: 222 };

export function placesOf({ width, height }: Props) {
  const isLarge = width > 500;
  const layout = isLarge ? WIDE : NARROW;
  const isStrip = height < 250;
  return { ...layout, isLarge, isStrip, top: isStrip ? 0 : height - layout.store };
}

/** Returns the two ends of the route between two roommates, starting at the one with the lower index. */
export function routeOf(props: Props, a: number, b: number): [Point, Point] {
  const { home, ceiling, top } = placesOf(props);
  const { width } = props;
  if (Math.min(a, b) > 0)
    return [
      [home + 24, ceiling / 2],
      [width - home - 24, ceiling / 2],
    ];
  const side = Math.max(a, b) === 1 ? -1 : 1;
  return [
    [width * (0.5 + side * 0.1), top - 20],
    [width * (0.5 + side * 0.36), ceiling + 22],
  ];
}
