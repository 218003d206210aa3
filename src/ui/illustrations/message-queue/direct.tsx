/** A what-if: the website calls a worker directly, and the worker is down. */
import {
  Arrow,
  At,
  Bubble,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { TornBox } from "./parts/Box.tsx";
import { Robot, Website } from "./parts/Staff.tsx";

function Picture({ width, height }: PictureProps<null>) {
  const [scale, size] = width > 500 ? [1.8, 22] : [1, 15];
  const [row, floor] = [0.3 * height, 0.56 * height];
  return (
    <>
      <rect width={width} height={height} rx={10} style={{ fill: SCENERY.wall }} />
      <rect
        y={floor}
        width={width}
        height={height - floor}
        rx={10}
        style={{ fill: SCENERY.night }}
      />
      <ExampleTag x={10} y={20} anchor="start" size={13} />
      <At x={0.18 * width} y={row} scale={scale}>
        <Website id="p1" isWide isRejected={false} />
      </At>
      <Arrow from={[0.35 * width, row]} to={[0.7 * width, row]} hue="orange" width={4} isLost />
      <Text x={0.51 * width} y={row - 24} text="direct call" size={size} />
      <At x={0.53 * width} y={row + 34 * scale} rotate={10}>
        <TornBox name="Ann" width={56 * scale} />
      </At>
      <At x={0.84 * width} y={row + 36 * scale} scale={1.2 * scale}>
        <Robot face="crashed" />
      </At>
      <Text x={0.84 * width} y={row + 50 * scale} text="Worker: down" hue="bad" size={size} />
      <Person id="Ann" look={0} x={0.18 * width} y={0.8 * height} size={0.34 * height} mood="sad" />
      <Bubble
        x={0.31 * width}
        y={0.76 * height}
        side="right"
        text={"But the show\nis tonight!"}
        size={size + 2}
      />
      <Emblem name="door" x={0.84 * width} y={0.8 * height} size={0.36 * height} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "The website calls a worker that is down. The call is lost, and Ann has no ticket.",
  Picture,
} satisfies Drawing<null>;
