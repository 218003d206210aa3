/** These layouts place the banks, their pipes, and their photos in each size of the picture. */
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import type { PictureProps, Point } from "../../kit/index.ts";

interface Layout {
  readonly banks: readonly Point[];
  readonly photos: readonly Point[];
  /** The middle line of the pipes between two banks, keyed by their indexes, lowest first. */
  readonly routes: Readonly<Record<string, readonly [Point, Point]>>;
  readonly sum: Point;
  readonly scale: number;
  /** The radius of a coin in a pipe. */
  readonly radius: number;
  /** Where the lawn and the diagram begin. */
  readonly horizon: number;
  readonly desk: number;
}

/** The layouts for two banks and for three. */
const WIDE: readonly Layout[] = [
  {
    banks: [
      [88, 94],
      [632, 94],
    ],
    photos: [
      [88, 240],
      [632, 240],
    ],
    routes: {
      "0 1": [
        [188, 94],
        [532, 94],
      ],
    },
    sum: [360, 238],
    scale: 1.15,
    radius: 19,
    horizon: 152,
    desk: 296,
  },
  {
    banks: [
      [72, 66],
      [360, 252],
      [648, 66],
    ],
    photos: [
      [52, 190],
      [250, 296],
      [668, 190],
    ],
    routes: {
      "0 1": [
        [146, 134],
        [290, 222],
      ],
      "0 2": [
        [148, 58],
        [572, 58],
      ],
      "1 2": [
        [430, 222],
        [574, 134],
      ],
    },
    sum: [562, 298],
    scale: 0.85,
    radius: 14,
    horizon: 110,
    desk: 334,
  },
];
/** Outside the lab, three banks fill the picture, and their diagram gets a close-up of its own. */
const ROOMY: Layout = {
  banks: [
    [78, 78],
    [360, 362],
    [642, 78],
  ],
  photos: [
    [56, 216],
    [228, 398],
    [664, 216],
  ],
  routes: {
    "0 1": [
      [156, 180],
      [276, 300],
    ],
    "0 2": [
      [168, 70],
      [552, 70],
    ],
    "1 2": [
      [444, 300],
      [564, 180],
    ],
  },
  sum: [574, 402],
  scale: 1,
  radius: 17,
  horizon: 132,
  desk: 450,
};
const NARROW: readonly Layout[] = [
  {
    banks: [
      [48, 58],
      [322, 58],
    ],
    photos: [
      [40, 162],
      [330, 162],
    ],
    routes: {
      "0 1": [
        [108, 58],
        [262, 58],
      ],
    },
    sum: [185, 162],
    scale: 0.66,
    radius: 13,
    horizon: 94,
    desk: 202,
  },
  {
    banks: [
      [42, 52],
      [185, 222],
      [328, 52],
    ],
    photos: [
      [34, 138],
      [108, 246],
      [336, 138],
    ],
    routes: {
      "0 1": [
        [108, 114],
        [146, 172],
      ],
      "0 2": [
        [94, 50],
        [276, 50],
      ],
      "1 2": [
        [224, 172],
        [262, 114],
      ],
    },
    sum: [185, 302],
    scale: 0.58,
    radius: 11,
    horizon: 82,
    desk: 330,
  },
];

/** The child's story has no diagram, so two friends fill the picture. Each pair of layouts is wide, then narrow. */
const FRIENDS: readonly Layout[] = [
  {
    banks: [
      [100, 150],
      [620, 150],
    ],
    photos: [
      [100, 350],
      [620, 350],
    ],
    routes: {
      "0 1": [
        [216, 170],
        [504, 170],
      ],
    },
    sum: [360, 350],
    scale: 1.5,
    radius: 24,
    horizon: 216,
    desk: 450,
  },
  {
    banks: [
      [50, 84],
      [320, 84],
    ],
    photos: [
      [50, 200],
      [320, 200],
    ],
    routes: {
      "0 1": [
        [114, 96],
        [256, 96],
      ],
    },
    sum: [185, 272],
    scale: 0.85,
    radius: 15,
    horizon: 124,
    desk: 330,
  },
];
const PAIRED_FRIENDS: readonly Layout[] = [
  {
    banks: [
      [160, 84],
      [560, 84],
    ],
    photos: [
      [52, 110],
      [668, 110],
    ],
    routes: {
      "0 1": [
        [240, 64],
        [480, 64],
      ],
    },
    sum: [360, 154],
    scale: 1,
    radius: 15,
    horizon: 118,
    desk: 190,
  },
  {
    banks: [
      [40, 48],
      [320, 48],
    ],
    photos: [
      [40, 136],
      [320, 136],
    ],
    routes: {
      "0 1": [
        [96, 54],
        [264, 54],
      ],
    },
    sum: [180, 138],
    scale: 0.6,
    radius: 12,
    horizon: 80,
    desk: 170,
  },
];

export const layoutOfThree = (width: number): Layout => (width < 500 ? NARROW[1]! : ROOMY);

export function layoutOf(
  { facts: { banks, isLab }, width, height }: PictureProps<Town>,
  isForChild: boolean,
): Layout {
  const isNarrow = width < 500;
  if (banks.length > 2) return isLab && !isNarrow ? WIDE[1]! : layoutOfThree(width);
  if (isForChild) return (height < 250 ? PAIRED_FRIENDS : FRIENDS)[isNarrow ? 1 : 0]!;
  return (isNarrow ? NARROW : WIDE)[0]!;
}

/** Returns the two ends of the pipe from one bank to another. Each direction keeps to its left. */
export function endsOf({ routes, radius }: Layout, sender: number, receiver: number) {
  const [first, second] = routes[`${Math.min(sender, receiver)} ${Math.max(sender, receiver)}`]!;
  const [a, b] = sender < receiver ? [first, second] : [second, first];
  const shift = (radius + 2) / Math.hypot(b[0] - a[0], b[1] - a[1]);
  const aside = ([x, y]: Point): Point => [x + shift * (b[1] - a[1]), y - shift * (b[0] - a[0])];
  return { from: aside(a), to: aside(b) };
}
