/** A what-if: each fan relays the update to two assigned friends, and one relay crashes. */
import {
  Arrow,
  At,
  Chip,
  color,
  ExampleTag,
  hueOf,
  SCENERY,
  tint,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { FanWithPhone } from "./parts/Fan.tsx";
import { imagined, NEWS } from "./parts/imagined.ts";

/** Fan i tells fans 2i and 2i + 1. */
const NUMBERS = Array.from({ length: 15 }, (_, i) => i + 1);
const CRASHED = 3;

const isCutOff = (fan: number): boolean =>
  fan > CRASHED && (fan >> 1 === CRASHED || isCutOff(fan >> 1));
const idOf = (fan: number): string => `n${fan}`;

const AUDIENCE = imagined(
  NUMBERS.map(idOf),
  NUMBERS.filter((fan) => !isCutOff(fan)).map(idOf),
  idOf(CRASHED),
);

function Picture({ width, height }: PictureProps<null>) {
  const [size, font] = width > 500 ? [52, 22] : [30, 14];
  const band = (height - 1.6 * font) / 4;
  const placeOf = (fan: number): Point => {
    const row = Math.floor(Math.log2(fan));
    return [6 + (width - 12) * ((fan + 0.5) / 2 ** row - 1), band * (row + 0.42)];
  };
  return (
    <>
      <rect width={width} height={height} rx={14} style={{ fill: SCENERY.wall }} />
      <ExampleTag x={10} y={18} anchor="start" size={13} />
      <rect
        x={width / 2}
        y={2 * band}
        width={width / 2 - 4}
        height={height - 2 * band - 4}
        rx={10}
        strokeWidth={2}
        style={{ fill: tint("bad", 0.12), stroke: color("bad") }}
      />
      {NUMBERS.slice(1).map((fan) => {
        const [[x, y], [left, top]] = [placeOf(fan), placeOf(fan >> 1)];
        return (
          <Arrow
            key={fan}
            from={[left + 0.2 * (x - left), top + size / 2 + 19]}
            to={[x, y - 0.7 * size]}
            hue={isCutOff(fan) ? "gray" : hueOf(NEWS.city)}
            width={width > 500 ? 3 : 2}
            isDashed={isCutOff(fan)}
          />
        );
      })}
      {AUDIENCE.fans.map((fan, i) => (
        <At key={fan.id} x={placeOf(i + 1)[0]} y={placeOf(i + 1)[1]}>
          <FanWithPhone fan={fan} audience={AUDIENCE} size={size} />
        </At>
      ))}
      <Chip
        x={placeOf(CRASHED)[0] + 0.75 * size}
        y={placeOf(CRASHED)[1]}
        anchor="start"
        text="crashed"
        hue="bad"
        size={width > 500 ? 18 : 13}
      />
      <Chip
        x={0.75 * width - 2}
        y={height - font - 6}
        text={`${NUMBERS.filter(isCutOff).length} fans miss the show`}
        hue="bad"
        look="solid"
        size={font}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In a tree of 15 fans, Cleo’s phone crashes, and the six fans below her miss the show.",
  Picture,
} satisfies Drawing<null>;
