/** An example of two-phase locking, in which the number of locks rises and then falls. */
import {
  Arrow,
  At,
  Bubble,
  ExampleTag,
  Head,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Good, Padlock } from "./parts/Goods.tsx";

/** The days that a three-day booking has locked, at five moments. */
const LOCKS = [["Fri"], ["Fri", "Sat"], ["Fri", "Sat", "Sun"], ["Fri", "Sat"], ["Fri"]];

function Picture({ width, height }: PictureProps<null>) {
  const [scale, size] = width > 500 ? [1.5, 20] : [1.05, 14];
  const floor = 0.76 * height;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <rect
        y={floor}
        width={width}
        height={height - floor}
        rx={12}
        style={{ fill: SCENERY.sand }}
      />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />
      <Good index={0} x={0.12 * width} y={0.2 * height} size={66 * scale} />
      <Head id="c2" x={0.9 * width} y={0.42 * height} size={46 * scale} mood="neutral" />
      <Bubble x={0.88 * width} y={0.33 * height} text={"I’ll wait\nmy turn."} size={size} />
      {LOCKS.flatMap((days, moment) =>
        days.map((day, i) => (
          <At
            key={`${moment} ${day}`}
            x={width * (0.2 + 0.15 * moment)}
            y={floor - scale * (24 + 56 * i)}
            scale={scale}
          >
            <Padlock day={day} />
          </At>
        )),
      )}
      {["1. Only lock", "2. Only unlock"].map((text, i) => (
        <At key={text} x={width * (0.3 + 0.4 * i)} y={floor + 22}>
          <Arrow
            from={[-0.18 * width, 0]}
            to={[0.18 * width, 0]}
            hue={i ? "good" : "orange"}
            width={5}
          />
          <Text y={1.8 * size} text={text} size={size + 3} weight={800} />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A booking at the hall locks Friday, Saturday, and Sunday before it unlocks any of them. Bob waits his turn.",
  Picture,
} satisfies Drawing<null>;
