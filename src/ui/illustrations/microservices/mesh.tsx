/** A service mesh, in which every service has its own van. One of them has crashed. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";
import { Floor } from "./parts/props.tsx";

function Picture({ width, height }: PictureProps<null>) {
  const [stall, size, text] = width > 500 ? [176, 70, 17] : [124, 40, 13];
  const [left, right] = [0.19 * width + 0.6 * size, width - stall - 14 - 0.55 * size];
  const building = { height: 0.25 * height, text };
  return (
    <>
      <Floor width={width} height={height} />
      <ExampleTag x={10} y={20} anchor="start" size={13} />
      {(["stock", "pay", "recs"] as const).map((id, i) => {
        const [y, isDown] = [height * (0.18 + 0.32 * i), id === "recs"];
        return (
          <g key={id}>
            <path
              d={`M${left} ${height / 2} L${right} ${y}`}
              strokeWidth={0.36 * size}
              style={{ stroke: SCENERY.metal }}
            />
            <Arrow
              from={[left, height / 2]}
              to={[right, y]}
              gap={0.7 * size}
              width={4}
              hue={isDown ? "bad" : "good"}
              isLost={isDown}
              isDashed={isDown}
            />
            <Building id={id} x={width - 12 - stall / 2} y={y} width={stall} {...building} />
            <At x={right} y={y} rotate={isDown ? 180 : 0}>
              <Emblem name="minibus" size={size} />
            </At>
          </g>
        );
      })}
      <Building id="shop" x={0.11 * width} y={height / 2} width={0.16 * width} {...building} />
      <Emblem name="minibus" x={left} y={height / 2 - 6} size={size} />
      <Chip
        x={left + 6}
        y={height / 2 - (width > 500 ? 0.85 : 1.25) * size}
        text="proxy"
        size={text}
      />
      <Person look={2} x={0.09 * width} y={0.86 * height} size={1.4 * size} mood="happy" />
      <Bubble
        x={0.16 * width}
        y={0.86 * height}
        side="right"
        text={"My order\nstill works!"}
        hue="good"
        size={text}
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
    "In this example, each service has its own proxy. The one for recs is down, but orders still work.",
  Picture,
} satisfies Drawing<null>;
